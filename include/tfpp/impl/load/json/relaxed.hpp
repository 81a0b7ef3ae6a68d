// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/json_string.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Turns comments and trailing commas into spaces, so that all offsets and lines stay the same.
/// Returns the offset of a comment that is never closed, or `npos`. Linear.
inline std::size_t blank_comments_and_trailing_commas(std::string& json) {
  constexpr std::size_t none = std::string_view::npos;
  const std::string_view text = json;
  std::size_t comma = none;
  bool follows_value = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == ' ' || c == '\t' || c == '\r' || c == '\n') continue;
    const bool is_block = text.substr(at, 2) == "/*";
    if (is_block || c == '#' || text.substr(at, 2) == "//") {
      const std::size_t end = is_block ? text.find("*/", at + 2) : text.find_first_of("\r\n", at);
      if (is_block && end == none) return at;
      const std::size_t last = is_block ? end + 1 : (std::min)(end, text.size()) - 1;
      for (std::size_t i = at; i <= last; ++i) json[i] = text[i] == '\n' ? '\n' : ' ';
      at = last;
      continue;
    }
    if (comma != none && (c == ']' || c == '}')) json[comma] = ' ';
    comma = c == ',' && follows_value ? at : none;
    follows_value = c != ',' && c != ':' && c != '[' && c != '{';
    if (c == '"') at = closing_quote(text, at);
  }
  return none;
}

}  // namespace tfpp::detail
