// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/bracket_reader.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The part of the parser that reads traversal steps: attributes, indexes and splats.
class StepReader : public BracketReader {
 protected:
  using BracketReader::BracketReader;

  /// Reads the steps after `operand` and returns a node for the whole traversal.
  /// @param is_name whether the operand starts with an identifier
  constexpr SyntaxIndex with_steps(SyntaxIndex operand, bool is_name) {
    SyntaxIndex node = operand;
    Steps steps;
    // `a.b` is a single reference, whereas `(a).b` applies a step to the reference `a`.
    if (!is_name || builder_[operand].kind != SyntaxKind::reference) {
      node = builder_.add(SyntaxKind::postfix, builder_[operand].begin, 0);
      steps.children.add(builder_, operand);
    }
    while (!recovering_) {
      if (type() == TokenType::dot) {
        dot_step(steps);
      } else if (type() == TokenType::open_bracket) {
        bracket_step(steps);
      } else {
        break;
      }
    }
    builder_[node].first_child = steps.children.first();
    builder_[node].end = static_cast<std::uint32_t>(last_end_);
    if (steps.has_dotted) normalize_splats(node);
    return node;
  }

 private:
  struct Steps {
    ChildList children{};
    bool has_dotted = false;
  };

  constexpr void dot_step(Steps& steps) {
    const std::size_t begin = read().begin;
    if (type() == TokenType::identifier) return attribute(steps, begin);
    if (type() == TokenType::number) return legacy_index(steps, begin, peek());
    if (type() == TokenType::star) {
      const Token star = read();
      add_dotted(steps, builder_.add(SyntaxKind::splat, begin, star.end));
      return attribute_splat(steps, star);
    }
    fail(peek(), "Invalid attribute name", "expected an attribute name after the dot");
  }

  constexpr void attribute(Steps& steps, std::size_t begin) {
    const Token name = read();
    steps.children.add(builder_,
                       builder_.add(SyntaxKind::attribute, begin, name.end, name.begin, name.end));
  }

  constexpr void add_dotted(Steps& steps, SyntaxIndex step) {
    builder_[step].flags = dotted;
    steps.children.add(builder_, step);
    steps.has_dotted = true;
  }

  /// Reads the steps of a `.*` splat, which must not include another `.*`. Terraform reports
  /// invalid steps at the position of the star.
  constexpr void attribute_splat(Steps& steps, Token star) {
    while (!recovering_ && type() == TokenType::dot) {
      const std::size_t begin = read().begin;
      if (type() == TokenType::star) {
        fail(peek(), "Nested splat expression not allowed",
             "a .* splat cannot contain another .* splat; write [*] instead");
        return;
      }
      if (type() == TokenType::number) {
        legacy_index(steps, begin, star);
        continue;
      }
      if (type() != TokenType::identifier) {
        fail(star, "Invalid attribute name", "expected an attribute name after the dot");
        return;
      }
      attribute(steps, begin);
    }
  }

  /// Reads a legacy index such as `.0`.
  constexpr void legacy_index(Steps& steps, std::size_t begin, Token error_token) {
    const Token token = read();
    if (lexer_.text(token).find('.') != std::string_view::npos) {
      note(error_token, "Invalid legacy index syntax",
           "consecutive indexes cannot be written with dots; use brackets, as in [0][1]");
    }
    const SyntaxIndex step = builder_.add(SyntaxKind::index, begin, token.end);
    const SyntaxIndex key = number(token);
    builder_[step].first_child = key;
    add_dotted(steps, step);
  }

  /// Reads `[key]` or `[*]`.
  constexpr void bracket_step(Steps& steps) {
    const std::size_t begin = read().begin;
    SyntaxIndex step = no_node;
    if (type() == TokenType::star) {
      read();
      step = builder_.add(SyntaxKind::splat, begin, 0);
      close(TokenType::close_bracket, "Missing close bracket on splat index",
            "expected a closing bracket after [*");
    } else {
      const LineBreaks ignored(*this, false);
      const SyntaxIndex key = expression();
      step = builder_.add(SyntaxKind::index, begin, 0);
      builder_[step].first_child = key;
      close(TokenType::close_bracket, "Missing close bracket on index",
            "expected a closing bracket after the index");
    }
    builder_[step].end = static_cast<std::uint32_t>(last_end_);
    steps.children.add(builder_, step);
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
        if (past_brackets) step.flags = 0;
      } else if (!in_splat) {
        step.flags = 0;
      }
      if (i == last_bracket) past_brackets = true;
    }
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
