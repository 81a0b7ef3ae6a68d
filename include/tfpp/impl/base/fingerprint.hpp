// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

inline constexpr std::uint64_t fnv_basis = 0xCBF29CE484222325U;
inline constexpr std::uint64_t fnv_prime = 0x100000001B3U;

/// Continues a 64-bit FNV-1a hash with `text`. Fingerprints are stored, so it must never change.
constexpr std::uint64_t fnv1a(std::string_view text, std::uint64_t hash = fnv_basis) noexcept {
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * fnv_prime;
  return hash;
}

/// The hash of text that comes in pieces. It detects edits, not forgeries.
class Fingerprint {
 public:
  Fingerprint& add(std::string_view text) noexcept {
    hash_ = fnv1a(text, hash_);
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
  std::uint64_t hash_ = fnv_basis;
};

inline std::string fingerprint(std::string_view text) { return Fingerprint().add(text).text(); }

}  // namespace tfpp::detail
