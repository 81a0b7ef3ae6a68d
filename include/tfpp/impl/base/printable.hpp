// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp {
namespace detail::text {

/// Returns whether a terminal or a log viewer acts on `code` instead of showing it: the C0 and C1
/// controls, the line and paragraph separators, and the controls that reorder text.
constexpr bool is_control(std::uint32_t code) noexcept {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x2069);
}

/// Returns `text` as one line that is safe to print. Control characters become `\n`, `\r`, `\t` or
/// `\u001b`, and bytes that are not UTF-8 become `\xff`. Applying it again changes nothing.
std::string printable(std::string_view text);

}  // namespace detail::text

namespace detail {

/// Like `text::printable`, for a whole line. It also escapes the first colon of a leading `::`,
/// because GitHub Actions runs such a line as a command, even if it is indented.
std::string printable_line(std::string_view line);

/// Like `text::printable`, but keeps line breaks and tabs.
std::string printable_output(std::string_view lines);

/// Like `printable_line`, for a message whose line breaks and tabs are its layout.
std::string printable_error(std::string_view message);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/printable.ipp>
#endif
