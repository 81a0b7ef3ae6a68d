// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <compare>
#include <cstdint>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// A number that is known exactly: `mantissa * 10^exponent`.
///
///     EvaluatedNumber::parse("1.5e3")->text()                  // "1500"
///     divide(EvaluatedNumber(1), EvaluatedNumber(4))->text()   // "0.25"
///     divide(EvaluatedNumber(1), EvaluatedNumber(3))           // std::nullopt
///
/// Terraform computes with 512 bits of precision. This class holds up to 18 decimal digits with an
/// exponent from -60 to 60. An operation returns nothing if Terraform might round its result, or if
/// the result is out of range, negative zero or infinite.
class EvaluatedNumber {
 public:
  constexpr EvaluatedNumber() noexcept = default;
  constexpr explicit EvaluatedNumber(std::int32_t value) noexcept : EvaluatedNumber(value, 0) {}

  /// Parses a number as Terraform does: `-1.5e3`.
  /// @returns nothing if the string is not numeric or the number is out of range.
  static std::optional<EvaluatedNumber> parse(std::string_view text);

  /// Formats the number as Terraform does: `1500`, `0.25`.
  [[nodiscard]] std::string text() const;

  /// Returns true for 0, which has no sign.
  [[nodiscard]] constexpr bool is_zero() const noexcept { return mantissa_ == 0; }
  /// Returns true if the number is less than 0.
  [[nodiscard]] constexpr bool is_negative() const noexcept { return mantissa_ < 0; }
  /// Returns true if the number has no fractional part, however large it is.
  [[nodiscard]] constexpr bool is_integer() const noexcept { return exponent_ >= 0; }
  /// Converts the number to a C++ integer.
  /// @returns nothing if the number is a fraction or does not fit.
  [[nodiscard]] constexpr std::optional<std::int64_t> integer() const noexcept {
    if (exponent_ < 0) return std::nullopt;
    return scaled(mantissa_, exponent_);
  }

  friend constexpr bool operator==(const EvaluatedNumber&, const EvaluatedNumber&) = default;
  friend constexpr std::strong_ordering operator<=>(const EvaluatedNumber& a,
                                                    const EvaluatedNumber& b) noexcept {
    if (sign(a) != sign(b)) return sign(a) <=> sign(b);
    // Compare the magnitudes first.
    const int a_places = places(a.mantissa_) + a.exponent_;
    const int b_places = places(b.mantissa_) + b.exponent_;
    if (a_places != b_places)
      return a.mantissa_ < 0 ? b_places <=> a_places : a_places <=> b_places;
    const int shift = a.exponent_ - b.exponent_;
    const auto a_scaled = scaled(a.mantissa_, shift > 0 ? shift : 0);
    const auto b_scaled = scaled(b.mantissa_, shift < 0 ? -shift : 0);
    // Both have as many digits as the longer mantissa, so they fit.
    return a_scaled.value_or(0) <=> b_scaled.value_or(0);
  }

  /// Returns the number with the opposite sign, or nothing for 0.
  [[nodiscard]] constexpr std::optional<EvaluatedNumber> negated() const noexcept {
    if (is_zero()) return std::nullopt;
    return make(-mantissa_, exponent_);
  }

  /// Returns `a + b`, or nothing if the result is not known exactly.
  friend constexpr std::optional<EvaluatedNumber> add(const EvaluatedNumber& a,
                                                      const EvaluatedNumber& b) noexcept {
    if (!a.is_binary() || !b.is_binary()) return std::nullopt;
    const int exponent = a.exponent_ < b.exponent_ ? a.exponent_ : b.exponent_;
    const auto left = scaled(a.mantissa_, a.exponent_ - exponent);
    const auto right = scaled(b.mantissa_, b.exponent_ - exponent);
    std::int64_t sum = 0;
    if (!left || !right || __builtin_add_overflow(*left, *right, &sum)) return std::nullopt;
    return make(sum, exponent);
  }

  /// Returns `a - b`, or nothing if the result is not known exactly.
  friend constexpr std::optional<EvaluatedNumber> subtract(const EvaluatedNumber& a,
                                                           const EvaluatedNumber& b) noexcept {
    if (b.is_zero()) return a;
    return add(a, EvaluatedNumber(-b.mantissa_, b.exponent_));
  }

  /// Returns `a * b`, or nothing if the result is not known exactly or might be negative zero.
  friend constexpr std::optional<EvaluatedNumber> multiply(const EvaluatedNumber& a,
                                                           const EvaluatedNumber& b) noexcept {
    if (!a.is_binary() || !b.is_binary()) return std::nullopt;
    // This might be negative zero.
    if ((a.is_zero() && b.is_negative()) || (b.is_zero() && a.is_negative())) return std::nullopt;
    std::int64_t product = 0;
    if (__builtin_mul_overflow(a.mantissa_, b.mantissa_, &product)) return std::nullopt;
    return make(product, a.exponent_ + b.exponent_);
  }

  /// Returns `a / b`.
  /// @returns nothing if the result is inexact or the divisor is zero.
  friend constexpr std::optional<EvaluatedNumber> divide(const EvaluatedNumber& a,
                                                         const EvaluatedNumber& b) noexcept {
    if (b.is_zero() || !a.is_binary() || !b.is_binary()) return std::nullopt;
    if (a.is_zero()) {
      if (b.is_negative()) return std::nullopt;
      return a;
    }
    const std::int64_t common = std::gcd(a.mantissa_, b.mantissa_);
    std::int64_t numerator = a.mantissa_ / common;
    std::int64_t denominator = b.mantissa_ / common;
    if (denominator < 0) {
      numerator = -numerator;
      denominator = -denominator;
    }
    int exponent = a.exponent_ - b.exponent_;
    // 1/2 is 5/10, 1/5 is 2/10.
    for (const std::int64_t factor : {2, 5}) {
      for (; denominator % factor == 0; denominator /= factor, --exponent) {
        if (__builtin_mul_overflow(numerator, 10 / factor, &numerator)) return std::nullopt;
      }
    }
    if (denominator != 1) return std::nullopt;
    const auto quotient = make(numerator, exponent);
    return quotient && quotient->is_binary() ? quotient : std::nullopt;
  }

  /// Returns `a % b` with the sign of `a`, or nothing if an operand is a fraction. If `b` is 0,
  /// returns `a`.
  friend constexpr std::optional<EvaluatedNumber> remainder(const EvaluatedNumber& a,
                                                            const EvaluatedNumber& b) noexcept {
    if (b.is_zero()) return a;
    const auto left = a.integer();
    const auto right = b.integer();
    if (!left || !right || *right == -1) return std::nullopt;
    return make(*left % *right, 0);
  }

 private:
  static constexpr int max_exponent = 60;
  /// Small enough that negating a mantissa cannot overflow.
  static constexpr std::int64_t max_mantissa = 999'999'999'999'999'999;

  constexpr EvaluatedNumber(std::int64_t mantissa, int exponent) noexcept
      : mantissa_(mantissa), exponent_(exponent) {
    normalize();
  }

  static constexpr std::optional<EvaluatedNumber> make(std::int64_t mantissa,
                                                       std::int64_t exponent) noexcept {
    if (mantissa < -max_mantissa || mantissa > max_mantissa) return std::nullopt;
    if (exponent < -1000 || exponent > 1000) return std::nullopt;
    const EvaluatedNumber number(mantissa, static_cast<int>(exponent));
    if (number.exponent_ < -max_exponent || number.exponent_ > max_exponent) return std::nullopt;
    return number;
  }

  /// Strips trailing zeros, so that each number has one representation.
  constexpr void normalize() noexcept {
    if (mantissa_ == 0) exponent_ = 0;
    for (; mantissa_ != 0 && mantissa_ % 10 == 0; mantissa_ /= 10) ++exponent_;
  }

  static constexpr std::optional<std::int64_t> scaled(std::int64_t value, int zeros) noexcept {
    for (; zeros > 0 && value != 0; --zeros) {
      if (__builtin_mul_overflow(value, std::int64_t{10}, &value)) return std::nullopt;
    }
    return value;
  }

  static constexpr int sign(const EvaluatedNumber& number) noexcept {
    return number.mantissa_ < 0 ? -1 : number.mantissa_ > 0 ? 1 : 0;
  }
  static constexpr int places(std::int64_t mantissa) noexcept {
    int count = 0;
    for (; mantissa != 0; mantissa /= 10) ++count;
    return count;
  }

  /// Returns true if the number is exact in binary: 0.5 is, but 0.1 is not.
  [[nodiscard]] constexpr bool is_binary() const noexcept {
    std::int64_t rest = mantissa_;
    for (int i = exponent_; i < 0; ++i, rest /= 5) {
      if (rest % 5 != 0) return false;
    }
    return true;
  }

  std::int64_t mantissa_ = 0;
  int exponent_ = 0;
};

}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/number.ipp>
#endif
