// SPDX-License-Identifier: BSL-1.0
#pragma once

// UTF-8 encoding. Decoding is in base/utf8.hpp.

#include <cstdint>

namespace tfpp::detail::text {

/// Calls `put_char(char)` with each byte of the UTF-8 encoding of `code`, which must be at most
/// U+10FFFF and not a surrogate.
template <class Put>
constexpr void encode_utf8(std::uint32_t code, const Put& put_char) {
  const auto put = [&](std::uint32_t byte) { put_char(static_cast<char>(byte)); };
  if (code < 0x80) return put(code);
  if (code < 0x800) {
    put(0xC0U | code >> 6U);
  } else {
    if (code < 0x10000) {
      put(0xE0U | code >> 12U);
    } else {
      put(0xF0U | code >> 18U);
      put(0x80U | (code >> 12U & 0x3FU));
    }
    put(0x80U | (code >> 6U & 0x3FU));
  }
  put(0x80U | (code & 0x3FU));
}

}  // namespace tfpp::detail::text
