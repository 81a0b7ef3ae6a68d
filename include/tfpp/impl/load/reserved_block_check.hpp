// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/state.hpp>

#include <string_view>

namespace tfpp::detail {

/// Checks a nested property whose name Terraform reserves for a block. The loader stores it as an
/// argument. It is an error only if its value spells a block, which null and `[]` do not.
class ReservedBlockCheck {
 public:
  ReservedBlockCheck(const LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), reporter_(reporter) {}

  /// Checks the current property, whose value is complete.
  TFPP_COLD void run() const {
    const grammar::BlockType& row = *state_.bodies().top().row;
    const OpenProperty& property = state_.property();
    const std::string_view name = state_.property_name();
    const bool needs_label = name == grammar::provider_block.name;
    if (needs_label && !has_label(state_.property_value()))
      return reporter_.missing_label(grammar::provider_block, 0, property.value_token);
    const ValueRef block = first_block(state_.property_value(), needs_label);
    if (!block) return;
    if (!may_spell_blocks(block)) return reporter_.reserved_scalar(state_.token_of(block));
    // In this one case, Terraform points at the body instead of the name.
    const bool is_at_body =
        row == grammar::scoped_data_block && name == grammar::data_lifecycle_block.name;
    reporter_.unknown_property(row, name, is_at_body ? property.value_token : property.token);
  }

 private:
  static bool has_label(ValueRef value) noexcept {
    for (const ValueRef part : value.elements_or_self())
      if (part.is_object() && !part.empty()) return true;
    return false;
  }

  /// Returns the value in the position of the first block's body, or a null cursor if there are no
  /// blocks.
  static ValueRef first_block(ValueRef value, bool needs_label) noexcept {
    if (value.is_null()) return {};
    if (!needs_label) return value.is_list() ? value.elements().front() : value;
    if (!value.is_compound()) return value;
    for (const ValueRef part : value.elements())
      if (const ValueRef found = first_block(part, /*needs_label=*/true)) return found;
    for (const MemberRef label : value.members())
      if (const ValueRef found = first_block(label.value, /*needs_label=*/false)) return found;
    return {};
  }

  const LoadState& state_;
  LoadReporter& reporter_;
};

}  // namespace tfpp::detail
