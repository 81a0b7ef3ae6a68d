// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/evaluate/small_number.hpp>

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp {
namespace detail {
class Numbers;
struct WideNumber;
}  // namespace detail

/// A number as Terraform holds it: a binary floating-point number with a precision of its own.
///
///     EvaluatedNumber::parse("1.5e3")->text()                  // "1500"
///
/// A parsed number has 512 bits, and one made from a C++ integer has 64, as the result of `length`
/// does. Negative zero and the infinities are numbers too.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
class EvaluatedNumber {
 public:
  constexpr EvaluatedNumber() noexcept = default;
  constexpr explicit EvaluatedNumber(std::int32_t value) noexcept
      : EvaluatedNumber(Small::stripped(value, 0, Small::integer_bits)) {}
  constexpr EvaluatedNumber(const EvaluatedNumber& other) noexcept : state_(other.state_) {
    if (state_.form == Form::wide) retain();
  }
  constexpr EvaluatedNumber(EvaluatedNumber&& other) noexcept : state_(other.state_) {
    if (state_.form == Form::wide) other.state_ = {};
  }
  constexpr EvaluatedNumber& operator=(EvaluatedNumber other) noexcept {
    const State old = state_;
    state_ = other.state_;
    other.state_ = old;
    return *this;
  }
  constexpr ~EvaluatedNumber() {
    if (state_.form == Form::wide) release();
  }

  /// Parses a number as Terraform does: `-1.5e3`.
  /// @returns nothing if the string is not numeric or the number is out of range.
  static std::optional<EvaluatedNumber> parse(std::string_view text);

  /// Formats the number as Terraform does: `1500`, `0.25`, `-0`, `+Inf`. The text has only as many
  /// significant digits as the precision needs, so that of `pow(2, 64)` ends in zeros.
  [[nodiscard]] std::string text() const;

  /// Returns true for 0 and for negative zero.
  [[nodiscard]] constexpr bool is_zero() const noexcept {
    return is_small() && state_.payload.mantissa == 0;
  }
  /// Returns true if the number is less than 0, which negative zero is not.
  [[nodiscard]] constexpr bool is_negative() const noexcept {
    return state_.has_minus && !is_zero();
  }
  /// Returns true for positive and negative infinity, such as `1 / 0`. JSON can express neither.
  [[nodiscard]] constexpr bool is_infinite() const noexcept {
    return state_.form == Form::infinite;
  }
  /// Returns true if the number is finite and has no fractional part, however large it is.
  [[nodiscard]] constexpr bool is_integer() const noexcept {
    return state_.exponent >= 0 && !is_infinite();
  }
  /// Converts the number to a C++ integer.
  /// @returns nothing if the number is a fraction or does not fit.
  [[nodiscard]] constexpr std::optional<std::int64_t> integer() const noexcept {
    if (!is_integer()) return std::nullopt;
    return is_small() ? compact().integer() : wide_integer();
  }

  /// Compares as Terraform's `==` does: two fractions are equal if they have the same `text()`.
  friend constexpr bool operator==(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
    if (!a.is_small() || !b.is_small()) return are_equal(a, b);
    return a.state_.payload.mantissa == b.state_.payload.mantissa &&
           a.state_.exponent == b.state_.exponent;
  }
  /// Compares the exact values, as Terraform's `<` does. Of two equal fractions with different
  /// precisions, one may thus be less.
  friend constexpr std::strong_ordering operator<=>(const EvaluatedNumber& a,
                                                    const EvaluatedNumber& b) noexcept {
    return a.is_small() && b.is_small() ? a.compact().compared_to(b.compact()) : order(a, b);
  }

 private:
  friend struct detail::Access;
  friend class detail::Numbers;
  using Small = detail::SmallNumber;

  enum class Form : std::uint8_t { compact, infinite, wide };
  union Payload {
    std::int64_t mantissa = 0;
    /// The magnitude, which copies share.
    const detail::WideNumber* wide;
  };
  struct State {
    Payload payload{};
    /// Of ten for a small number, and of two for a wide one.
    std::int16_t exponent = 0;
    std::int16_t precision = Small::integer_bits;
    Form form = Form::compact;
    bool has_minus = false;
  };

  constexpr explicit EvaluatedNumber(const Small& from) noexcept
      : state_{{from.mantissa},
               static_cast<std::int16_t>(from.exponent),
               static_cast<std::int16_t>(from.precision),
               Form::compact,
               from.mantissa < 0} {}

  [[nodiscard]] constexpr bool is_small() const noexcept { return state_.form == Form::compact; }
  [[nodiscard]] constexpr Small compact() const noexcept {
    return {state_.payload.mantissa, state_.exponent, state_.precision};
  }
  [[nodiscard]] constexpr EvaluatedNumber opposite() const noexcept {
    EvaluatedNumber out = *this;
    out.state_.has_minus = !state_.has_minus;
    if (is_small()) out.state_.payload.mantissa = -state_.payload.mantissa;
    return out;
  }

  /// @param symbol one of `+*/%`
  [[nodiscard]] constexpr std::optional<EvaluatedNumber> combined(
      char symbol, const EvaluatedNumber& other) const noexcept {
    // Small numbers know no negative zero.
    const bool is_signed_zero = is_zero() && state_.has_minus;
    if (is_small() && other.is_small() && !is_signed_zero &&
        (symbol == '+' || !other.is_zero() || !other.state_.has_minus)) {
      if (const std::optional<Small> result = compact().combined(symbol, other.compact()))
        return EvaluatedNumber(*result);
    }
    if (std::is_constant_evaluated()) return std::nullopt;
    return calculated(symbol, *this, other);
  }

  void retain() const noexcept;
  void release() const noexcept;
  [[nodiscard]] std::optional<std::int64_t> wide_integer() const noexcept;
  static bool are_equal(const EvaluatedNumber& a, const EvaluatedNumber& b);
  static std::strong_ordering order(const EvaluatedNumber& a, const EvaluatedNumber& b);
  static std::optional<EvaluatedNumber> calculated(char symbol, const EvaluatedNumber& a,
                                                   const EvaluatedNumber& b);

  State state_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/number.ipp>
#endif
