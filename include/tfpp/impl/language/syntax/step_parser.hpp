// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/parser_parts.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// The part of the parser that reads the steps of one traversal: attributes, indexes and splats.
class StepParser {
 public:
  constexpr StepParser(TokenStream& tokens, SyntaxBuilder builder,
                       ExpressionReader& reader) noexcept
      : tokens_(tokens), builder_(builder), reader_(reader) {}

  /// Reads the steps after `operand` and returns a node for the whole traversal.
  /// @param is_name whether the operand starts with an identifier
  constexpr SyntaxIndex read(SyntaxIndex operand, bool is_name) {
    SyntaxIndex node = operand;
    // `a.b` is a single reference, whereas `(a).b` applies a step to the reference `a`.
    if (!is_name || builder_[operand].kind != SyntaxKind::reference) {
      node = builder_.add(SyntaxKind::postfix, builder_[operand].begin, 0);
      children_.add(builder_, operand);
    }
    while (!tokens_.is_recovering()) {
      if (tokens_.type() == TokenType::dot) {
        dot_step();
      } else if (tokens_.type() == TokenType::open_bracket) {
        bracket_step();
      } else {
        break;
      }
    }
    builder_[node].first_child = children_.first();
    builder_[node].end = static_cast<std::uint32_t>(tokens_.last_end());
    if (has_dotted_) normalize_splats(node);
    return node;
  }

 private:
  constexpr void dot_step() {
    const std::size_t begin = tokens_.read().begin;
    if (tokens_.type() == TokenType::identifier) return attribute(begin);
    if (tokens_.type() == TokenType::number) return legacy_index(begin, tokens_.peek());
    if (tokens_.type() == TokenType::star) {
      const Token star = tokens_.read();
      add_dotted(builder_.add(SyntaxKind::splat, begin, star.end));
      return attribute_splat(star);
    }
    tokens_.fail(tokens_.peek(), "Invalid attribute name",
                 "expected an attribute name after the dot");
  }

  constexpr void attribute(std::size_t begin) {
    const Token name = tokens_.read();
    children_.add(builder_,
                  builder_.add(SyntaxKind::attribute, begin, name.end, name.begin, name.end));
  }

  constexpr void add_dotted(SyntaxIndex step) {
    builder_[step].flags = dotted;
    children_.add(builder_, step);
    has_dotted_ = true;
  }

  /// Reads the steps of a `.*` splat, which must not include another `.*`. Terraform reports
  /// invalid steps at the position of the star.
  constexpr void attribute_splat(Token star) {
    while (!tokens_.is_recovering() && tokens_.type() == TokenType::dot) {
      const std::size_t begin = tokens_.read().begin;
      if (tokens_.type() == TokenType::star) {
        tokens_.fail(tokens_.peek(), "Nested splat expression not allowed",
                     "a .* splat cannot contain another .* splat; write [*] instead");
        return;
      }
      if (tokens_.type() == TokenType::number) {
        legacy_index(begin, star);
        continue;
      }
      if (tokens_.type() != TokenType::identifier) {
        tokens_.fail(star, "Invalid attribute name", "expected an attribute name after the dot");
        return;
      }
      attribute(begin);
    }
  }

  /// Reads a legacy index such as `.0`.
  constexpr void legacy_index(std::size_t begin, Token error_token) {
    const Token token = tokens_.read();
    if (tokens_.text(token).contains('.')) {
      tokens_.note(error_token, "Invalid legacy index syntax",
                   "consecutive indexes cannot be written with dots; use brackets, as in [0][1]");
    }
    const SyntaxIndex step = builder_.add(SyntaxKind::index, begin, token.end);
    const SyntaxIndex key = number_node(tokens_, builder_, token);
    builder_[step].first_child = key;
    add_dotted(step);
  }

  /// Reads `[key]` or `[*]`.
  constexpr void bracket_step() {
    const std::size_t begin = tokens_.read().begin;
    SyntaxIndex step = no_node;
    if (tokens_.type() == TokenType::star) {
      tokens_.read();
      step = builder_.add(SyntaxKind::splat, begin, 0);
      tokens_.close(TokenType::close_bracket, "Missing close bracket on splat index",
                    "expected a closing bracket after [*");
    } else {
      const TokenStream::LineBreaks ignored(tokens_, false);
      const SyntaxIndex key = reader_.expression();
      step = builder_.add(SyntaxKind::index, begin, 0);
      builder_[step].first_child = key;
      tokens_.close(TokenType::close_bracket, "Missing close bracket on index",
                    "expected a closing bracket after the index");
    }
    builder_[step].end = static_cast<std::uint32_t>(tokens_.last_end());
    children_.add(builder_, step);
  }

  /// Rewrites `.*` as `[*]` and `.0` as `[0]` where that preserves the meaning. A `.*` must stay if
  /// a bracket follows, because `[*]` would apply that bracket to each element.
  constexpr void normalize_splats(SyntaxIndex node) noexcept {
    SyntaxIndex last_bracket = no_node;
    bool has_dotted = false;
    for (SyntaxIndex i = builder_[node].first_child; i != no_node; i = builder_[i].next) {
      const SyntaxNodeData& step = builder_[i];
      if ((step.flags & dotted) != 0) {
        has_dotted = true;
      } else if (step.kind == SyntaxKind::index || step.kind == SyntaxKind::splat) {
        last_bracket = i;
      }
    }
    if (!has_dotted) return;
    bool in_splat = false;
    bool past_brackets = last_bracket == no_node;
    for (SyntaxIndex i = builder_[node].first_child; i != no_node; i = builder_[i].next) {
      SyntaxNodeData& step = builder_[i];
      if ((step.flags & dotted) == 0) {
        if (step.kind == SyntaxKind::index || step.kind == SyntaxKind::splat) in_splat = false;
      } else if (step.kind == SyntaxKind::splat) {
        in_splat = !past_brackets;
        if (past_brackets) step.flags = was_dotted;
      } else if (!in_splat) {
        step.flags = 0;
      }
      if (i == last_bracket) past_brackets = true;
    }
  }

  TokenStream& tokens_;
  SyntaxBuilder builder_;
  ExpressionReader& reader_;
  ChildList children_{};
  bool has_dotted_ = false;
};

}  // namespace tfpp::detail
