// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <compare>
#include <cstdint>
#include <numeric>
#include <optional>

namespace tfpp::detail {

/// The everyday form of `EvaluatedNumber`: `mantissa * 10^exponent`, without trailing zeros.
///
/// Terraform prints such a number with exactly these digits. With `parsed_bits` it may be the
/// nearest binary number, as for 0.1. With any other precision it is exact. An operation returns
/// nothing if it cannot give its result in this form.
struct SmallNumber {
  using Result = std::optional<SmallNumber>;

  /// The precisions of a result of `pow` or `log`, of a counted number, and of a literal.
  static constexpr int double_bits = 53;
  static constexpr int integer_bits = 64;
  static constexpr int parsed_bits = 512;

  static constexpr int max_digits = 18;
  static constexpr int max_exponent = 60;
  static constexpr std::int64_t max_mantissa = 999'999'999'999'999'999;

  std::int64_t mantissa = 0;
  int exponent = 0;
  int precision = integer_bits;

  static constexpr SmallNumber stripped(std::int64_t value, int zeros, int bits) noexcept {
    if (value == 0) zeros = 0;
    for (; value != 0 && value % 10 == 0; value /= 10) ++zeros;
    return {value, zeros, bits};
  }

  static constexpr Result make(std::int64_t value, int zeros, int bits) noexcept {
    const SmallNumber out = stripped(value, zeros, bits);
    if (out.mantissa < -max_mantissa || out.mantissa > max_mantissa) return std::nullopt;
    if (out.exponent < -max_exponent || out.exponent > max_exponent) return std::nullopt;
    if (bits != parsed_bits && !out.fits_precision()) return std::nullopt;
    return out;
  }

  /// Returns `value * base^count`, or nothing on overflow.
  static constexpr std::optional<std::int64_t> scaled(std::int64_t value, int count,
                                                      std::int64_t base = 10) noexcept {
    for (; count > 0 && value != 0; --count) {
      if (TFPP_MULTIPLY_OVERFLOWS(value, base, value)) return std::nullopt;
    }
    return value;
  }

  [[nodiscard]] constexpr std::int64_t magnitude() const noexcept {
    return mantissa < 0 ? -mantissa : mantissa;
  }

  [[nodiscard]] constexpr std::optional<std::int64_t> integer() const noexcept {
    if (exponent < 0) return std::nullopt;
    return scaled(mantissa, exponent);
  }

  /// Returns true if the number is exact in binary: 0.5 is, but 0.1 is not.
  [[nodiscard]] constexpr bool is_binary() const noexcept {
    std::int64_t left = mantissa;
    for (int i = exponent; i < 0; ++i, left /= 5) {
      if (left % 5 != 0) return false;
    }
    return true;
  }

  [[nodiscard]] constexpr std::strong_ordering compared_to(
      const SmallNumber& other) const noexcept {
    if (exponent == other.exponent || mantissa == 0 || other.mantissa == 0)
      return mantissa <=> other.mantissa;
    const auto own = scaled(mantissa, exponent - other.exponent);
    const auto others = scaled(other.mantissa, other.exponent - exponent);
    // A side that overflows has the larger magnitude.
    if (!own) return mantissa <=> 0;
    if (!others) return 0 <=> other.mantissa;
    return *own <=> *others;
  }

  /// @param symbol one of `+*/%`
  [[nodiscard]] constexpr Result combined(char symbol, const SmallNumber& other) const noexcept {
    if (symbol == '+') return sum(*this, other);
    if (symbol == '*') return product(*this, other);
    return symbol == '/' ? quotient(*this, other) : rest(*this, other);
  }

  /// Returns the next whole number in one direction.
  /// @pre The number is a fraction.
  [[nodiscard]] constexpr SmallNumber whole(bool is_upward) const noexcept {
    std::int64_t value = mantissa;
    for (int i = exponent; i < 0; ++i) value /= 10;
    if (is_upward == (mantissa > 0)) value += is_upward ? 1 : -1;
    return stripped(value, 0, precision);
  }

 private:
  static constexpr Result sum(const SmallNumber& a, const SmallNumber& b) noexcept {
    if (b.mantissa == 0) return make(a.mantissa, a.exponent, larger_precision(a, b));
    if (a.mantissa == 0) return make(b.mantissa, b.exponent, larger_precision(a, b));
    if (!a.is_binary() || !b.is_binary()) return std::nullopt;
    const int zeros = a.exponent < b.exponent ? a.exponent : b.exponent;
    const auto left = scaled(a.mantissa, a.exponent - zeros);
    const auto right = scaled(b.mantissa, b.exponent - zeros);
    std::int64_t total = 0;
    if (!left || !right || TFPP_ADD_OVERFLOWS(*left, *right, total)) return std::nullopt;
    return make(total, zeros, larger_precision(a, b));
  }

  static constexpr Result product(const SmallNumber& a, const SmallNumber& b) noexcept {
    std::int64_t total = 0;
    if (!a.is_binary() || !b.is_binary() || TFPP_MULTIPLY_OVERFLOWS(a.mantissa, b.mantissa, total))
      return std::nullopt;
    // This is negative zero.
    if (total == 0 && (a.mantissa < 0 || b.mantissa < 0)) return std::nullopt;
    return make(total, a.exponent + b.exponent, larger_precision(a, b));
  }

  static constexpr Result quotient(const SmallNumber& a, const SmallNumber& b) noexcept {
    if (b.mantissa == 0 || !a.is_binary() || !b.is_binary()) return std::nullopt;
    if (a.mantissa == 0 && b.mantissa < 0) return std::nullopt;
    const std::int64_t common = std::gcd(a.mantissa, b.mantissa);
    std::int64_t numerator = (b.mantissa < 0 ? -a.mantissa : a.mantissa) / common;
    std::int64_t denominator = b.magnitude() / common;
    int zeros = a.exponent - b.exponent;
    // 1/2 is 5/10, 1/5 is 2/10.
    for (const std::int64_t factor : {2, 5}) {
      for (; denominator % factor == 0; denominator /= factor, --zeros) {
        if (TFPP_MULTIPLY_OVERFLOWS(numerator, 10 / factor, numerator)) return std::nullopt;
      }
    }
    if (denominator != 1) return std::nullopt;
    return make(numerator, zeros, larger_precision(a, b));
  }

  /// @pre `b` is not 0.
  static constexpr Result rest(const SmallNumber& a, const SmallNumber& b) noexcept {
    const auto left = a.integer();
    const auto right = b.integer();
    // Terraform rounds the quotient, which changes the result of a longer number.
    if (!left || !right || !has_at_most(*left, a.precision - 1)) return std::nullopt;
    return make(*left % *right, 0, a.precision);
  }

  static constexpr int larger_precision(const SmallNumber& a, const SmallNumber& b) noexcept {
    return a.precision < b.precision ? b.precision : a.precision;
  }

  static constexpr bool has_at_most(std::int64_t value, int bits) noexcept {
    return bits >= 63 || (value < 0 ? -value : value) >> bits == 0;
  }

  /// Returns true if the precision holds the number exactly, and no fewer digits identify it.
  [[nodiscard]] constexpr bool fits_precision() const noexcept {
    if (exponent >= 0) {
      const std::optional<std::int64_t> value = integer();
      if (value && has_at_most(*value, precision)) return true;
    }
    // A double tells apart all numbers of 15 digits, and 64 bits do so for 18.
    if (!is_binary() || (precision < integer_bits && magnitude() >= 1'000'000'000'000'000))
      return false;
    std::int64_t odd = mantissa;
    while (odd % 2 == 0) odd /= 2;
    const std::optional<std::int64_t> significand = scaled(odd, exponent, 5);
    return significand && has_at_most(*significand, precision);
  }
};

}  // namespace tfpp::detail
