// SPDX-License-Identifier: BSL-1.0
#pragma once

// Recognizes the encodings in which Windows tools save text. It is for files that Terraform writes
// but never reads, such as plans and schemas; a configuration must be UTF-8.

#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail::text {

enum class Encoding : std::uint8_t { utf8, utf16_little, utf16_big };

/// Goes by the byte order mark, or else by the zero bytes of two leading ASCII characters.
constexpr Encoding encoding_of(std::string_view bytes) noexcept {
  if (bytes.starts_with("\xFF\xFE")) return Encoding::utf16_little;
  if (bytes.starts_with("\xFE\xFF")) return Encoding::utf16_big;
  if (bytes.size() < 4) return Encoding::utf8;
  const auto is_zero_at = [&](std::size_t at) {
    return bytes[at] == 0 && bytes[at + 2] == 0 && bytes[1 - at] != 0 && bytes[3 - at] != 0;
  };
  if (is_zero_at(1)) return Encoding::utf16_little;
  return is_zero_at(0) ? Encoding::utf16_big : Encoding::utf8;
}

/// Returns `bytes` as UTF-8 without a byte order mark. The result is a part of `bytes`, or of
/// `storage` if they are UTF-16. A broken UTF-16 character becomes the byte FF, which is not UTF-8,
/// so that the reader reports its position.
inline std::string_view as_utf8(std::string_view bytes, std::string& storage) {
  if (const Encoding encoding = encoding_of(bytes); encoding != Encoding::utf8) {
    const std::size_t high = encoding == Encoding::utf16_big ? 0 : 1;
    const auto unit = [&](std::size_t at) -> std::uint32_t {
      return static_cast<unsigned char>(bytes[at + high]) * 256U +
             static_cast<unsigned char>(bytes[at + 1 - high]);
    };
    storage.clear();
    for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
      std::uint32_t code = unit(at);
      if (code >> 10U == 0x36 && at + 3 < bytes.size() && unit(at + 2) >> 10U == 0x37) {
        at += 2;
        code = 0x10000 + ((code & 0x3FFU) << 10U | (unit(at) & 0x3FFU));
      }
      if (code >> 11U == 0x1B) {
        storage += '\xFF';
      } else {
        encode_utf8(code, [&](char byte) { storage += byte; });
      }
    }
    if (bytes.size() % 2 != 0) storage += '\xFF';
    bytes = storage;
  }
  while (const std::size_t mark = byte_order_mark_length(bytes)) bytes.remove_prefix(mark);
  return bytes;
}

}  // namespace tfpp::detail::text
