// SPDX-License-Identifier: BSL-1.0
// `tfpp init`: creates a project that generates and tests a configuration.
#include "commands.hpp"
#include "environments_template.hpp"
#include "generate/providers.hpp"
#include "project_template.hpp"
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/files/convert/cpp_names.hpp>
#include <tfpp/version.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iostream>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

using tfpp::detail::joined;
using Parts = std::map<std::string_view, std::string>;

/// A resource that its provider accepts with these arguments. No schema says which values it
/// allows.
struct Starter {
  std::string_view type;
  /// Names in alphabetical order, with their values in C++.
  std::vector<std::pair<std::string_view, std::string_view>> arguments{};
  /// The provider block without which it cannot be planned, in C++.
  std::string_view provider{};
};

std::vector<Starter> starters() {
  constexpr std::string_view prefix = "local(\"prefix\")";
  return {{"aws_s3_bucket", {{"bucket_prefix", prefix}}},
          {"azurerm_resource_group",
           {{"location", "\"westeurope\""}, {"name", prefix}},
           R"(Provider("azurerm").block("features", Body()))"},
          {"google_pubsub_topic", {{"name", prefix}}},
          {"local_file", {{"content", prefix}, {"filename", "\"example.txt\""}}},
          {"null_resource"},
          {"random_pet", {{"prefix", prefix}}},
          {"time_static"},
          {"tls_private_key", {{"algorithm", "\"ED25519\""}}}};
}

/// Returns the expression for the starter, or nothing if this version has other arguments.
std::string expression_of(const Starter& starter, const tfpp_generate::Entry& entry) {
  std::string required;
  std::string setters;
  auto missing = std::ranges::count_if(entry.item.items(), &tfpp::SchemaItem::is_required);
  for (const auto& [name, value] : starter.arguments) {
    const tfpp::SchemaItem item = entry.item[name];
    if (!item) return {};
    if (item.is_required()) {
      required += joined({required.empty() ? ", {." : ", .", name, " = ", value});
      --missing;
    } else {
      setters += joined({".", name, "(", value, ")"});
    }
  }
  if (missing != 0) return {};
  return joined({entry.package.scope, "::", entry.name, "(\"example\"", required,
                 required.empty() ? ")" : "})", setters});
}

/// Returns `text` as one argument of a CMake command.
std::string cmake_argument(std::string_view text) {
  std::string out = "\"";
  for (const char c : text)
    out.append(std::string_view("\"\\$;").find(c) == std::string_view::npos ? "" : "\\") += c;
  return out + '"';
}

void add_providers(Parts& parts, const tfpp::Schemas& schemas, const SchemaSources& sources) {
  parts["with_schemas"] = ".schemas = &schemas(), ";
  for (const tfpp_generate::Selection& each :
       tfpp_generate::select(schemas, {"infra", "infra"}, {.require = sources.providers})) {
    const std::string sign = each.constraint.empty() ? "" : "=";
    parts["providers"] += "\n  " + cmake_argument(joined({each.source, sign, each.constraint}));
    for (const Starter& starter : starters()) {
      const auto entry =
          std::ranges::find(each.entries, starter.type, &tfpp_generate::Entry::address);
      const std::string example = entry == each.entries.end() ? "" : expression_of(starter, *entry);
      if (example.empty()) continue;
      parts["includes"] += joined({"#include <", entry->header, ">\n"});
      for (const std::string_view block : {starter.provider, std::string_view(example)})
        if (!block.empty())
          parts["examples"] += joined({"  ", parts["holder"], ".add(", block, ");\n"});
    }
  }
}

void add_environments(Parts& parts, const std::vector<std::string>& names) {
  std::set<std::string> seen;
  for (const std::string& name : names) {
    if (!tfpp::detail::text::is_identifier('_' + name) || name.empty() || name.starts_with('-'))
      throw CommandError(
          "\"" + name +
          "\" cannot name an environment; use letters, digits, - and _, and one --env for each");
    if (!seen.insert(tfpp::detail::in_lowercase(name)).second)
      throw CommandError("the environment " + name + " is named twice; keep one");
    parts["settings"] += joined(
        {seen.size() == 1 ? "" : ",\n", "  \"", name,
         "\": {\n    \"services\": {\n      \"api\": 8080,\n      \"web\": 8000\n    }\n  }"});
  }
  parts["first"] = names.front();
  parts["sources"] = "configuration.cpp service.cpp";
  parts["holder"] = "root";
  parts["in_each_root"] = " in each root";
  parts["output"] = "output_folder";
  parts["cmake_output"] = "terraform";
  parts["roots"] = " --roots terraform";
}

/// Returns the lines of a template that apply, with the parts filled in.
/// @param marks Those of the lines to keep; see project_template.hpp.
std::string filled(std::string_view text, Parts& parts, std::string_view marks) {
  std::string out;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n') + 1);
    text.remove_prefix(line.size());
    const bool has_mark = line.find_first_of("?^+!") == 0;
    if (has_mark && marks.find(line[0]) == std::string_view::npos) continue;
    if (has_mark) line.remove_prefix(1);
    for (std::size_t at = 0; (at = line.find('@')) != std::string_view::npos;) {
      const std::size_t end = line.find('@', at + 1);
      out.append(line.substr(0, at)).append(parts[line.substr(at + 1, end - at - 1)]);
      line.remove_prefix(end + 1);
    }
    out += line;
  }
  return out;
}

}  // namespace

Exit init(const std::string& directory, const SchemaSources& sources,
          const std::vector<std::string>& environments) {
  const std::filesystem::path folder(directory);
  const bool has_providers = !sources.empty();
  Parts parts{{"version", std::string(tfpp::version.substr(0, tfpp::version.rfind('.')))},
              {"schemas", project_schemas_file},
              {"command", tfpp::detail::shell_word(sources.program)},
              {"cmake_output", "."},
              {"sources", "configuration.cpp"},
              {"holder", "doc"},
              {"output", "PROJECT_DIRECTORY"}};
  if (sources.program != "terraform") {
    parts["program"] = " --program " + cmake_argument(sources.program);
    parts["cmake_program"] = " PROGRAM " + cmake_argument(sources.program);
    parts["program_literal"] = tfpp_generate::string_literal(sources.program);
  }
  if (!environments.empty()) add_environments(parts, environments);
  const std::string marks = joined({has_providers ? "?!" : "", environments.empty() ? "^" : "+!"});
  std::vector<TemplateFile> files;
  const auto claim = [&](const char* name) {
    if (exists(symlink_status(folder / name)))
      throw CommandError((folder / name).string() + " already exists; choose another directory");
  };
  using Templates = std::span<const TemplateFile>;
  for (const Templates group :
       {Templates(common_files),
        environments.empty() ? Templates(document_files) : Templates(environment_files)}) {
    for (const TemplateFile& file : group) {
      if (file.is_optional && exists(symlink_status(folder / file.name))) {
        print_line(std::cerr, joined({"note: ", file.name, " exists and stays as it is",
                                      file.name[0] == '.'
                                          ? "; make it ignore build/, .terraform/ and *.tfstate*"
                                          : ""}));
      } else if (!filled(file.text, parts, marks).empty()) {
        claim(file.name);
        files.push_back(file);
      }
    }
  }
  tfpp::Schemas schemas;
  if (has_providers) {
    claim(project_schemas_file);
    schemas = sources.read();
    add_providers(parts, schemas, sources);
  }
  std::error_code error;
  create_directories(folder, error);
  if (error) throw CommandError("cannot create " + directory + ": " + error.message());
  if (has_providers) schemas.save_packed(folder / project_schemas_file);
  for (const TemplateFile& file : files)
    write_text((folder / file.name).string(), filled(file.text, parts, marks));
  std::cout << "Created a project in " << tfpp::detail::text::printable(directory)
            << ". In that directory, run:\n\n"
            << "  cmake -S . -B build && cmake --build build\n"
            << "  build/generate    # writes "
            << (environments.empty() ? "main.tf.json\n"
                                     : "a root for each environment in terraform/\n")
            << "  ctest --test-dir build --output-on-failure\n";
  return Exit::clean;
}

}  // namespace tfpp_command
