// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The 64-bit FNV-1a hash of text that comes in pieces. It is stored in files, so it must never
/// change. It detects edits, not forgeries.
class Fingerprint {
 public:
  Fingerprint& add(std::string_view text) noexcept {
    for (const char c : text) hash_ = (hash_ ^ static_cast<unsigned char>(c)) * 0x100000001B3U;
    return *this;
  }

  /// Returns 16 hexadecimal digits.
  [[nodiscard]] std::string text() const {
    std::string digits;
    for (unsigned shift = 64; shift != 0; shift -= 4)
      digits += "0123456789abcdef"[hash_ >> (shift - 4) & 15U];
    return digits;
  }

 private:
  std::uint64_t hash_ = 0xCBF29CE484222325U;
};

inline std::string fingerprint(std::string_view text) { return Fingerprint().add(text).text(); }

}  // namespace tfpp::detail
