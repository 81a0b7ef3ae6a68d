// SPDX-License-Identifier: BSL-1.0
#pragma once

// What the parts of the parser share: the way back to whole expressions, and the constructs that
// occur in several parts.

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/language/syntax/token_stream.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

inline constexpr std::string_view ambiguous_key_summary = "Ambiguous attribute key";
inline constexpr std::string_view ambiguous_key_detail =
    "put this key in parentheses if it is a reference, or in quotes if it is a literal name";

/// The owner of an `ExpressionParser`. The parts of the parser call it for every nested expression.
class ExpressionReader {
 public:
  ExpressionReader(const ExpressionReader&) = delete;
  ExpressionReader& operator=(const ExpressionReader&) = delete;

  /// Reads any expression, by calling `ExpressionParser::read`.
  constexpr virtual SyntaxIndex expression() = 0;
  /// Handles an object key such as `a.b`, which Terraform rejects when it evaluates the object.
  constexpr virtual void ambiguous_key(Token key) = 0;

 protected:
  constexpr ExpressionReader() = default;
  constexpr ~ExpressionReader() = default;
};

/// Adds a node that stands for a construct with a syntax error.
constexpr SyntaxIndex placeholder(SyntaxBuilder& builder, Token range) {
  return builder.add(SyntaxKind::null, range.begin, range.end);
}

/// Adds the node for a number token, and reports it if it is malformed.
constexpr SyntaxIndex number_node(TokenStream& tokens, SyntaxBuilder& builder, Token token) {
  const std::string_view digits = tokens.text(token);
  std::size_t at = 0;
  const auto skip_digits = [&] {
    while (at < digits.size() && digits[at] >= '0' && digits[at] <= '9') ++at;
  };
  skip_digits();
  if (at < digits.size() && digits[at] == '.') {
    ++at;
    skip_digits();
  }
  if (at < digits.size() && (digits[at] == 'e' || digits[at] == 'E')) {
    ++at;
    if (digits[at] == '+' || digits[at] == '-') ++at;
    skip_digits();
  }
  if (at != digits.size())
    tokens.note(token, "Invalid number literal",
                "a number can have at most one decimal point and one exponent");
  return builder.add_named(SyntaxKind::number, token.begin, token.end);
}

/// Reads `value in` or `key, value in`.
constexpr void read_loop_names(TokenStream& tokens, SyntaxBuilder& builder, ChildList& parts,
                               std::string_view summary) {
  for (bool more = true; more;) {
    if (tokens.type() != TokenType::identifier) {
      tokens.fail(tokens.peek(), summary, "expected the name of a loop variable");
      return;
    }
    const Token name = tokens.read();
    parts.add(builder, builder.add_named(SyntaxKind::name, name.begin, name.end));
    more = tokens.type() == TokenType::comma && builder[parts.first()].next == no_node;
    if (more) tokens.read();
  }
  if (!tokens.at_word("in")) {
    tokens.fail(tokens.peek(), summary, "expected `in` after the loop variables");
    return;
  }
  tokens.read();
}

}  // namespace tfpp::detail
