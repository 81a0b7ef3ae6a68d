// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/positions.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// One parsed expression of a template, which can say where its nodes are.
class ExpressionSource {
 public:
  /// @param stored must outlive this object
  ExpressionSource(ValueRef stored, TextRole role)
      : stored_(stored), role_(role), parsed_(parse_as(role, stored.text())) {}

  [[nodiscard]] ValueRef stored() const noexcept { return stored_; }
  [[nodiscard]] std::string_view text() const noexcept { return stored_.text(); }
  [[nodiscard]] bool is_template() const noexcept { return role_ == TextRole::template_text; }
  [[nodiscard]] const ParsedSyntax& parsed() const noexcept { return parsed_; }

  /// Identifies a loop among those of all expressions.
  [[nodiscard]] const void* id_of(const SyntaxNode& loop) const {
    return text().data() + loop.begin_offset();
  }

  /// Returns the text of a node, with the parentheses of its first operand but without its own.
  [[nodiscard]] TextSpan inner(const SyntaxNode& node) const {
    TextSpan span{node.begin_offset(), node.end_offset()};
    const SyntaxKind kind = node.kind();
    if (kind == SyntaxKind::binary || kind == SyntaxKind::conditional ||
        kind == SyntaxKind::postfix)
      span.begin = outer(*node.begin(), node).begin;
    return span;
  }

  /// Returns the text of an operand of `parent`, with the `( )` and `"${ }"` around it.
  [[nodiscard]] TextSpan outer(const SyntaxNode& operand, const SyntaxNode& parent) const {
    TextSpan span = inner(operand);
    if (!Access::has(operand, enclosed)) return span;
    std::size_t first = token_at(span.begin);
    std::size_t end = token_at(span.end);
    for (std::size_t count = 0; (count = enclosing_tokens(first, end)) != 0;) {
      const bool closes_call =
          parent.kind() == SyntaxKind::call && tokens_[end].end == parent.end_offset();
      if (closes_call) break;
      first -= count;
      end += count;
      span = {tokens_[first].begin, tokens_[end - 1].end};
    }
    return span;
  }

  /// Returns the `if` clause of a loop, with the space before it.
  [[nodiscard]] TextSpan clause_of(const SyntaxNode& condition, const SyntaxNode& loop) const {
    const TextSpan span = outer(condition, loop);
    const std::size_t keyword = token_at(span.begin) - 1;
    return {tokens_[keyword - 1].end, span.end};
  }

 private:
  /// Returns how many tokens on each side of the tokens [first, end) form a pair around them.
  [[nodiscard]] std::size_t enclosing_tokens(std::size_t first, std::size_t end) const {
    const auto is_pair = [&](std::size_t distance, TokenType open, TokenType close) {
      return first > distance && end + distance < tokens_.size() &&
             tokens_[first - 1 - distance].type == open && tokens_[end + distance].type == close;
    };
    if (is_pair(0, TokenType::open_parenthesis, TokenType::close_parenthesis)) return 1;
    if (is_pair(0, TokenType::interpolation, TokenType::sequence_end) &&
        is_pair(1, TokenType::open_quote, TokenType::close_quote))
      return 2;
    return 0;
  }

  /// Returns the index of the first token that does not start before `offset`.
  [[nodiscard]] std::size_t token_at(std::size_t offset) const {
    if (tokens_.empty()) read_tokens();
    const Token* const found = std::ranges::partition_point(
        tokens_, [&](const Token& token) { return token.begin < offset; });
    return static_cast<std::size_t>(found - tokens_.begin());
  }

  void read_tokens() const {
    Lexer lexer(text(), is_template() ? Lexer::Start::template_text : Lexer::Start::expression);
    for (Token token = lexer.next(); token.type != TokenType::end; token = lexer.next()) {
      if (token.type != TokenType::line_break && token.type != TokenType::line_comment)
        tokens_.push_back(token);
    }
  }

  ValueRef stored_;
  TextRole role_;
  ParsedSyntax parsed_;
  /// Few expressions need these, so they are read on demand.
  mutable PlainArray<Token> tokens_{};
};

inline std::vector<SyntaxNode> children_of(const SyntaxNode& node) {
  std::vector<SyntaxNode> children;
  for (const SyntaxNode child : node) children.push_back(child);
  return children;
}

/// Returns the expressions directly in a node. Of steps, those are the keys between brackets.
inline std::vector<SyntaxNode> operands_of(const SyntaxNode& node) {
  std::vector<SyntaxNode> operands;
  for (const SyntaxNode child : node) {
    const SyntaxKind kind = child.kind();
    if (kind == SyntaxKind::index) {
      operands.push_back(*child.begin());
    } else if (kind != SyntaxKind::attribute && kind != SyntaxKind::splat &&
               kind != SyntaxKind::name) {
      operands.push_back(child);
    }
  }
  return operands;
}

}  // namespace tfpp::detail
