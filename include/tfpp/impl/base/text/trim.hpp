// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

namespace tfpp::detail {

/// Returns `text` without the spaces, tabs and line breaks at its ends.
constexpr std::string_view trimmed(std::string_view text) noexcept {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; };
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

}  // namespace tfpp::detail
