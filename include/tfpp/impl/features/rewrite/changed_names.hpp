// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Finds the names to replace in the source of an expression, so that the rest keeps its spelling.
namespace tfpp::detail {

/// A name in a source text, and its replacement.
struct ChangedName {
  TextSpan span{};
  std::string name{};
};

/// Returns the nodes of a tree in source order.
inline std::vector<SyntaxNode> nodes_of(const SyntaxTree& tree) {
  std::vector<SyntaxNode> nodes;
  visit(tree.root(), [&](const SyntaxNode& node) { nodes.push_back(node); });
  return nodes;
}

inline bool have_same_shape(const SyntaxNode& a, const SyntaxNode& b) noexcept {
  if (a.kind() != b.kind() || a.op() != b.op() || a.flags() != b.flags()) return false;
  SyntaxNode::Iterator x = a.begin();
  SyntaxNode::Iterator y = b.begin();
  for (; x != a.end() && y != b.end(); ++x) ++y;
  return x == a.end() && y == b.end();
}

/// Returns the replacements that turn the expression at `span` of `text` into the tape node
/// `value`, or nothing if they differ in more than the names after dots. Takes linear time.
inline std::optional<std::vector<ChangedName>> changed_names(std::string_view text, TextSpan span,
                                                             ValueRef value) {
  if (!value.is_expression()) return std::nullopt;
  // A heredoc ends only with its line.
  const ParsedSyntax before = parse_expression(joined({span.in(text), "\n"}));
  const ParsedSyntax after =
      value.is_template() ? parse_template(value.text()) : parse_expression(value.text());
  if (!before.ok() || !after.ok()) return std::nullopt;
  const std::vector<SyntaxNode> old = nodes_of(before.tree());
  const std::vector<SyntaxNode> now = nodes_of(after.tree());
  if (old.size() != now.size()) return std::nullopt;
  std::vector<ChangedName> names;
  for (std::size_t i = 0; i < old.size(); ++i) {
    if (!have_same_shape(old[i], now[i])) return std::nullopt;
    if (old[i].text() == now[i].text()) continue;
    if (old[i].kind() != SyntaxKind::attribute) return std::nullopt;
    const std::size_t end = span.begin + old[i].end_offset();
    const TextSpan name{end - old[i].text().size(), end};
    if (name.in(text) != old[i].text()) return std::nullopt;
    names.push_back({name, std::string(now[i].text())});
  }
  return names;
}

}  // namespace tfpp::detail
