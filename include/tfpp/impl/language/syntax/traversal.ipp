// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>
#include <tfpp/impl/language/syntax/traversal.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the length of the quoted string at the start of `text`, or 0 if the string is
/// unterminated or contains an interpolation or directive.
inline std::size_t quoted_literal_length(std::string_view text) {
  Lexer lexer(text, Lexer::Start::expression);
  Token token = lexer.next();
  do {
    token = lexer.next();
  } while (token.type == TokenType::literal);
  return token.type == TokenType::close_quote ? token.end : 0;
}

TFPP_INLINE TraversalShape traversal_shape(std::string_view text) {
  TraversalShape shape;
  std::size_t at = text::identifier_length(text);
  if (at == 0) return {};
  shape.root = text.substr(0, at);
  shape.names = 1;
  while (at < text.size()) {
    if (text[at] == '.') {
      const std::size_t length = text::identifier_length(text.substr(at + 1));
      if (length == 0) return {};
      at += 1 + length;
      ++shape.names;
      continue;
    }
    if (text[at] != '[' || ++at == text.size()) return {};
    if (text[at] == '"') {
      const std::size_t length = quoted_literal_length(text.substr(at));
      if (length == 0) return {};
      at += length;
    } else {
      const std::size_t start = at;
      while (at < text.size() && text[at] >= '0' && text[at] <= '9') ++at;
      if (at == start) return {};
    }
    if (at == text.size() || text[at] != ']') return {};
    ++at;
    ++shape.indexes;
  }
  shape.is_traversal = true;
  return shape;
}

TFPP_INLINE bool is_whole_object(std::string_view text) {
  // Only the roots that start with these letters need a third name.
  if (text::count_dotted_names(text) == 2 && text[0] != 'd' && text[0] != 'e' && text[0] != 'r')
    return true;
  const TraversalShape shape = traversal_shape(text);
  const bool long_root =
      shape.root == "data" || shape.root == "ephemeral" || shape.root == "resource";
  return shape.is_traversal && shape.indexes == 0 && shape.names == (long_root ? 3U : 2U);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
