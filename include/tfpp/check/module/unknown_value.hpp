// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/syntax/tree.hpp>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Whether an expression surely yields an unknown value, given for which references that holds. It
/// looks into templates, where one unknown part is enough; what operators and functions make of
/// unknown values depends on them.
template <class IsUnknown>
bool is_surely_unknown(const SyntaxNode& node, const IsUnknown& is_unknown) {
  if (node.kind() == SyntaxKind::reference) return is_unknown(node);
  if (node.kind() != SyntaxKind::template_text) return false;
  for (const SyntaxNode part : node)
    if (is_surely_unknown(part, is_unknown)) return true;
  return false;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
