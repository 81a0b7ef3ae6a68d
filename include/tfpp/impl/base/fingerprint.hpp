// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the 64-bit FNV-1a hash of `text` as 16 hexadecimal digits. It is stored in files, so it
/// must never change. It detects edits, not forgeries.
inline std::string fingerprint(std::string_view text) {
  std::uint64_t hash = 0xCBF29CE484222325U;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3U;
  std::string digits;
  for (unsigned shift = 64; shift != 0; shift -= 4)
    digits += "0123456789abcdef"[hash >> (shift - 4) & 15U];
  return digits;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
