// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>

namespace tfpp::detail {

/// Returns whether an expression is certain to be unknown, given a predicate for unknown
/// references. A template is unknown if any part is. Operators and functions are not inspected,
/// because some return known results for unknown operands.
template <class IsUnknown>
bool is_surely_unknown(const SyntaxNode& node, const IsUnknown& is_unknown) {
  if (node.kind() == SyntaxKind::reference) return is_unknown(node);
  if (node.kind() != SyntaxKind::template_text) return false;
  for (const SyntaxNode part : node)
    if (is_surely_unknown(part, is_unknown)) return true;
  return false;
}

}  // namespace tfpp::detail
