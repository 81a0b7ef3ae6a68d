// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <algorithm>
#include <span>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns whether a node is an `&&` or an `||`.
inline bool is_and_or(const SyntaxNode& node) noexcept {
  return node.op() == SyntaxOperator::logical_and || node.op() == SyntaxOperator::logical_or;
}

/// Pushes the children whose errors Terraform always reports when it evaluates the node. Skips
/// conditional branches, the arguments of `try` and `can`, and loop bodies.
inline void push_evaluated(std::vector<SyntaxNode>& nodes, const SyntaxNode& node) {
  using enum SyntaxKind;
  const bool is_first_only =
      node.kind() == conditional || node.kind() == template_if || is_and_or(node);
  const bool is_loop =
      node.kind() == for_tuple || node.kind() == for_object || node.kind() == template_for;
  const FunctionTraits function =
      node.kind() == call ? function_traits(without_core(node.text())) : FunctionTraits();
  if (function.catches_errors) return;
  for (const SyntaxNode child : node) {
    if (child.kind() == name) continue;
    if (child.kind() == splat) return;
    nodes.push_back(child);
    if (is_first_only || is_loop || function.takes_type) return;
  }
}

/// Calls `found(const SyntaxNode& reference)` for the references in a tree that Terraform certainly
/// evaluates. Linear; does not recurse.
template <class Found>
void for_each_evaluated_reference(const SyntaxTree& tree,
                                  std::span<const std::string_view> local_names,
                                  const Found& found) {
  std::vector<SyntaxNode> nodes = {tree.root()};
  while (!nodes.empty()) {
    const SyntaxNode node = nodes.back();
    nodes.pop_back();
    const bool is_local =
        std::find(local_names.begin(), local_names.end(), node.text()) != local_names.end();
    if (node.kind() == SyntaxKind::reference && !is_local) found(node);
    push_evaluated(nodes, node);
  }
}

}  // namespace tfpp::detail
