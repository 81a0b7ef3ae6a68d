// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>
#include <tfpp/impl/load/schema/built_in.hpp>
#include <tfpp/impl/load/schema/sensitive_arguments.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Calls `f(local_name, value)` for each `required_providers` entry of a document.
template <class F>
void for_each_requirement(const Document& document, const F& f) {
  for (const BlockView& terraform : document.blocks(grammar::terraform_block.name)) {
    for (const BlockView& required :
         terraform.static_blocks(grammar::required_providers_block.name))
      for (const ArgumentView& entry : required.arguments()) f(entry.name, entry.value);
  }
}

/// Returns the text of a string or an expression, or an empty view for other values.
std::string_view text_in(const ValueReader& value) noexcept;

/// Calls `f(local_name, value)` for each version constraint that a document puts on a provider.
template <class F>
void for_each_version_constraint(const Document& document, const F& f) {
  const auto offer = [&](std::string_view name, const ValueReader& value) {
    if (is_version_constraint(text_in(value))) f(name, value);
  };
  for_each_requirement(document, [&](std::string_view name, const ValueReader& entry) {
    offer(name, if_literal(entry)["version"].exists() ? if_literal(entry)["version"] : entry);
  });
  for (const BlockView& provider : document.blocks(grammar::provider_block.name))
    offer(provider.label(0), provider.argument("version"));
}

/// Calls `f(block)` for each provider configuration, resource, data source, list and action.
template <class F>
void for_each_provider_block(const Document& document, const F& f) {
  for (const BlockView& block : document.blocks()) {
    if (block.row() == grammar::provider_block || schema_kind_of(block.row())) f(block);
    if (block.row() != grammar::check_block) continue;
    for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name)) f(data);
  }
}

/// Decides which schema describes each block of a module. It does not refer to the documents.
///
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements#local-names
class ModuleSchemas final : public SensitiveArguments {
 public:
  enum class Versions : std::uint8_t { enforced, ignored };

  /// @param module all configuration files, with overrides applied
  /// @param schemas if null, only the built-in provider is known
  /// @param versions whether to withhold the schemas of a version that the module rules out
  ModuleSchemas(const Document& module, const Schemas* schemas, const std::optional<Target>& target,
                Versions versions = Versions::enforced);

  /// Records the `provider` arguments in a file that is not part of the configuration: a query
  /// file.
  void add_blocks(const Document& file);

  /// Returns the schemas that the user supplied, or null.
  [[nodiscard]] const Schemas* supplied() const noexcept { return schemas_ ? &*schemas_ : nullptr; }

  /// Returns the provider with this local name regardless of its version, or null.
  [[nodiscard]] const ProviderSchema* offered(std::string_view local_name) const;
  /// Like `offered`, but returns null if the module rules out the provider's version.
  [[nodiscard]] const ProviderSchema* provider(std::string_view local_name) const;
  [[nodiscard]] bool is_built_in(std::string_view local_name) const {
    return offered(local_name) == &built_in_;
  }

  /// Returns whether a constraint excludes the version that the schemas describe.
  [[nodiscard]] bool rules_out(std::string_view local_name, std::string_view constraint) const;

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
                              std::string_view second_label) const;

  /// Returns whether any block of the file has a schema.
  [[nodiscard]] bool describes(const Document& file) const;

  /// The block may be in any module, and the schemas of any version count.
  TFPP_INLINE void for_each_in(const BlockView& block, Found found) const override;
  [[nodiscard]] bool has_schema(const BlockView& block) const override {
    return static_cast<bool>(of(block));
  }
  [[nodiscard]] TFPP_INLINE bool are_named_in(std::string_view text) const override;

 private:
  /// Without a `source`, a local name means `hashicorp/NAME`. If that provider is not among the
  /// schemas, another namespace is used, because a document is often only part of a module.
  void add_implied_names(const Schemas& schemas);

  [[nodiscard]] const ProviderSchema* provider_at(std::string_view source) const;

  static std::string key(const grammar::BlockType& row, std::string_view type,
                         std::string_view name);

  [[nodiscard]] std::string_view local_name(const grammar::BlockType& row, std::string_view type,
                                            std::string_view name) const;

  /// g++ warns if a temporary target goes in where a reference comes out.
  static constexpr Target latest{};

  const ProviderSchema& built_in_;
  std::optional<Schemas> schemas_{};
  std::map<std::string, const ProviderSchema*, std::less<>> providers_{};
  PlainArray<const ProviderSchema*> withheld_{};
  /// The local names that `provider` arguments choose instead of the implied name, by block.
  std::map<std::string, std::string> chosen_{};
};

/// Returns the schemas with which a text is loaded, or null.
const ModuleSchemas* schemas_of(const Source& source) noexcept;

/// Returns the schemas that the user supplied when a document was loaded or conformed, or null.
const Schemas* supplied_schemas(const Document& document);

/// Returns the entry for the property `name` in a body with this row and schema, unless the
/// language itself defines that name.
SchemaItem provider_item(const grammar::BlockType& row, SchemaItem schema, std::string_view name);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/module_schemas.ipp>
#endif
