// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>
#include <tfpp/impl/evaluate/linked/decimal_digits.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <cstddef>
#include <optional>
#include <string_view>

namespace tfpp {

// The definitions of EvaluatedNumber need this header, so it cannot include theirs.
class EvaluatedNumber;

namespace detail {

/// The magnitude of an `EvaluatedNumber` that has no small form.
struct WideNumber {
  /// The library that computed it.
  const BigNumbers* library = nullptr;
  BigNumber magnitude{};
  DecimalDigits shortest{};
  mutable std::size_t owners = 1;

  /// Not inlined, so that g++ does not mistake a later copy's destructor for a use after free.
  TFPP_NOINLINE void destroy() const noexcept { delete this; }
};

/// What the evaluator needs of numbers beyond the interface of `EvaluatedNumber`. A missing result
/// means that the number is out of range, or that the program does not link `tfpp::functions`.
/// Forms and conversions are defined in `number.ipp`, the rest in `arithmetic.ipp`.
class Numbers {
 public:
  using Result = std::optional<EvaluatedNumber>;

  /// Bounds the binary exponent and the precision, and with them the time of an operation.
  static constexpr int max_bits = 4096;

  [[nodiscard]] static bool has_library() noexcept { return linked<BigNumbers> != nullptr; }

  /// Returns the steps of a budget that computing or using the number costs; 0 for a small one.
  static std::size_t cost(const EvaluatedNumber& number) noexcept;

  /// Reads a whole number, which gets as many bits as it needs and at least 64.
  /// @param digits the value of each digit, not its character
  static Result from_digits(std::string_view digits, int base, bool is_negative);
  /// @pre `value` is not NaN.
  static Result from_double(double value);
  /// Returns an infinity if the number is too large.
  static double nearest_double(const EvaluatedNumber& number);

  /// Returns the digits of `text()`.
  /// @pre The number is finite, as for the next two functions.
  static DecimalDigits shortest_digits(const EvaluatedNumber& number);
  static std::optional<DecimalDigits> exact_digits(const EvaluatedNumber& number);
  /// Returns the number without a power of five.
  static std::optional<BigNumber> exact_bits(const EvaluatedNumber& number);

  static EvaluatedNumber magnitude(const EvaluatedNumber& number);
  /// Returns the result of `ceil` or `floor`.
  static Result whole(const EvaluatedNumber& number, bool is_upward);
  /// Returns what `min` gives for no finite argument, or `max` if negative.
  static EvaluatedNumber outermost(bool is_negative);

  /// Returns true if the number may be one of go-cty's constants, which it recognizes by their
  /// address and treats differently: the result of `outermost`, or the implied start of `range`.
  static bool may_be_constant(const EvaluatedNumber& number) noexcept;

  /// Returns why an operation has no result in Terraform, or an empty string if it has one.
  /// @param symbol one of `+-*/%`
  static std::string_view failure(char symbol, const EvaluatedNumber& a,
                                  const EvaluatedNumber& b) noexcept;

 private:
  friend class tfpp::EvaluatedNumber;

  static EvaluatedNumber zero(bool has_minus, int precision) noexcept;
  static EvaluatedNumber infinity(bool is_negative, int precision) noexcept;
  /// @pre The number is finite.
  static BigNumber operand(const EvaluatedNumber& number);
  /// @param number a result of the library, which is linked
  static Result from_result(BigNumber number);
  /// @param digits characters, with or without a decimal point
  static Result from_decimal(std::string_view digits, int tens, int twos);

  static Result sum(const EvaluatedNumber& a, const EvaluatedNumber& b, int precision);
  static Result product(const EvaluatedNumber& a, const EvaluatedNumber& b, int precision);
  static Result quotient(const EvaluatedNumber& a, const EvaluatedNumber& b, int precision);
  static Result rest(const EvaluatedNumber& a, const EvaluatedNumber& b, int precision);
};

}  // namespace detail
}  // namespace tfpp
