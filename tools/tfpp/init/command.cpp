// SPDX-License-Identifier: BSL-1.0
// `tfpp init`: creates a project that generates and tests a configuration.
#include "../commands.hpp"
#include "converted_tree.hpp"
#include "generate/providers.hpp"
#include "templates.hpp"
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
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

using tfpp::detail::joined;
using Parts = decltype(TemplateValues::parts);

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

/// Returns `text` without its empty lines, because CMake adds its own to a message.
std::string cmake_message(std::string text) {
  for (std::size_t at = 0; (at = text.find("\n\n", at)) != std::string::npos;) text.erase(at, 1);
  return text;
}

void add_providers(Parts& parts, const tfpp::Schemas& schemas, const SchemaSources& sources) {
  parts["with_schemas"] = ".schemas = &schemas(), ";
  parts["plan_options"] = ", {.schemas = &schemas()}";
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
  parts["sources"] = " service.cpp";
}

/// Adds the parts that depend on the program, and on whether the project has roots.
void add_layout(Parts& parts, const std::string& program, bool has_roots) {
  parts["version"] = tfpp::version.substr(0, tfpp::version.rfind('.'));
  // CMake's error repeats the README, because `init` keeps a README that exists.
  parts["installation"] = filled_template("installation", {});
  parts["installation"].pop_back();
  parts["cmake_installation"] = cmake_message(parts["installation"]);
  parts["schemas"] = project_schemas_file;
  parts["command"] = tfpp::detail::shell_word(program);
  parts["holder"] = has_roots ? "root" : "doc";
  parts["in_each_root"] = has_roots ? " in each root" : "";
  parts["cmake_output"] = has_roots ? "terraform" : ".";
  parts["roots"] = has_roots ? " --roots terraform" : "";
  if (program == "terraform") return;
  parts["program"] = " --program " + cmake_argument(program);
  parts["cmake_program"] = " PROGRAM " + cmake_argument(program);
  parts["program_literal"] = tfpp_generate::string_literal(program);
}

/// Writes all files of a project, or none.
void write_project(const std::filesystem::path& folder, const ProjectContents& contents) {
  namespace fs = std::filesystem;
  std::vector<fs::path> created;
  const auto prepare = [&](const std::string& name) {
    fs::path first_new = absolute(folder / filesystem_path(name));
    while (!exists(symlink_status(first_new.parent_path()))) first_new = first_new.parent_path();
    created.push_back(first_new);
    std::error_code error;
    create_directories((folder / filesystem_path(name)).parent_path(), error);
    if (error)
      throw CommandError("cannot create " +
                         tfpp::PathText((folder / filesystem_path(name)).parent_path()) + ": " +
                         error.message());
    return folder / filesystem_path(name);
  };
  try {
    if (!contents.schemas.providers().empty())
      contents.schemas.save_packed(prepare(project_schemas_file));
    for (const auto& [name, text] : contents.texts) write_text(prepare(name).string(), text);
    for (const auto& [name, source] : contents.copies) {
      const fs::path copy = prepare(name);
      copy_file(source, copy);
      permissions(copy, fs::perms::owner_write, fs::perm_options::add);
    }
  } catch (...) {
    std::error_code ignored;
    for (const fs::path& path : created) remove_all(path, ignored);
    throw;
  }
}

void claim(const std::filesystem::path& path) {
  if (exists(symlink_status(path)))
    throw CommandError(tfpp::PathText(path) + " already exists; choose another directory");
}

/// Adds the files of the templates that the project has.
void add_templates(ProjectContents& contents, const std::filesystem::path& folder,
                   const TemplateValues& values) {
  const auto holds = [&](const char* condition) { return values.conditions.at(condition); };
  const auto add = [&](const std::string& name, const std::string& source) {
    claim(folder / name);
    contents.texts[name] = filled_template(source, values);
  };
  add("CMakeLists.txt", "CMakeLists.txt");
  if (holds("validates")) add("validate.cpp", "validate.cpp");
  for (const std::string name :
       {"configuration.hpp", "configuration.cpp", "main.cpp", "configuration.test.cpp"})
    add(name, (holds("document") ? "document/" : "roots/") + name);
  for (const std::string name : {"settings.json", "service.hpp", "service.cpp"})
    if (holds("environments")) add(name, "roots/" + name);
  if (holds("converted")) add("findings.cpp", "roots/findings.cpp");
  for (const std::string name : {".gitignore", "README.md"}) {
    if (!exists(symlink_status(folder / name))) {
      add(name, name.substr(name.find_first_not_of('.')));
      continue;
    }
    print_lines(std::cerr,
                joined({"note: ", name, " exists and stays as it is",
                        name[0] == '.' ? "; make it ignore build/, .terraform/ and *.tfstate*\n" +
                                             values.parts.at("ignored")
                                       : ""}));
  }
}

}  // namespace

Exit init(const InitArguments& arguments) {
  const std::filesystem::path folder = filesystem_path(arguments.directory);
  const SchemaSources& sources = arguments.sources;
  const bool is_converted = arguments.from.has_value();
  const bool has_roots = is_converted || !arguments.environments.empty();
  // Downloading providers takes long, so the usual clash is found first.
  claim(folder / "CMakeLists.txt");
  ProjectContents contents{.program = sources.program};
  if (is_converted) {
    for (const char* name : {"files", "known_findings.txt", "src", "terraform"})
      claim(folder / name);
    contents = convert_tree(*arguments.from, folder, sources);
  } else {
    contents.parts["given"] = "settings()";
    if (has_roots) add_environments(contents.parts, arguments.environments);
    if (!sources.empty()) contents.schemas = sources.read();
  }
  add_layout(contents.parts, contents.program, has_roots);
  const bool has_providers =
      is_converted ? !contents.schemas.providers().empty() : !sources.empty();
  if (has_providers) {
    claim(folder / project_schemas_file);
    add_providers(contents.parts, contents.schemas, sources);
  }
  for (const char* optional :
       {"cmake_program", "copy", "declarations", "disabled", "examples", "first", "folders",
        "given", "ignored", "includes", "invalid_roots", "plan_options", "program",
        "program_literal", "providers", "settings", "sources", "target", "with_schemas"})
    contents.parts.try_emplace(optional);
  add_templates(contents, folder,
                {contents.parts,
                 {{"converted", is_converted},
                  {"document", !has_roots},
                  {"environments", has_roots && !is_converted},
                  {"providers", has_providers},
                  {"validates", has_roots || has_providers}}});
  write_project(folder, contents);
  std::cout << contents.report << (is_converted ? "\n" : "") << "Created a project in "
            << tfpp::detail::text::printable(arguments.directory) << ". In that directory, run:\n\n"
            << "  cmake -S . -B build && cmake --build build\n"
            << "  build/generate    # writes "
            << (is_converted ? "the same folders in terraform/\n"
                : has_roots  ? "a root for each environment in terraform/\n"
                             : "main.tf.json\n")
            << "  ctest --test-dir build --output-on-failure\n";
  print_lines(std::cout, contents.last_steps);
  return Exit::clean;
}

}  // namespace tfpp_command
