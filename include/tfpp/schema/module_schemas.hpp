// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/schema/built_in.hpp>
#include <tfpp/schema/schemas.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Calls `f(local_name, value)` for each `required_providers` entry of a document.
template <class F>
void for_each_requirement(const Document& document, const F& f) {
  for (const BlockView& terraform : document.blocks(grammar::terraform_block.name)) {
    for (const BlockView& required : terraform.blocks(grammar::required_providers_block.name))
      for (const ArgumentView& entry : required.arguments()) f(entry.name, entry.value);
  }
}

/// Returns the text of a string or an expression, or an empty view for other values.
inline std::string_view text_in(const ValueReader& value) noexcept {
  if (!value) return {};
  const Tag tag = read_node(value.node()).tag;
  return tag == Tag::text || tag == Tag::expression ? text_of(value.node()) : std::string_view();
}

/// Calls `f(local_name, value)` for each version constraint that a document puts on a provider.
template <class F>
void for_each_version_constraint(const Document& document, const F& f) {
  const auto offer = [&](std::string_view name, const ValueReader& value) {
    if (text::is_version_constraint(text_in(value))) f(name, value);
  };
  for_each_requirement(document, [&](std::string_view name, const ValueReader& entry) {
    offer(name, entry["version"] ? entry["version"] : entry);
  });
  for (const BlockView& provider : document.blocks(grammar::provider_block.name))
    offer(provider.label(0), provider.get("version"));
}

/// Calls `f(block)` for each provider configuration, resource, data source, list and action.
template <class F>
void for_each_provider_block(const Document& document, const F& f) {
  for (const BlockView& block : document.blocks()) {
    if (&block.row() == &grammar::provider_block || schema_kind_of(block.row())) f(block);
    if (&block.row() != &grammar::check_block) continue;
    for (const BlockView& data : block.blocks(grammar::scoped_data_block.name)) f(data);
  }
}

/// Decides which schema describes each block of a module. It does not refer to the documents.
///
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements#local-names
class ModuleSchemas {
 public:
  enum class Versions : std::uint8_t { enforced, ignored };

  /// @param module all configuration files, with overrides applied
  /// @param schemas if null, only the built-in provider is known
  /// @param versions whether to withhold the schemas of a version that the module rules out
  ModuleSchemas(const Document& module, const Schemas* schemas, const std::optional<Target>& target,
                Versions versions = Versions::enforced)
      : built_in_(target ? built_in_schema(*target) : built_in_schema(latest)) {
    if (schemas != nullptr) add_implied_names(schemas_.emplace(*schemas));
    providers_[std::string(grammar::built_in_provider)] = &built_in_;
    for_each_requirement(module, [&](std::string_view name, const ValueReader& entry) {
      if (entry["source"]) providers_[std::string(name)] = provider_at(text_in(entry["source"]));
    });
    for_each_version_constraint(module, [&](std::string_view name, const ValueReader& constraint) {
      if (versions == Versions::enforced && rules_out(name, text_in(constraint)))
        withheld_.insert(offered(name));
    });
    add_blocks(module);
  }
  ModuleSchemas(const ModuleSchemas&) = delete;
  ModuleSchemas& operator=(const ModuleSchemas&) = delete;
  ~ModuleSchemas() = default;

  /// Records the `provider` arguments in a file that is not part of the configuration: a query
  /// file.
  void add_blocks(const Document& file) {
    for_each_provider_block(file, [&](const BlockView& block) {
      if (&block.row() == &grammar::provider_block) return;
      const std::string_view name = provider_name(text_in(block.get("provider"))).name;
      if (!name.empty() && name != grammar::implied_local_name(block.label(0)))
        chosen_[key(block.row(), block.label(0), block.label(1))] = name;
    });
  }

  /// Returns the schemas that the user supplied, or null.
  [[nodiscard]] const Schemas* supplied() const noexcept { return schemas_ ? &*schemas_ : nullptr; }

  /// Returns the provider with this local name regardless of its version, or null.
  [[nodiscard]] const ProviderSchema* offered(std::string_view local_name) const {
    const auto found = providers_.find(local_name);
    return found == providers_.end() ? nullptr : found->second;
  }
  /// Like `offered`, but returns null if the module rules out the provider's version.
  [[nodiscard]] const ProviderSchema* provider(std::string_view local_name) const {
    const ProviderSchema* found = offered(local_name);
    return withheld_.contains(found) ? nullptr : found;
  }
  [[nodiscard]] bool is_built_in(std::string_view local_name) const {
    return offered(local_name) == &built_in_;
  }

  /// Returns whether a constraint excludes the version that the schemas describe.
  [[nodiscard]] bool rules_out(std::string_view local_name, std::string_view constraint) const {
    const ProviderSchema* found = offered(local_name);
    return found != nullptr && !found->version().empty() &&
           !satisfies(found->version(), constraint);
  }

  /// Returns the local name of a block's provider.
  [[nodiscard]] std::string_view local_name(const BlockView& block) const {
    return local_name(block.row(), block.label(0), block.label(1));
  }

  /// Returns the schema of a provider configuration, resource, data source, list or action.
  [[nodiscard]] SchemaItem of(const BlockView& block) const {
    return of({}, block.row(), {}, block.label(0), block.label(1));
  }

  /// Returns the schema of any block, or an absent item. Blocks that only wrap a body, such as
  /// `dynamic` and `action`, have the schema of that body.
  /// @param parent the schema of the enclosing block
  [[nodiscard]] SchemaItem of(SchemaItem parent, const grammar::BlockType& row,
                              std::string_view type, std::string_view first_label,
                              std::string_view second_label) const {
    if (&row == &grammar::provider_nested_block) return parent[type];
    if (&row == &grammar::dynamic_block) return parent[first_label];
    if (&row == &grammar::dynamic_content_block || &row == &grammar::schema_escape_block ||
        &row == &grammar::config_block)
      return parent;
    const std::optional<SchemaKind> kind = schema_kind_of(row);
    if (!kind && &row != &grammar::provider_block) return {};
    const ProviderSchema* found = provider(local_name(row, first_label, second_label));
    if (found == nullptr) return {};
    return kind ? found->find(*kind, first_label) : found->configuration();
  }

  /// Returns whether any block of the file has a schema.
  [[nodiscard]] bool describes(const Document& file) const {
    bool any = false;
    for_each_provider_block(file, [&](const BlockView& block) { any = any || of(block); });
    return any;
  }

 private:
  /// Without a `source`, a local name means `hashicorp/NAME`. If that provider is not among the
  /// schemas, another namespace is used, because a document is often only part of a module.
  void add_implied_names(const Schemas& schemas) {
    for (const ProviderSchema& each : schemas.providers()) {
      const ProviderSchema*& entry = providers_[std::string(each.name())];
      if (entry == nullptr || each.source() == ProviderSource::implied(each.name()).short_text())
        entry = &each;
    }
  }

  [[nodiscard]] const ProviderSchema* provider_at(std::string_view source) const {
    if (ProviderSource::parse(source).short_text() == built_in_.source()) return &built_in_;
    return schemas_ ? schemas_->find_provider(source) : nullptr;
  }

  static std::string key(const grammar::BlockType& row, std::string_view type,
                         std::string_view name) {
    return joined({row.name, ".", type, ".", name});
  }

  [[nodiscard]] std::string_view local_name(const grammar::BlockType& row, std::string_view type,
                                            std::string_view name) const {
    if (&row == &grammar::provider_block) return type;
    const auto found = chosen_.empty() ? chosen_.end() : chosen_.find(key(row, type, name));
    return found == chosen_.end() ? grammar::implied_local_name(type)
                                  : std::string_view(found->second);
  }

  /// g++ 13 and later warn if a temporary target goes in where a reference comes out.
  static constexpr Target latest{};

  const ProviderSchema& built_in_;
  std::optional<Schemas> schemas_{};
  std::map<std::string, const ProviderSchema*, std::less<>> providers_{};
  std::set<const ProviderSchema*> withheld_{};
  /// The local names that `provider` arguments choose instead of the implied name, by block.
  std::unordered_map<std::string, std::string> chosen_{};
};

/// Records the schemas with which a text is loaded.
inline void set_schemas(Source& source, const std::shared_ptr<const ModuleSchemas>& schemas) {
  source.schemas = Opaque::of(schemas);
}

/// Returns the schemas with which a text is loaded, or null.
inline const ModuleSchemas* schemas_of(const Source& source) noexcept {
  const auto* stored = source.schemas.get<std::shared_ptr<const ModuleSchemas>>();
  return stored == nullptr ? nullptr : stored->get();
}

/// Returns the schemas that the user supplied when a document was loaded or conformed, or null.
inline const Schemas* supplied_schemas(const Document& document) noexcept {
  const ModuleSchemas* module = schemas_of(DocumentAccess::source(document));
  return module == nullptr ? nullptr : module->supplied();
}

/// Returns the entry for the property `name` in a body with this row and schema, unless the
/// language itself defines that name.
inline SchemaItem provider_item(const grammar::BlockType& row, SchemaItem schema,
                                std::string_view name) {
  if (row.content != grammar::Content::provider_schema ||
      grammar::find_argument(row, name) != nullptr ||
      grammar::find_nested_block(row, name) != nullptr)
    return {};
  const SchemaItem item = schema[name];
  return name == grammar::dynamic_block.name && item.is_block() ? SchemaItem() : item;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
