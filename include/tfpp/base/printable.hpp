// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail::text {

/// Returns whether a terminal or a log viewer acts on `code` instead of showing it: the C0 and C1
/// controls, the line and paragraph separators, and the controls that reorder text.
constexpr bool is_control(std::uint32_t code) noexcept {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x2069);
}

/// Returns `text` as one line that is safe to print. Control characters become `\n`, `\r`, `\t` or
/// `\u001b`, and bytes that are not UTF-8 become `\xff`. Applying it again changes nothing.
inline std::string printable(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  const auto escape = [&](std::string_view prefix, std::uint32_t value, unsigned digits) {
    out += prefix;
    while (digits-- != 0) out += "0123456789abcdef"[value >> (4 * digits) & 15U];
  };
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint code = decode_utf8(text, at);
    if (code.length == 0) {
      escape("\\x", static_cast<unsigned char>(text[at++]), 2);
      continue;
    }
    if (!is_control(code.value)) {
      out += text.substr(at, code.length);
    } else if (const std::size_t named = std::string_view("\n\r\t").find(text[at]); named < 3) {
      (out += '\\') += "nrt"[named];
    } else {
      escape("\\u", code.value, 4);
    }
    at += code.length;
  }
  return out;
}

}  // namespace detail::text
}  // namespace v1
}  // namespace tfpp
