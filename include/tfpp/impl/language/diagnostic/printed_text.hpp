// SPDX-License-Identifier: BSL-1.0
#pragma once

// Prepares text that may quote the input for a terminal or a CI log.

#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns each line of `lines` as a `printable_line`, after `indentation` and with a newline. A
/// tab that indents a line becomes two spaces.
inline std::string printable_lines(std::string_view lines, std::string_view indentation = {}) {
  std::string out;
  while (!lines.empty()) {
    const std::size_t end = (std::min)(lines.find('\n'), lines.size());
    const std::size_t start = (std::min)(lines.find_first_not_of(" \t"), end);
    out += indentation;
    for (const char space : lines.substr(0, start)) out += space == '\t' ? "  " : " ";
    (out += printable_line(lines.substr(start, end - start))) += '\n';
    lines.remove_prefix((std::min)(end + 1, lines.size()));
  }
  return out;
}

/// Escapes the control characters that JSON allows in a string. The value stays the same.
inline std::string printable_json(std::string_view json) {
  std::string out;
  out.reserve(json.size());
  for (std::size_t at = 0; at < json.size();) {
    const text::CodePoint code = text::decode_utf8(json, at);
    const std::string_view character = json.substr(at, std::max<std::size_t>(code.length, 1));
    if (code.length == 0) {
      out += "\\ufffd";
    } else if (code.value >= ' ' && text::is_control(code.value)) {
      out += text::printable(character);
    } else {
      out += character;
    }
    at += character.size();
  }
  return out;
}

}  // namespace tfpp::detail
