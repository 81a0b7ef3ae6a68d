// SPDX-License-Identifier: BSL-1.0
#pragma once

// Embeds the text of one expression in another, adding quotes and parentheses as needed.

#include <tfpp/api/language/syntax/precedence.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Appends template source as a native quoted template. Literal parts get backslash escapes;
/// interpolations and directives are copied unchanged.
/// @throws Error if an interpolation or directive is not closed.
template <class Text>
void append_quoted_template(Text& out, std::string_view text) {
  Lexer lexer(text, Lexer::Start::template_text);
  out += '"';
  std::size_t open = 0;
  std::size_t sequence = 0;
  for (Token token = lexer.next(); token.type != TokenType::end; token = lexer.next()) {
    if (token.type == TokenType::interpolation || token.type == TokenType::directive) {
      if (open++ == 0) sequence = token.begin;
    } else if (token.type == TokenType::sequence_end) {
      if (--open == 0) out += text.substr(sequence, token.end - sequence);
    } else if (open == 0) {
      text::append_backslash_escaped(out, lexer.text(token));
    }
  }
  if (open != 0) {
    fail({"template `", text, "`: the interpolation at byte ", std::to_string(sequence),
          " is not closed; add }"});
  }
  out += '"';
}

/// Returns whether the canonical form of a template might differ from its quoted source. That
/// happens for a lone interpolation, an interpolated string literal, or U+FEFF.
constexpr bool may_need_reprinting(std::string_view text) noexcept {
  return (text.starts_with("${") && text.ends_with('}')) ||
         text.find("${\"") != std::string_view::npos ||
         text.find(text::byte_order_mark) != std::string_view::npos;
}

enum class TemplatePlace : std::uint8_t { operand, before_steps, key };

/// Appends a template in the canonical form of `SyntaxPrinter` and returns its precedence. Parses
/// the template only if quoting it might not be enough.
template <class Text>
Precedence append_template(Text& out, std::string_view text, Precedence minimum,
                           TemplatePlace place) {
  if (!may_need_reprinting(text)) {
    append_quoted_template(out, text);
    return Precedence::primary;
  }
  SyntaxTree tree;
  Parser parser(tree);
  parser.read_template(text);
  if (!parser.problems().empty()) {
    append_quoted_template(out, text);
    return Precedence::primary;
  }
  const SyntaxKind kind = tree.root().kind();
  const bool is_text = kind == SyntaxKind::text || kind == SyntaxKind::template_text;
  const bool is_number = kind == SyntaxKind::number;
  const bool is_reference = kind == SyntaxKind::reference || kind == SyntaxKind::postfix;
  const Precedence own = precedence_of(tree.root());
  const bool in_parentheses =
      own < minimum || (place == TemplatePlace::before_steps && (is_number || is_reference)) ||
      (place == TemplatePlace::key && !is_text && !is_number);
  if (in_parentheses) out += '(';
  SyntaxPrinter<Text> printer(out, tree);
  printer.print();
  if (in_parentheses) out += ')';
  return in_parentheses ? Precedence::primary : operand_precedence(tree.root());
}

/// Appends an expression, in parentheses if its precedence is below `minimum`. Pass `primary` if
/// traversal steps may follow. Returns the precedence of the appended text.
template <class Text>
Precedence append_native(Text& out, std::string_view text, Precedence precedence, bool is_template,
                         Precedence minimum) {
  if (is_template) {
    return append_template(
        out, text, minimum,
        minimum == Precedence::primary ? TemplatePlace::before_steps : TemplatePlace::operand);
  }
  if (precedence < minimum) {
    out += '(';
    out += text;
    out += ')';
    return Precedence::primary;
  }
  out += text;
  return precedence;
}

}  // namespace tfpp::detail
