// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <cstdint>
#include <string_view>

/// How each block and argument of an override file combines with the base configuration.
/// `apply_override` and the checks both follow these tables.
///
///     block_override(resource_block).block;              // &resource_block
///     argument_override(resource_block, "ami").effect;   // OverrideEffect::replaces
///
/// @see https://developer.hashicorp.com/terraform/language/files/override
/// @see https://github.com/hashicorp/terraform/blob/main/internal/configs/module_merge.go
namespace tfpp::detail {

/// The effect of an item in an override file.
enum class OverrideEffect : std::uint8_t {
  /// The item replaces all base items of the same name.
  replaces,
  /// As `replaces`, but an empty value leaves the base unchanged.
  replaces_unless_empty,
  /// The items of the block override those of the base block one by one.
  merges,
  /// Terraform silently ignores the item.
  ignored,
  /// Terraform reports an error.
  rejected,
};

/// The rule for a top-level block.
struct BlockOverride {
  const grammar::BlockType* block = nullptr;
  OverrideEffect effect = OverrideEffect::rejected;
  /// Terraform's summary when there is no base to merge into.
  std::string_view missing_base{};
};

inline constexpr BlockOverride block_overrides[] = {
    {&grammar::resource_block, OverrideEffect::merges, "Missing resource to override"},
    {&grammar::action_block, OverrideEffect::merges, "Missing resource to override"},
    {&grammar::data_block, OverrideEffect::merges, "Missing data resource to override"},
    {&grammar::module_block, OverrideEffect::merges, "Missing module call to override"},
    {&grammar::variable_block, OverrideEffect::merges,
     "Missing base variable declaration to override"},
    {&grammar::output_block, OverrideEffect::merges, "Missing base output definition to override"},
    {&grammar::locals_block, OverrideEffect::merges,
     "Missing base local value definition to override"},
    {&grammar::provider_block, OverrideEffect::merges,
     "Missing base provider configuration for override"},
    {&grammar::terraform_block, OverrideEffect::merges},
    {&grammar::removed_block, OverrideEffect::ignored},
    {&grammar::ephemeral_block, OverrideEffect::ignored},
};

/// The rule for a nested block, in whichever block it appears.
struct NestedBlockOverride {
  std::string_view type{};
  OverrideEffect effect = OverrideEffect::replaces;
};

inline constexpr NestedBlockOverride nested_block_overrides[] = {
    {grammar::schema_escape_block.name, OverrideEffect::merges},
    {grammar::resource_lifecycle_block.name, OverrideEffect::merges},
    {grammar::config_block.name, OverrideEffect::merges},
    {grammar::validation_block.name, OverrideEffect::rejected},
    {grammar::precondition_block.name, OverrideEffect::rejected},
    {grammar::postcondition_block.name, OverrideEffect::rejected},
};

/// The rule for an argument that the language defines.
struct ArgumentOverride {
  /// The block that contains the argument; null for any block.
  const grammar::BlockType* block = nullptr;
  std::string_view name{};
  OverrideEffect effect = OverrideEffect::replaces;
  /// The argument that Terraform uses instead if the merged block has both.
  std::string_view loses_to{};
  /// The inverse of `loses_to`.
  std::string_view wins_over{};
};

inline constexpr ArgumentOverride argument_overrides[] = {
    {.name = "count", .wins_over = "for_each"},
    {.name = "for_each", .loses_to = "count"},
    {.name = "depends_on", .effect = OverrideEffect::rejected},
    {&grammar::module_block, "providers", OverrideEffect::replaces_unless_empty},
    {&grammar::output_block, "description", OverrideEffect::replaces_unless_empty},
    {&grammar::resource_lifecycle_block, "ignore_changes", OverrideEffect::replaces_unless_empty},
    {&grammar::resource_lifecycle_block, "replace_triggered_by", OverrideEffect::ignored},
};

/// Returns the rule for a top-level block. Blocks without an entry are rejected.
[[nodiscard]] constexpr BlockOverride block_override(const grammar::BlockType& block) noexcept {
  for (const BlockOverride& rule : block_overrides) {
    if (rule.block == block) return rule;
  }
  return {.block = &block};
}

/// Returns the effect of a nested block. Blocks without an entry replace the base.
[[nodiscard]] constexpr OverrideEffect nested_block_override(
    const grammar::BlockType& block) noexcept {
  for (const NestedBlockOverride& rule : nested_block_overrides) {
    if (rule.type == block.name) return rule.effect;
  }
  return OverrideEffect::replaces;
}

/// Returns the rule for the argument `name` of `block`. Arguments without an entry replace the
/// base.
[[nodiscard]] constexpr ArgumentOverride argument_override(const grammar::BlockType& block,
                                                           std::string_view name) noexcept {
  for (const ArgumentOverride& rule : argument_overrides) {
    if (rule.name == name && (rule.block == nullptr || rule.block == block)) return rule;
  }
  return {.block = &block, .name = name};
}

}  // namespace tfpp::detail
