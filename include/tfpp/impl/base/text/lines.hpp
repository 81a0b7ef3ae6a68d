// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp::detail::text {

using Lines = std::vector<std::string_view>;

/// Splits `text` after each newline. The lines add up to the text, and none is empty.
inline Lines lines_of(std::string_view text) {
  Lines lines;
  for (; !text.empty(); text.remove_prefix(lines.back().size())) {
    const std::size_t end = text.find('\n');
    lines.push_back(end == std::string_view::npos ? text : text.substr(0, end + 1));
  }
  return lines;
}

constexpr std::string_view without_newline(std::string_view line) noexcept {
  return line.substr(0, line.size() - (line.ends_with('\n') ? 1 : 0));
}

}  // namespace tfpp::detail::text
