// SPDX-License-Identifier: BSL-1.0
// `tfpp init`: creates a project that generates and tests a configuration.
#include "commands.hpp"
#include "generate/providers.hpp"
#include "project_template.hpp"
#include <tfpp/version.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iostream>
#include <map>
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
};

std::vector<Starter> starters() {
  constexpr std::string_view prefix = "local(\"prefix\")";
  return {{"aws_s3_bucket", {{"bucket_prefix", prefix}}},
          {"azurerm_resource_group", {{"location", "\"westeurope\""}, {"name", prefix}}},
          {"google_pubsub_topic", {{"name", prefix}}},
          {"local_file", {{"content", prefix}, {"filename", "\"example.txt\""}}},
          {"null_resource"},
          {"random_pet", {{"prefix", prefix}}},
          {"time_static"},
          {"tls_private_key", {{"algorithm", "\"ED25519\""}}}};
}

/// Returns the statement that adds the starter, or nothing if this version has other arguments.
std::string statement_of(const Starter& starter, const tfpp_generate::Entry& entry) {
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
  return joined({"  doc.add(", entry.package.scope, "::", entry.name, "(\"example\"", required,
                 required.empty() ? ")" : "})", setters, ");\n"});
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
  if (sources.program != SchemaSources().program)
    parts["program"] = " --program " + cmake_argument(sources.program);
  for (const tfpp_generate::Selection& each :
       tfpp_generate::select(schemas, {"infra", "infra"}, {.require = sources.providers})) {
    const std::string sign = each.constraint.empty() ? "" : "=";
    parts["providers"] +=
        "\n  " + cmake_argument(joined({each.provider.source(), sign, each.constraint}));
    for (const Starter& starter : starters()) {
      const auto entry =
          std::ranges::find(each.entries, starter.type, &tfpp_generate::Entry::address);
      const std::string statement =
          entry == each.entries.end() ? "" : statement_of(starter, *entry);
      if (statement.empty()) continue;
      parts["includes"] += joined({"#include <", entry->header, ">\n"});
      parts["examples"] += statement;
    }
  }
}

/// Returns the lines of a template that apply, with the parts filled in.
std::string filled(std::string_view text, Parts& parts, bool has_providers) {
  std::string out;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n') + 1);
    text.remove_prefix(line.size());
    if (line.starts_with('?') && !has_providers) continue;
    if (line.starts_with('?')) line.remove_prefix(1);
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

Exit init(const std::string& directory, const SchemaSources& sources) {
  const std::filesystem::path folder(directory);
  const bool has_providers = !sources.empty();
  Parts parts{{"version", std::string(tfpp::version.substr(0, tfpp::version.rfind('.')))},
              {"schemas", project_schemas_file}};
  std::vector<TemplateFile> files;
  const auto claim = [&](const char* name) {
    if (exists(symlink_status(folder / name)))
      throw CommandError((folder / name).string() + " already exists; choose another directory");
  };
  for (const TemplateFile& file : project_files) {
    if (filled(file.text, parts, has_providers).empty()) continue;
    claim(file.name);
    files.push_back(file);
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
    write_text((folder / file.name).string(), filled(file.text, parts, has_providers));
  std::cout << "Created a project in " << tfpp::detail::text::printable(directory)
            << ". In that directory, run:\n\n"
            << "  cmake -S . -B build && cmake --build build\n"
            << "  build/generate    # writes main.tf.json\n"
            << "  ctest --test-dir build --output-on-failure\n";
  return Exit::clean;
}

}  // namespace tfpp_command
