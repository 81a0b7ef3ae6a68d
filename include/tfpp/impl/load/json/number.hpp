// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>

#include <bit>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string_view>
#include <system_error>

/// Validates JSON numbers by Terraform's rules.
namespace tfpp::detail {

enum class NumberError : std::uint8_t { none, spelling, exponent };

/// Checks the syntax and range of a number. Terraform requires its binary exponent to fit in 32
/// bits.
inline NumberError check_json_number(std::string_view word) noexcept {
  if (!text::is_json_number(word)) return NumberError::spelling;
  const std::size_t e = word.find_first_of("eE");
  if (e == std::string_view::npos) return NumberError::none;
  std::string_view digits = word.substr(e + 1);
  const bool negative = digits.front() == '-';
  if (negative || digits.front() == '+') digits.remove_prefix(1);
  std::int64_t exponent = 0;
  if (std::from_chars(digits.data(), digits.data() + digits.size(), exponent).ec != std::errc())
    return NumberError::exponent;
  // Estimate the binary exponent of the digits, read as an integer.
  double bits = 0;
  double scale = 0;
  double leading = 0;
  int taken = 0;
  bool in_fraction = false;
  for (const char c : word.substr(0, e)) {
    if (c == '.') in_fraction = true;
    if (c < '0' || c > '9') continue;
    if (in_fraction) scale -= 1;
    if (taken == 0 && c == '0') continue;
    if (++taken <= 18)
      leading = leading * 10 + (c - '0');
    else
      bits += 3.321928094887362;
  }
  if (taken == 0) return NumberError::none;
  bits += static_cast<double>(std::bit_width(static_cast<std::uint64_t>(leading)));
  const double shift = scale + (negative ? -1.0 : 1.0) * static_cast<double>(exponent);
  const double power = bits + shift;
  const bool fits = power >= (std::numeric_limits<std::int32_t>::min)() &&
                    power <= (std::numeric_limits<std::int32_t>::max)();
  return fits ? NumberError::none : NumberError::exponent;
}

}  // namespace tfpp::detail
