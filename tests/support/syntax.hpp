// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

/// Helpers that format syntax trees for parser tests.
namespace tfpp_test {

/// Formats the complete structure of a tree: `binary +(number 1, reference a(attribute b))`.
inline std::string structure(const tfpp::SyntaxNode& node) {
  constexpr std::string_view names[] = {
      "null",   "boolean",   "number",     "text",   "reference",   "postfix", "attribute",
      "index",  "splat",     "unary",      "binary", "conditional", "call",    "tuple",
      "object", "for_tuple", "for_object", "name",   "template",    "if",      "for"};
  std::string out(names[static_cast<std::size_t>(node.kind())]);
  if (node.op() != tfpp::SyntaxOperator::none) (out += ' ') += spelling(node.op());
  if (!node.text().empty() && node.kind() != tfpp::SyntaxKind::null) (out += ' ') += node.text();
  if (node.expands() || node.groups()) out += " ...";
  if (node.has_condition()) out += " if";
  if (node.is_attribute_only()) out += " attribute-only";
  if (node.empty()) return out;
  std::string_view separator = "(";
  for (const tfpp::SyntaxNode child : node) {
    (out += separator) += structure(child);
    separator = ", ";
  }
  return out += ')';
}

inline std::string structure(const tfpp::ParsedSyntax& parsed) {
  if (!parsed.ok()) return "rejected";
  return structure(parsed.tree().root());
}

/// Formats syntax errors as `1:5 Summary`, one per line.
inline std::string problems(const tfpp::ParsedSyntax& parsed) {
  std::string out;
  for (const tfpp::SyntaxProblem& problem : parsed.problems()) {
    if (!out.empty()) out += '\n';
    out += std::to_string(problem.line) + ':' + std::to_string(problem.column) + ' ';
    out += problem.summary;
  }
  return out;
}

/// Returns the canonical form of an expression, or its errors.
inline std::string canonical(std::string_view native) {
  const tfpp::ParsedSyntax parsed = tfpp::parse_expression(native);
  if (!parsed.ok()) return problems(parsed);
  return std::string(tfpp::detail::to_expr(parsed.tree(), false).view().text);
}

/// Returns the canonical form of a template, or its errors.
inline std::string canonical_template(std::string_view text) {
  const tfpp::ParsedSyntax parsed = tfpp::parse_template(text);
  if (!parsed.ok()) return problems(parsed);
  return std::string(tfpp::detail::to_expr(parsed.tree(), true).view().text);
}

}  // namespace tfpp_test
