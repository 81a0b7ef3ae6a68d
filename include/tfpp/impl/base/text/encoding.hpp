// SPDX-License-Identifier: BSL-1.0
#pragma once

// Decodes the encodings in which Windows tools save text. It is for files that Terraform writes
// but never reads, such as plans and schemas; a configuration must be UTF-8.

#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail::text {

constexpr bool has_utf16_mark(std::string_view bytes) noexcept {
  return bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF");
}

/// Converts UTF-16 to UTF-8. A broken character becomes the byte FF, which is not UTF-8, so that
/// the reader reports its position.
inline std::string from_utf16(std::string_view bytes, bool is_little_endian) {
  const std::size_t high = is_little_endian ? 1 : 0;
  const auto unit = [&](std::size_t at) -> std::uint32_t {
    return static_cast<unsigned char>(bytes[at + high]) * 256U +
           static_cast<unsigned char>(bytes[at + 1 - high]);
  };
  std::string out;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    std::uint32_t code = unit(at);
    if (code >> 10U == 0x36 && at + 3 < bytes.size() && unit(at + 2) >> 10U == 0x37) {
      at += 2;
      code = 0x10000 + ((code & 0x3FFU) << 10U | (unit(at) & 0x3FFU));
    }
    if (code >> 11U == 0x1B) {
      out += '\xFF';
    } else {
      encode_utf8(code, [&](char byte) { out += byte; });
    }
  }
  if (bytes.size() % 2 != 0) out += '\xFF';
  return out;
}

/// Returns `bytes` as UTF-8 without a byte order mark. The result is a part of `bytes`, or of
/// `storage` if they start with the mark of UTF-16.
inline std::string_view as_utf8(std::string_view bytes, std::string& storage) {
  if (has_utf16_mark(bytes)) bytes = storage = from_utf16(bytes, bytes.front() == '\xFF');
  while (const std::size_t mark = byte_order_mark_length(bytes)) bytes.remove_prefix(mark);
  return bytes;
}

}  // namespace tfpp::detail::text
