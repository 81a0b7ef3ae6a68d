// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/positions.hpp>

#include <string>
#include <unordered_set>

namespace tfpp::detail {

/// Finds a filled variable that still stands in a result, because its place takes no expression.
class RemovedVariables {
 public:
  explicit RemovedVariables(FilledVariables& variables) : variables_(variables) {
    for (const FilledVariable* const variable : variables.all())
      for (const Reference& used : variable->uses)
        if (used.address.kind == AddressKind::variable) of_caller_.insert(used.address.name);
  }

  /// @throws Error if `block` refers to one.
  void reject_in(BlockRef block) const {
    if (block.may_hold_text("var"))
      walk_block(block, [this](const ValuePosition& at) { reject_at(at); });
  }

 private:
  static TextRole role_for(const ValuePosition& at) {
    using grammar::Reading;
    const ValueRef value = node_of(at.value);
    const Reading reading = place_of(at.value).reading;
    if (!value.is_text() && !value.is_expression()) return TextRole::data;
    // Terraform would take `var.a` for the name of a provider or of an attribute here.
    if (reading == Reading::provider_reference || reading == Reading::provider_references ||
        reading == Reading::all_or_relative_traversals)
      return TextRole::native;
    return role_in_template(value, reading, at.is_key);
  }

  void reject_at(const ValuePosition& at) const {
    const TextRole role = role_for(at);
    if (role == TextRole::data || !node_of(at.value).may_hold_text("var") || is_json_comment(at))
      return;
    for (const Reference& used : references_in(node_of(at.value).text(), role, at.local_names)) {
      const FilledVariable* const variable = variables_.find(used.address);
      if (variable == nullptr || of_caller_.contains(used.address.name)) continue;
      variable->reject(
          {place_of(at.value).name, " in ", at.block.address(),
           " takes no variable; write a constant there, and change it in the result with edit"},
          rules::invalid_template);
    }
  }

  const FilledVariables& variables_;
  /// The variables that the values refer to. In the result, these names mean the caller's.
  std::unordered_set<std::string> of_caller_{};
};

}  // namespace tfpp::detail
