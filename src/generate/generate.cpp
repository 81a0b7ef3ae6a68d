// SPDX-License-Identifier: BSL-1.0
#include "generate.hpp"

#include "inputs.hpp"
#include "providers.hpp"
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <algorithm>
#include <filesystem>

namespace tfpp_generate {

namespace {

/// Returns the last name in a module's directory, URL or registry address.
std::string default_name_of(const std::string& module) {
  if (std::filesystem::is_directory(filesystem_path(module)))
    return std::filesystem::canonical(filesystem_path(module)).filename().string();
  const std::filesystem::path address = filesystem_path(module.substr(0, module.find('?')));
  const bool is_in_registry =
      std::ranges::count(module, '/') == 2 && module.find_first_of(".:") == std::string::npos;
  return (is_in_registry ? address.parent_path() : address).stem().string();
}

Package root_of(const Options& options) {
  if (options.is_built_in) return {"tfpp/api/document/built_in", "tfpp::built_in"};
  std::string name = options.name;
  if (name.empty())
    name = options.module.empty() ? "providers"
                                  : NameScope().claim(snake_case(default_name_of(options.module)));
  const auto is_allowed = [](char c) {
    return is_lower(c) || is_upper(c) || is_digit(c) || c == '_';
  };
  if (is_digit(name[0]) || !std::ranges::all_of(name, is_allowed) || is_reserved(name))
    tfpp::detail::fail({"\"", name, "\" cannot be the name of a C++ namespace; use a name such as ",
                        NameScope().claim(snake_case(name))});
  return {name, name};
}

/// Terraform takes a source for a directory only if it starts with `./` or `../`.
std::string source_of(const Options& options) {
  if (!options.source.empty()) return options.source;
  const std::filesystem::path path = filesystem_path(options.module);
  if (!is_directory(path)) return options.module;
  std::string source = tfpp::PathText(path);
  if (path.has_root_path()) return source;
  if (source == "." || source == "..") return source + '/';
  return *path.begin() == "." || *path.begin() == ".." ? source : "./" + source;
}

void add_module(Library& library, const tfpp::detail::ModuleInterface& module,
                const Options& options) {
  const std::string source = source_of(options);
  BlockClass block{{"ModuleBlock", "Module", &tfpp::grammar::module_block},
                   "Module",
                   "",
                   module.inputs,
                   module.outputs};
  block.source = source;
  block.preamble.push_back(joined({"this->source(", string_literal(source), ", where);"}));
  if (!options.version.empty())
    block.preamble.push_back(
        joined({"this->version(", string_literal(options.version), ", where);"}));
  library.add_class(library.root(), "module", block,
                    joined({"A call of the module `", source, "`."}));
}

/// Terraform cannot print the schemas of its backends, so scripts/generate/backends.json describes
/// them as state stores.
void add_built_in(Library& library, const tfpp::Schemas& backends) {
  NameSet headers =
      add_entries(library, offered_by(tfpp::detail::built_in_schema(), library.root()));
  for (const tfpp::SchemaItem item :
       backends.providers().at(0).all(tfpp::SchemaKind::state_store)) {
    const std::string type(item.name());
    headers.insert(library.add_class(
        library.root() / "backend", type,
        {{"TypedBody", "Body", &tfpp::grammar::backend_block}, pascal_case(type), type, item},
        joined({item.description(),
                "\n\n@see https://developer.hashicorp.com/terraform/language/backend/", type})));
  }
  library.add(library.root().header("all"), {headers.begin(), headers.end()});
}

void check_options(const Options& options) {
  if (options.schemas.empty() && options.provider.empty() && options.module.empty())
    throw tfpp::Error("expected --schemas FILE or --provider SOURCE");
  if (!options.module.empty() && !(options.include.empty() && options.exclude.empty()))
    throw tfpp::Error(
        "--include and --exclude select parts of a provider; a module has only one class");
  if (!options.version.empty() && !tfpp::detail::is_version_constraint(options.version))
    tfpp::detail::fail(
        {"\"", options.version,
         "\" is not a version constraint; expected a constraint such as \"~> 6.0\""});
}

}  // namespace

std::string generate(const Options& options) {
  check_options(options);
  if (options.output == "-")
    throw tfpp::Error(
        "cannot write a directory of headers to standard output; name a directory with --output");
  Library library(root_of(options));
  Inputs inputs(options);
  if (options.is_built_in) {
    add_built_in(library, inputs.schemas());
  } else if (!options.module.empty()) {
    add_module(library, inputs.module(), options);
  } else {
    add_providers(library, select(inputs.schemas(), library.root(), options), options);
  }
  std::string summary = library.save(filesystem_path(options.output));
  if (!options.depfile.empty()) {
    const std::filesystem::path target = filesystem_path(options.output) / library.common_header();
    write_file(filesystem_path(options.depfile), inputs.make_rule(tfpp::PathText(target)));
    // The target of the rule must end up newer than the inputs, even if nothing has changed.
    last_write_time(target, std::filesystem::file_time_type::clock::now());
  }
  return summary;
}

std::string list(const Options& options) {
  check_options(options);
  std::string out;
  for (const Selection& each : select(Inputs(options).schemas(), root_of(options), options))
    for (const Entry& entry : each.entries)
      out += joined({tfpp::detail::text::printable(entry.address), "\t", entry.package.scope,
                     "::", entry.name, "\t", entry.header, "\n"});
  return out;
}

}  // namespace tfpp_generate
