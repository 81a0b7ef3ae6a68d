// SPDX-License-Identifier: BSL-1.0
#pragma once

// Bytes as hexadecimal digits and in Base64.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail::text {

/// Returns the value of a hexadecimal digit in either case, or 16 for another character.
constexpr unsigned hex_digit_value(char c) noexcept {
  if (c >= '0' && c <= '9') return static_cast<unsigned>(c - '0');
  const auto letter = static_cast<unsigned>((c | 0x20) - 'a');
  return letter < 6 ? letter + 10 : 16;
}

/// Returns two lowercase digits for each byte.
inline std::string to_hex(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    (out += digits[byte / 16U]) += digits[byte % 16U];
  }
  return out;
}

/// Reads pairs of digits. Returns nothing for any other text.
inline std::optional<std::string> from_hex(std::string_view digits) {
  if (digits.size() % 2 != 0) return std::nullopt;
  std::string out;
  for (std::size_t at = 0; at < digits.size(); at += 2) {
    const unsigned high = hex_digit_value(digits[at]);
    const unsigned low = hex_digit_value(digits[at + 1]);
    if (high == 16 || low == 16) return std::nullopt;
    out += static_cast<char>(high * 16 + low);
  }
  return out;
}

inline constexpr std::string_view base64_digits =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/// Encodes with the standard alphabet of RFC 4648, and with padding.
inline std::string to_base64(std::string_view bytes) {
  std::string out;
  out.reserve((bytes.size() + 2) / 3 * 4);
  unsigned bits = 0;
  unsigned count = 0;
  for (const char c : bytes) {
    bits = bits << 8U | static_cast<unsigned char>(c);
    for (count += 8; count >= 6; count -= 6) out += base64_digits[bits >> (count - 6) & 63U];
  }
  if (count != 0) out += base64_digits[bits << (6 - count) & 63U];
  while (out.size() % 4 != 0) out += '=';
  return out;
}

/// Decodes as Terraform does: it requires the padding, skips line breaks, and ignores the unused
/// bits of the last digit. Returns nothing if the text is invalid.
inline std::optional<std::string> from_base64(std::string_view digits) {
  std::string out;
  unsigned bits = 0;
  unsigned count = 0;
  std::size_t padding = 0;
  for (const char c : digits) {
    if (c == '=') ++padding;
    if (c == '=' || c == '\n' || c == '\r') continue;
    const std::size_t digit = base64_digits.find(c);
    if (digit == std::string_view::npos || padding != 0) return std::nullopt;
    bits = bits << 6U | static_cast<unsigned>(digit);
    count += 6;
    if (count >= 8) {
      count -= 8;
      out += static_cast<char>(bits >> count);
    }
  }
  // Each sign of padding stands for two unused bits.
  if (count == 6 || padding != count / 2) return std::nullopt;
  return out;
}

}  // namespace tfpp::detail::text
