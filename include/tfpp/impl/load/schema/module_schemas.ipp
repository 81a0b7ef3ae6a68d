// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>
#include <tfpp/impl/load/schema/sensitive_search.hpp>

#include <algorithm>

namespace tfpp::detail {

TFPP_INLINE std::string_view text_in(const ValueReader& value) noexcept {
  const ValueRef node = node_of(value);
  return node && (node.is_text() || node.is_expression()) ? node.text() : std::string_view();
}

TFPP_INLINE ModuleSchemas::ModuleSchemas(const Document& module, const Schemas* schemas,
                                         const std::optional<Target>& target, Versions versions)
    : built_in_(target ? built_in_schema(*target) : built_in_schema(latest)) {
  if (schemas != nullptr) add_implied_names(schemas_.emplace(*schemas));
  providers_[std::string(built_in_provider)] = &built_in_;
  for_each_requirement(module, [&](std::string_view name, const ValueReader& entry) {
    if (if_literal(entry)["source"].exists())
      providers_[std::string(name)] = provider_at(text_in(if_literal(entry)["source"]));
  });
  for_each_version_constraint(module, [&](std::string_view name, const ValueReader& constraint) {
    if (versions == Versions::enforced && rules_out(name, text_in(constraint)) &&
        provider(name) != nullptr)
      withheld_.push_back(offered(name));
  });
  add_blocks(module);
}

TFPP_INLINE void ModuleSchemas::add_blocks(const Document& file) {
  for_each_provider_block(file, [&](const BlockView& block) {
    if (block.row() == grammar::provider_block) return;
    const std::string_view name = provider_name(text_in(block.argument("provider"))).name;
    if (!name.empty() && name != implied_local_name(block.label(0)))
      chosen_[key(block.row(), block.label(0), block.label(1))] = name;
  });
}

TFPP_INLINE const ProviderSchema* ModuleSchemas::offered(std::string_view local_name) const {
  const auto found = providers_.find(local_name);
  return found == providers_.end() ? nullptr : found->second;
}

TFPP_INLINE const ProviderSchema* ModuleSchemas::provider(std::string_view local_name) const {
  const ProviderSchema* found = offered(local_name);
  for (const ProviderSchema* other : withheld_)
    if (other == found) return nullptr;
  return found;
}

TFPP_INLINE bool ModuleSchemas::rules_out(std::string_view local_name,
                                          std::string_view constraint) const {
  const ProviderSchema* found = offered(local_name);
  return found != nullptr && !found->version().empty() && !satisfies(found->version(), constraint);
}

TFPP_INLINE SchemaItem ModuleSchemas::of(SchemaItem parent, const grammar::BlockType& row,
                                         std::string_view type, std::string_view first_label,
                                         std::string_view second_label) const {
  if (row == grammar::provider_nested_block) return parent[type];
  if (row == grammar::dynamic_block) return parent[first_label];
  if (row == grammar::dynamic_content_block || row == grammar::schema_escape_block ||
      row == grammar::config_block)
    return parent;
  const std::optional<SchemaKind> kind = schema_kind_of(row);
  if (!kind && row != grammar::provider_block) return {};
  const ProviderSchema* found = provider(local_name(row, first_label, second_label));
  if (found == nullptr) return {};
  return kind ? found->find(*kind, first_label) : found->configuration();
}

TFPP_INLINE bool ModuleSchemas::describes(const Document& file) const {
  bool any = false;
  for_each_provider_block(file, [&](const BlockView& block) { any = any || of(block); });
  return any;
}

TFPP_INLINE void ModuleSchemas::for_each_in(const BlockView& block, Found found) const {
  if (!schemas_) return;
  if (block.row() == grammar::check_block)
    for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name))
      for_each_in(data, found);
  SchemaItem schema = of(block);
  if (const std::optional<SchemaKind> kind = schema_kind_of(block.row()); kind && !schema) {
    schema = schemas_->find(*kind, block.label(0));
    // The type may be misspelled.
    if (const ProviderSchema* const own = schema ? nullptr : offered(local_name(block))) {
      for (const SchemaItem type : own->all(*kind))
        if (misspells(block.label(0), type.name())) SensitiveSearch(found).in_block(block, type);
    }
  }
  // Test files configure providers too.
  if (block.type() == grammar::provider_block.name && offered(block.label(0)) != nullptr)
    schema = offered(block.label(0))->configuration();
  if (schema) SensitiveSearch(found).in_block(block, schema);
}

TFPP_INLINE bool ModuleSchemas::are_named_in(std::string_view text) const {
  if (!schemas_) return false;
  SensitiveSearch::Names words;
  const auto collect = [&](std::string_view word) {
    words.insert(word);
    return false;
  };
  has_name(text, collect);
  for (const std::string_view word : words) {
    for (const SchemaKind kind :
         {SchemaKind::resource, SchemaKind::data_source, SchemaKind::ephemeral})
      if (SensitiveSearch::is_named(schemas_->find(kind, word), words)) return true;
    if (offered(word) != nullptr &&
        SensitiveSearch::is_named(offered(word)->configuration(), words))
      return true;
  }
  return false;
}

TFPP_INLINE void ModuleSchemas::add_implied_names(const Schemas& schemas) {
  for (const ProviderSchema& each : schemas.providers()) {
    const ProviderSchema*& entry = providers_[std::string(each.name())];
    if (entry == nullptr || each.source() == ProviderSource::implied(each.name()).short_text())
      entry = &each;
  }
}

TFPP_INLINE const ProviderSchema* ModuleSchemas::provider_at(std::string_view source) const {
  if (ProviderSource::parse(source).short_text() == built_in_.source()) return &built_in_;
  return schemas_ ? schemas_->find_provider(source) : nullptr;
}

TFPP_INLINE std::string ModuleSchemas::key(const grammar::BlockType& row, std::string_view type,
                                           std::string_view name) {
  return joined({row.name, ".", type, ".", name});
}

TFPP_INLINE std::string_view ModuleSchemas::local_name(const grammar::BlockType& row,
                                                       std::string_view type,
                                                       std::string_view name) const {
  if (row == grammar::provider_block) return type;
  const auto found = chosen_.empty() ? chosen_.end() : chosen_.find(key(row, type, name));
  return found == chosen_.end() ? implied_local_name(type) : std::string_view(found->second);
}

TFPP_INLINE const ModuleSchemas* schemas_of(const Source& source) noexcept {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-static-cast-downcast): only `set_schemas` stores one
  return static_cast<const ModuleSchemas*>(SensitiveArguments::of(source));
}

TFPP_INLINE const Schemas* supplied_schemas(const Document& document) {
  const ModuleSchemas* module = schemas_of(DocumentAccess::source(document));
  return module == nullptr ? nullptr : module->supplied();
}

TFPP_INLINE SchemaItem provider_item(const grammar::BlockType& row, SchemaItem schema,
                                     std::string_view name) {
  if (row.content != grammar::Content::provider_schema ||
      grammar::find_argument(row, name) != nullptr ||
      grammar::find_nested_block(row, name) != nullptr)
    return {};
  const SchemaItem item = schema[name];
  return name == grammar::dynamic_block.name && item.is_block() ? SchemaItem() : item;
}

}  // namespace tfpp::detail
