// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/load/reporter.hpp>
#include <tfpp/impl/files/load/state.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks a nested property whose name Terraform reserves for a block. The loader stores it as an
/// argument. It is an error only if its value spells a block, which null and `[]` do not.
class ReservedBlockCheck {
 public:
  ReservedBlockCheck(const LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), reporter_(reporter) {}

  /// Checks the current property, whose value is complete.
  [[gnu::cold]] void run() const {
    const grammar::BlockType& row = *state_.bodies().top().row;
    const OpenProperty& property = state_.property();
    const std::string_view name = state_.property_name();
    const bool needs_label = name == grammar::provider_block.name;
    if (needs_label && !has_label(state_.property_value()))
      return reporter_.missing_label(grammar::provider_block, 0, property.value_token);
    const char* block = first_block(state_.property_value(), needs_label ? 1 : 0);
    if (block == nullptr) return;
    if (!may_spell_blocks(block)) return reporter_.reserved_scalar(state_.token_of(block));
    // In this one case, Terraform points at the body instead of the name.
    const bool is_at_body =
        &row == &grammar::scoped_data_block && name == grammar::data_lifecycle_block.name;
    reporter_.unknown_property(row, name, is_at_body ? property.value_token : property.token);
  }

 private:
  static bool has_label(const char* value) {
    const Node node = read_node(value);
    if (node.tag == Tag::object) return node.size != 0;
    bool found = false;
    if (node.tag == Tag::list) {
      const char* end = after_value(value);
      for (const char* part = value + sizeof node; part != end; part = after_value(part))
        found = found || (read_node(part).tag == Tag::object && read_node(part).size != 0);
    }
    return found;
  }

  /// Returns the value in the position of the first block's body, or null if there are no blocks.
  static const char* first_block(const char* value, int labels) {
    const Node node = read_node(value);
    if (node.tag == Tag::null) return nullptr;
    const bool is_label = labels != 0 && node.tag == Tag::object;
    if (node.tag != Tag::list && !is_label) return value;
    const char* end = after_value(value);
    for (const char* part = value + sizeof node; part != end; part = after_value(part)) {
      if (is_label) part = after_value(part);
      if (labels == 0) return part;
      if (const char* found = first_block(part, is_label ? 0 : labels)) return found;
    }
    return nullptr;
  }

  const LoadState& state_;
  LoadReporter& reporter_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
