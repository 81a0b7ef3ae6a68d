// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "generate/inputs.hpp"
#include "lock_files.hpp"
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/features/schemas/packed.hpp>
#include <tfpp/schema_diff.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace tfpp_command {

namespace {

using tfpp::SchemaItem;

/// Returns every schema by its address.
std::map<std::string, SchemaItem> by_address(const tfpp::Schemas& schemas) {
  std::map<std::string, SchemaItem> out;
  for (const tfpp::ProviderSchema& provider : schemas.providers()) {
    out.emplace(std::string("provider.").append(provider.name()), provider.configuration());
    for (const tfpp::SchemaKind kind : tfpp::schema_kinds)
      for (const SchemaItem item : provider.all(kind))
        out.emplace(tfpp::schema_address(kind, item.name()), item);
  }
  return out;
}

/// Resolves an address that may continue into nested blocks and attributes.
SchemaItem find_schema(const std::map<std::string, SchemaItem>& all, const std::string& address) {
  if (const auto found = all.find(address); found != all.end()) return found->second;
  const std::size_t dot = address.rfind('.');
  return dot == std::string::npos
             ? SchemaItem()
             : find_schema(all, address.substr(0, dot))[address.substr(dot + 1)];
}

std::string describe_blocks(SchemaItem item) {
  if (!item.type().is_collection())
    return item.is_required() ? "block, required" : "block, optional";
  const std::string type = item.type().brief_text();
  std::string out = type.substr(0, type.find('(')) + " of blocks";
  if (item.min_items() != 0) out.append(", at least ").append(std::to_string(item.min_items()));
  if (item.max_items() != 0) out.append(", at most ").append(std::to_string(item.max_items()));
  return out;
}

std::string describe_function(SchemaItem item) {
  std::string out = "(";
  for (const SchemaItem parameter : item.parameters()) {
    out.append(out.size() == 1 ? "" : ", ")
        .append(parameter.name())
        .append(": ")
        .append(parameter.type().text());
    if (parameter.is_variadic()) out += "...";
  }
  return out.append(") -> ").append(item.return_type().text());
}

/// Returns the type and flags: `string, optional, sensitive`.
std::string describe(SchemaItem item) {
  const bool is_function = item.type().kind() == tfpp::SchemaType::Kind::signature;
  std::string out = is_function            ? describe_function(item)
                    : item.is_block()      ? describe_blocks(item)
                    : item.items().empty() ? item.type().text()
                                           : item.type().brief_text();
  if (!item.is_block() && item.is_required()) out += ", required";
  if (!item.is_block() && item.is_optional()) out += ", optional";
  if (item.is_computed()) out += item.is_read_only() ? ", read-only" : ", computed";
  if (item.is_sensitive()) out += ", sensitive";
  if (item.is_write_only()) out += ", write-only";
  if (item.is_deprecated()) out += ", deprecated";
  return out;
}

void print_items(SchemaItem parent, std::size_t level, std::size_t depth) {
  const std::string indentation(2 * level, ' ');
  if (level > depth) {
    if (!parent.items().empty()) std::cout << indentation << "...\n";
    return;
  }
  std::size_t width = 0;
  for (const SchemaItem item : parent.items()) width = std::max(width, item.name().size());
  // The attributes of a plain object type have no flags of their own.
  const bool is_plain = !parent.is_block() && !parent.is_nested_attribute() &&
                        (parent.is_required() || parent.is_optional() || parent.is_computed());
  for (const SchemaItem item : parent.items()) {
    print_line(std::cout,
               joined({indentation, item.name(), std::string(width + 2 - item.name().size(), ' '),
                       is_plain ? item.type().brief_text() : describe(item)}));
    print_items(item, level + 1, depth);
  }
}

/// Loads the module or file that `--used-by` names.
tfpp::Document user_of_schemas(const SchemaDiffArguments& arguments) {
  const std::string& path = arguments.used_by;
  const std::optional<tfpp::Target> target = parse_target(arguments.target);
  const bool is_module = is_directory_path(path);
  tfpp::Document module =
      is_module ? valid_module(path, target).partial() : valid_file(path, target);
  if (!module.empty()) return module;
  throw CommandError("no configuration found in " + path + (is_module ? near_misses(path) : ""));
}

}  // namespace

tfpp::Schemas read_schemas(const std::vector<std::string>& paths) {
  tfpp::Schemas out;
  for (const std::string& path : paths) {
    const tfpp::LoadedSchemas loaded =
        path == "-" ? tfpp::parse_schemas(read_text("-"), "<stdin>") : tfpp::load_schemas(path);
    print(std::cerr, loaded.diagnostics());
    if (!loaded) throw CommandError("cannot load the schemas from " + path);
    out.add(loaded.partial());
  }
  return out;
}

std::optional<std::string> kept_schemas_file(const std::string& directory) {
  std::filesystem::path file = filesystem_path(directory) / tfpp::packed_schemas_suffix;
  std::error_code error;
  // The roots of a project are below its schemas, and in the same repository.
  for (auto at =
           std::filesystem::canonical(filesystem_path(directory.empty() ? "." : directory), error);
       at.has_relative_path() && !std::filesystem::exists(file, error); at = at.parent_path()) {
    file = at / project_schemas_file;
    if (std::filesystem::exists(at / ".git", error)) break;
  }
  if (!std::filesystem::exists(file, error)) return std::nullopt;
  return file.string();
}

std::optional<tfpp::Schemas> kept_schemas(const std::string& directory) {
  const std::optional<std::string> file = kept_schemas_file(directory);
  if (!file) return std::nullopt;
  if (std::error_code error; std::filesystem::is_other(filesystem_path(*file), error))
    throw CommandError("cannot read " + *file + ": it is not a regular file; remove it");
  return read_schemas({*file});
}

Exit show_schema(const SchemaShowArguments& arguments) {
  tfpp::Schemas schemas = arguments.schemas.empty() ? kept_schemas(".").value_or(tfpp::Schemas())
                                                    : read_schemas(arguments.schemas);
  const bool has_schemas = !schemas.providers().empty();
  const std::map<std::string, SchemaItem> all =
      by_address(schemas.add(tfpp::detail::built_in_schema()));
  if (const SchemaItem item = find_schema(all, arguments.address)) {
    print_line(std::cout, arguments.address + ": " + describe(item));
    for (const std::string_view text :
         {item.summary(), item.description(), item.deprecation_message()})
      print_lines(std::cout, text);
    print_items(item, 1, arguments.depth);
    return Exit::clean;
  }
  bool has_match = false;
  tfpp::detail::SimilarNames similar(arguments.address);
  for (const auto& [address, item] : all) {
    similar.consider(address);
    if (!tfpp::detail::matches_glob(arguments.address, address)) continue;
    print_line(std::cout, address);
    has_match = true;
  }
  if (has_match) return Exit::clean;
  throw CommandError(
      "there is no schema for " + arguments.address + '.' +
      (has_schemas ? similar.suggestion() : " Pass --schemas, or run `tfpp schema pack` first."));
}

Exit diff_schemas(const SchemaDiffArguments& arguments) {
  const tfpp::Schemas before = read_schemas({arguments.before});
  const tfpp::Schemas after = read_schemas({arguments.after});
  std::optional<tfpp::Document> module;
  if (!arguments.used_by.empty()) module = user_of_schemas(arguments);
  std::string text;
  for (const tfpp::SchemaChange& change :
       tfpp::diff(before, after, {.used_by = module ? &*module : nullptr}))
    if (change.is_breaking || change.needs_setter || !arguments.only_breaking)
      (text += tfpp::detail::text::printable(change.text())) += '\n';
  print_changes(std::cout, text);
  return text.empty() ? Exit::clean : Exit::found;
}

tfpp::Schemas SchemaSources::read() const {
  const std::vector<tfpp_generate::WantedProvider> wanted =
      tfpp_generate::wanted_providers(providers);
  if (paths.empty()) {
    if (!wanted.empty()) return tfpp_generate::installed_providers(program, wanted);
    return tfpp_generate::providers_in_use(program);
  }
  tfpp::Schemas all = read_schemas(paths);
  if (wanted.empty()) return all;
  tfpp::Schemas selected;
  for (const auto& each : wanted) selected.add(tfpp_generate::provider_in(all, each));
  return selected;
}

Exit pack_schemas(const SchemaPackArguments& arguments) {
  SchemaSources sources = arguments.sources;
  if (sources.paths.empty()) {
    sources.providers.clear();
    const std::set<std::string> locks = lock_files_of(arguments.roots);
    for (const auto& wanted : tfpp_generate::wanted_providers(arguments.sources.providers))
      sources.providers.push_back(pinned(wanted, locks));
  }
  tfpp::Schemas schemas = sources.read();
  for (const std::string& entry : arguments.versions) {
    const std::size_t sign = entry.find('=');
    if (sign == std::string::npos)
      throw CommandError("expected SOURCE=VERSION, such as hashicorp/aws=6.47.0, but found " +
                         entry);
    schemas.set_version(entry.substr(0, sign), entry.substr(sign + 1));
  }
  const bool is_printed = arguments.output == "-";
  if (is_printed) {
    std::cout << tfpp::detail::pack(schemas);
  } else {
    schemas.save_packed(arguments.output);
  }
  for (const tfpp::ProviderSchema& provider : schemas.providers()) {
    print_line(
        is_printed ? std::cerr : std::cout,
        joined({provider.source(), provider.version().empty() ? "" : " ", provider.version()}));
  }
  return Exit::clean;
}

}  // namespace tfpp_command
