// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>

namespace tfpp::detail {

constexpr char in_lowercase(char c) noexcept {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

inline std::string in_lowercase(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = in_lowercase(c);
  return out;
}

/// @param suffix in lower case
constexpr bool ends_in_any_case(std::string_view text, std::string_view suffix) noexcept {
  if (text.size() < suffix.size()) return false;
  const char* rest = text.data() + (text.size() - suffix.size());
  for (const char c : suffix)
    if (in_lowercase(*rest++) != c) return false;
  return true;
}

}  // namespace tfpp::detail
