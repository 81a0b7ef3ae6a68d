// SPDX-License-Identifier: BSL-1.0
// `tfpp init`: creates a project that generates and tests a configuration.
#include "../commands.hpp"
#include "conversion.hpp"
#include "generate/providers.hpp"
#include "project_files.hpp"
#include "templates.hpp"
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>
#include <tfpp/version.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iostream>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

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
  for (const char c : text) out.append(!std::string_view("\"\\$;").contains(c) ? "" : "\\") += c;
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
  parts["first"] = "terraform/" + names.front();
  parts["first_root"] = names.front();
  parts["sources"] = " service.cpp";
}

/// Adds the parts that depend on the program, and on where the project saves.
/// @param output The way from the project to that folder.
void add_layout(Parts& parts, const std::string& program, const std::string& output) {
  const bool has_roots = output != ".";
  parts["version"] = tfpp::version.substr(0, tfpp::version.rfind('.'));
  // CMake's error repeats the README, because `init` keeps a README that exists.
  parts["installation"] = filled_template("installation", {});
  parts["installation"].pop_back();
  parts["cmake_installation"] = cmake_message(parts["installation"]);
  parts["schemas"] = project_schemas_file;
  parts["command"] = tfpp::detail::shell_word(program);
  parts["holder"] = has_roots ? "root" : "doc";
  parts["in_each_root"] = has_roots ? " in each root" : "";
  parts["output"] = output;
  parts.try_emplace("output_literal", has_roots ? R"( "/terraform")" : "");
  parts.try_emplace("project", has_roots ? "configuration(settings())"
                                         : "folder_with(configuration(settings()))");
  parts["cmake_output"] = output == "." || output == "terraform" ? output : cmake_argument(output);
  // In place, the folder has other roots too, whose versions do not matter.
  parts["roots"] = !has_roots
                       ? ""
                       : " --roots " + (output == "terraform"
                                            ? output
                                            : cmake_argument(output + '/' + parts["first_root"]));
  if (program == "terraform") return;
  parts["program"] = " --program " + cmake_argument(program);
  parts["cmake_program"] = " PROGRAM " + cmake_argument(program);
  parts["program_literal"] = tfpp_generate::string_literal(program);
}

/// Returns the lines of the `wanted` rules for Git that the `own` ones lack.
std::string missing_rules(std::string_view own, std::string_view wanted) {
  std::set<std::string_view> present;
  for (const std::string_view line : tfpp::detail::text::lines_of(own))
    present.insert(line.substr(0, line.find_first_of("\r\n")));
  std::string out;
  for (const std::string_view line : tfpp::detail::text::lines_of(wanted)) {
    const std::string_view rule = line.substr(0, line.find('\n'));
    // An exception works only after the rule that it limits.
    const bool is_needed = rule.starts_with('!') ? !out.empty() : !present.contains(rule);
    if (!rule.empty() && !rule.starts_with('#') && is_needed) out += joined({rule, "\n"});
  }
  return out;
}

/// Adds the files of the templates that the project has.
void add_templates(ProjectContents& contents, const std::filesystem::path& folder) {
  const TemplateValues& values = contents.values;
  const auto holds = [&](const char* condition) { return values.conditions.at(condition); };
  const auto add = [&](const std::string& name) {
    claim(folder / name);
    contents.texts[name] = filled_template(name.substr(name.find_first_not_of('.')), values);
  };
  for (const char* name : {"CMakeLists.txt", "configuration.hpp", "configuration.cpp", "main.cpp",
                           "configuration.test.cpp"})
    add(name);
  if (holds("validates")) add("validate.cpp");
  for (const char* name : {"settings.json", "service.hpp", "service.cpp"})
    if (holds("environments")) add(name);
  if (exists(symlink_status(folder / "README.md"))) {
    print_line(std::cerr, "note: README.md exists and stays as it is");
  } else {
    add("README.md");
  }
  if (!exists(symlink_status(folder / ".gitignore"))) return add(".gitignore");
  const std::string own = read_text(tfpp::PathText(folder / ".gitignore"));
  const std::string missing = missing_rules(own, filled_template("gitignore", values));
  if (missing.empty()) return;
  contents.texts[".gitignore"] =
      joined({own, own.empty() || own.ends_with('\n') ? "" : "\n",
              "\n# Added by tfpp init. States and plans hold secrets.\n", missing});
  print_line(
      std::cerr,
      "note: added rules to .gitignore, so that Git ignores states, plans, .terraform/ and build/");
}

/// Adds all that the templates give to a new project.
void complete(ProjectContents& contents, const InitArguments& arguments,
              const std::string& output) {
  const std::filesystem::path folder = filesystem_path(arguments.directory);
  auto& [parts, conditions] = contents.values;
  const bool is_converted = arguments.from.has_value();
  const bool has_providers =
      is_converted ? !contents.schemas.providers().empty() : !arguments.sources.empty();
  add_layout(parts, contents.program, output);
  if (has_providers) {
    claim(folder / project_schemas_file);
    add_providers(parts, contents.schemas, arguments.sources);
  }
  // These parts are empty unless an option has filled them.
  for (const char* name :
       {"cmake_program", "declarations", "disabled", "examples", "first", "first_root", "folders",
        "ignored", "includes", "invalid_roots", "plan_options", "program", "program_literal",
        "providers", "settings", "sources", "target", "with_schemas"})
    parts.try_emplace(name);
  parts.try_emplace("attributes_as_blocks", "true");
  conditions.insert({{"converted", is_converted},
                     {"copies", false},
                     {"document", output == "."},
                     {"environments", !arguments.environments.empty()},
                     {"in_place", arguments.is_in_place},
                     {"providers", has_providers},
                     {"validates", output != "." || has_providers}});
  add_templates(contents, folder);
}

/// @param result What `build/generate` writes.
std::string building_steps(std::string_view result) {
  return joined(
      {"  cmake -S . -B build -G Ninja && cmake --build build\n  build/generate    # writes ",
       result, "\n  ctest --test-dir build --output-on-failure\n"});
}

}  // namespace

Exit init(const InitArguments& arguments) {
  const std::filesystem::path folder = filesystem_path(arguments.directory);
  if (arguments.from) {
    Conversion conversion(arguments);
    if (!conversion.is_later_run()) complete(conversion.contents(), arguments, conversion.output());
    write_project(folder, conversion.contents());
    conversion.report(building_steps("the converted files in " + conversion.output() + '/'));
    return Exit::clean;
  }
  // Downloading providers takes long, so the usual clash is found first.
  claim(folder / "CMakeLists.txt");
  const bool has_roots = !arguments.environments.empty();
  ProjectContents contents{.program = arguments.sources.program};
  if (has_roots) add_environments(contents.values.parts, arguments.environments);
  if (!arguments.sources.empty()) contents.schemas = arguments.sources.read();
  complete(contents, arguments, has_roots ? "terraform" : ".");
  write_project(folder, contents);
  std::cout << "Created a project in " << tfpp::detail::text::printable(arguments.directory)
            << ". In that directory, run:\n\n"
            << building_steps(has_roots ? "a root for each environment in terraform/"
                                        : "main.tf.json");
  return Exit::clean;
}

}  // namespace tfpp_command
