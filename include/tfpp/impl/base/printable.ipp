// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>

namespace tfpp::detail {
namespace text {

TFPP_INLINE std::string printable(std::string_view text) {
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

}  // namespace text

/// Returns whether `code` is white space, other than a control character.
constexpr bool is_unicode_space(std::uint32_t code) noexcept {
  return code == ' ' || code == 0xA0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200A) ||
         code == 0x202F || code == 0x205F || code == 0x3000;
}

TFPP_INLINE std::string printable_line(std::string_view line) {
  std::string out = text::printable(line);
  std::size_t at = 0;
  while (at < out.size()) {
    const text::CodePoint code = text::decode_utf8(out, at);
    if (!is_unicode_space(code.value)) break;
    at += code.length;
  }
  if (out.compare(at, 2, "::") != 0) return out;
  return out.substr(0, at).append("\\u003a").append(out, at + 1);
}

/// Applies `escape` to the parts of `lines` between line breaks and tabs.
inline std::string with_layout_kept(std::string_view lines,
                                    std::string (&escape)(std::string_view)) {
  std::string out;
  for (std::size_t end = 0; (end = lines.find_first_of("\n\t")) != std::string_view::npos;) {
    (out += escape(lines.substr(0, end))) += lines[end];
    lines.remove_prefix(end + 1);
  }
  return out += escape(lines);
}

TFPP_INLINE std::string printable_output(std::string_view lines) {
  return with_layout_kept(lines, text::printable);
}

TFPP_INLINE std::string printable_error(std::string_view message) {
  return with_layout_kept(message, printable_line);
}

}  // namespace tfpp::detail
