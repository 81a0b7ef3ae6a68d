// SPDX-License-Identifier: BSL-1.0
#include "providers.hpp"

#include "inputs.hpp"
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>

namespace tfpp_generate {

namespace {

namespace grammar = tfpp::grammar;
using tfpp::ProviderSchema;
using tfpp::SchemaKind;

struct KindRow {
  SchemaKind kind;
  /// The subpackage, and the section of the provider's documentation in the registry.
  std::string_view package;
  std::string_view section;
  BlockKind block{};
};

constexpr KindRow kind_rows[] = {
    {SchemaKind::resource, "", "resources", {"ObjectBlock", "Resource", &grammar::resource_block}},
    {SchemaKind::data_source,
     "data",
     "data-sources",
     {"ObjectBlock", "Data", &grammar::data_block}},
    {SchemaKind::ephemeral,
     "ephemeral",
     "ephemeral-resources",
     {"ObjectBlock", "Ephemeral", &grammar::ephemeral_block}},
    {SchemaKind::list,
     "list",
     "list-resources",
     {"QueryBlock", "ListResource", &grammar::list_block}},
    {SchemaKind::action, "action", "actions", {"RepeatedBlock", "Action", &grammar::action_block}},
    {SchemaKind::function, "fn", "functions"},
};
constexpr BlockKind configuration_kind{"ProviderBlock", "Provider", &grammar::provider_block,
                                       /*is_named=*/false};

const KindRow& kind_row(SchemaKind kind) {
  for (const KindRow& row : kind_rows)
    if (row.kind == kind) return row;
  throw tfpp::Error(joined({"cannot generate a class for a ", tfpp::detail::row_of(kind).noun}));
}

/// Returns a line that links to the registry, if the provider comes from there.
std::string link_to(const ProviderSchema& provider, const Entry& entry) {
  if (std::ranges::count(provider.source(), '/') != 1) return {};
  std::string out =
      joined({"\n\n@see https://registry.terraform.io/providers/", provider.source(), "/",
              provider.version().empty() ? "latest" : provider.version(), "/docs"});
  if (!entry.kind) return out;
  const std::string_view name = entry.item.name();
  return joined({out, "/", kind_row(*entry.kind).section, "/",
                 entry.kind == SchemaKind::function ? name : without_prefix(name)});
}

std::string documentation_of(const ProviderSchema& provider, const Entry& entry) {
  const std::string subject =
      entry.kind ? joined({tfpp::detail::row_of(*entry.kind).noun, " `", entry.item.name()})
                 : joined({"configuration of the provider `", provider.source()});
  const std::string_view description =
      entry.item.description().empty() ? entry.item.summary() : entry.item.description();
  return joined({"The ", subject, "`.\n\n", description, link_to(provider, entry)});
}

BlockClass class_of(const ProviderSchema& provider, const Entry& entry) {
  if (!entry.kind)
    return {configuration_kind, entry.name, std::string(provider.name()), entry.item};
  const KindRow& row = kind_row(*entry.kind);
  BlockClass out{row.block, entry.name, std::string(entry.item.name()), entry.item};
  if (row.block.base == "ObjectBlock") out.outputs = entry.item;
  // The types of google-beta imply the provider google, and a query never implies a provider.
  if (tfpp::detail::implied_local_name(out.type) != provider.name() ||
      entry.kind == SchemaKind::list)
    out.preamble.push_back(joined(
        {"this->provider(tfpp::ProviderReference(", string_literal(provider.name()), "));"}));
  return out;
}

bool matches_any(const std::vector<std::string>& patterns, const Entry& entry) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return tfpp::detail::matches_glob(pattern, entry.address);
  });
}

void check_pattern(const std::string& pattern, const std::vector<Selection>& offered) {
  tfpp::detail::SimilarNames similar(pattern);
  for (const Selection& each : offered) {
    for (const Entry& entry : each.entries) {
      if (tfpp::detail::matches_glob(pattern, entry.address)) return;
      similar.consider(entry.address);
    }
  }
  tfpp::detail::fail({"nothing in the schemas matches \"", pattern, "\".", similar.suggestion(),
                      " `tfpp gen --list` shows what they offer."});
}

/// Returns the constraint for a provider: the `given` one, or `~> 6.47` for a schema of 6.47.0.
std::string constraint_for(const ProviderSchema& provider, const std::string& given) {
  const std::string& version = provider.version();
  if (!given.empty() || version.empty()) return given;
  // Only an exact constraint selects a prerelease.
  if (version.find('-') != std::string::npos) return version;
  return "~> " + version.substr(0, version.find('.', version.find('.') + 1));
}

void add_requirements(Library& library, const std::vector<Selection>& selections) {
  Code code;
  code.line({"namespace ", library.root().scope, " {"});
  code.blank();
  code.comment(
      "Adds each of these providers to `required_providers` where a document, a root, a local "
      "module or a directory of a project uses it and does not declare it.");
  code.open(
      {"inline void require_used_providers(\n    tfpp::DocumentsRef documents, "
       "std::source_location "
       "where = std::source_location::current()) {"});
  code.open({"tfpp::require_used_providers(documents, {"});
  for (const Selection& each : selections)
    code.line({"{", string_literal(each.provider.name()), ", ", string_literal(each.source), ", ",
               string_literal(each.constraint), "},"});
  code.close("}, where);");
  code.close("}");
  code.blank();
  code.line({"}  // namespace ", library.root().scope});
  library.add(library.root().header("providers"),
              {library.common_header(), "tfpp/required_providers.hpp"}, code.text());
}

/// Adds one umbrella per service. A schema has no services, so they are the first words of types.
void add_services(Library& library, const Selection& selection) {
  std::map<std::string, std::vector<std::string>> services;
  for (const Entry& entry : selection.entries)
    if (entry.kind && entry.kind != SchemaKind::function)
      services[entry.stem.substr(0, entry.stem.find('_'))].push_back(entry.header);
  for (const auto& [service, headers] : services)
    library.add((selection.package / "services").header(service), headers);
}

}  // namespace

Selection offered_by(const ProviderSchema& provider, const Package& package) {
  Selection out{provider, package};
  out.entries.push_back({std::nullopt, provider.configuration(),
                         joined({"provider.", provider.name()}), package, "provider", "Provider",
                         package.header("provider")});
  for (const KindRow& row : kind_rows) {
    const bool is_function = row.kind == SchemaKind::function;
    for (const auto& [item, stem, name] : class_names(provider, row.kind)) {
      Entry entry{
          row.kind, item, tfpp::schema_address(row.kind, item.name()), package / row.package,
          stem,     name};
      entry.header = is_function ? package.header("functions") : entry.package.header(entry.stem);
      out.entries.push_back(std::move(entry));
    }
  }
  return out;
}

std::vector<Selection> select(const tfpp::Schemas& schemas, const Package& root,
                              const Options& options) {
  std::vector<Selection> out;
  std::map<std::string_view, WantedProvider> required;
  for (const WantedProvider& wanted : wanted_providers(options.require))
    required[provider_in(schemas, wanted).source()] = wanted;
  for (const ProviderSchema& provider : schemas.providers()) {
    out.push_back(offered_by(provider, root / provider_package(provider)));
    const auto& [source, given] =
        required.try_emplace(provider.source(), WantedProvider{options.provider}).first->second;
    // To OpenTofu, a source with the host of Terraform's registry is another provider than one
    // without.
    out.back().source = std::ranges::count(source, '/') == 2 ? source : provider.source();
    out.back().constraint = constraint_for(provider, given.empty() ? options.version : given);
  }
  for (const std::string& pattern : options.include) check_pattern(pattern, out);
  for (const std::string& pattern : options.exclude) check_pattern(pattern, out);

  const auto is_selected = [&](const Entry& entry) {
    return (options.include.empty() || matches_any(options.include, entry)) &&
           !matches_any(options.exclude, entry);
  };
  std::erase_if(
      out, [&](const Selection& each) { return std::ranges::none_of(each.entries, is_selected); });
  std::map<std::string, std::string_view> sources;
  for (Selection& each : out) {
    std::erase_if(each.entries,
                  [&](const Entry& entry) { return entry.kind && !is_selected(entry); });
    if (const auto [other, is_new] = sources.emplace(each.package.scope, each.provider.source());
        !is_new)
      tfpp::detail::fail({"the providers ", other->second, " and ", each.provider.source(),
                          " have the same name; select one of them with --provider"});
  }
  if (out.empty())
    throw tfpp::Error(
        "there is nothing to generate: the schemas are empty, or everything is excluded");
  if (!options.version.empty() && out.size() > 1)
    throw tfpp::Error(
        "--version applies to one provider; select it with --provider, or give each its constraint "
        "with --require SOURCE=CONSTRAINT");
  return out;
}

NameSet add_entries(Library& library, const Selection& selection,
                    const std::function<void(const Entry&)>& announce) {
  const ProviderSchema& provider = selection.provider;
  NameSet headers;
  Code functions;
  for (const Entry& entry : selection.entries) {
    if (announce) announce(entry);
    headers.insert(entry.header);
    const std::string documentation = documentation_of(provider, entry);
    if (entry.kind != SchemaKind::function) {
      library.add_class(entry.package, entry.stem, class_of(provider, entry), documentation);
      continue;
    }
    write_private(functions, entry.package, entry.stem, [&] {
      write_function(functions, entry.stem, entry.item,
                     joined({"provider::", provider.name(), "::", entry.item.name()}),
                     documentation);
    });
    functions.line({"namespace ", entry.package.scope, " { using generated::", entry.stem,
                    "::", entry.stem, "; }"});
  }
  if (!functions.text().empty())
    library.add(selection.package.header("functions"), {library.common_header()}, functions.text());
  return headers;
}

void add_providers(Library& library, const std::vector<Selection>& selections,
                   const Options& options) {
  std::size_t count = 0;
  for (const Selection& each : selections) count += each.entries.size();
  for (const Selection& each : selections) {
    const NameSet headers = add_entries(library, each, [&](const Entry& entry) {
      if (options.on_progress) options.on_progress(entry.address, count);
    });
    library.add(each.package.folder + ".hpp", {headers.begin(), headers.end()});
    add_services(library, each);
  }
  add_requirements(library, selections);
}

}  // namespace tfpp_generate
