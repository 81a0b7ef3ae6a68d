// SPDX-License-Identifier: BSL-1.0
#pragma once

// Access to the syntax tree of an expression.
// See https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <concepts>
#include <cstdint>

namespace tfpp {

/// Parses an expression or template into a syntax tree, in linear time.
///
///     syntax(fn::upper(var("name"))).root().text()   // upper
///
/// @throws Error if `e` is nested too deeply for the parser, or was created from invalid syntax by
/// an unchecked function such as `Expr::from_native`.
[[nodiscard]] SyntaxTree syntax(const Expr& e);

/// A visitor's choice of how the traversal continues.
enum class Visit : std::uint8_t {
  inside,  ///< Visit the children of this node.
  past,    ///< Skip the children of this node.
  stop,    ///< End the traversal.
};

/// Calls `visitor` for `root` and its descendants in source order, parents before children. The
/// visitor returns `void` or a `Visit`. Takes linear time and does not recurse. Exceptions from the
/// visitor propagate.
///
///     const SyntaxTree tree = syntax(expr("max(abs(var.a), 1)"));
///     int calls = 0;
///     visit(tree.root(), [&](SyntaxNode node) { calls += node.kind() == SyntaxKind::call; });
///     calls   // 2
template <class Visitor>
void visit(const SyntaxNode& root, Visitor&& visitor) {
  const auto call = [&](const SyntaxNode& node) {
    if constexpr (std::same_as<decltype(visitor(node)), void>) {
      visitor(node);
      return Visit::inside;
    } else {
      return static_cast<Visit>(visitor(node));
    }
  };
  Visit next = call(root);
  if (next != Visit::inside) return;
  detail::PlainArray<SyntaxNode::Iterator> open;
  open.push_back(root.begin());
  const SyntaxNode::Iterator end = root.end();
  while (!open.empty()) {
    if (open.back() == end) {
      open.pop_back();
      continue;
    }
    const SyntaxNode node = *open.back();
    ++open.back();
    next = call(node);
    if (next == Visit::stop) return;
    if (next == Visit::inside && !node.empty()) open.push_back(node.begin());
  }
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/visit.ipp>
#endif
