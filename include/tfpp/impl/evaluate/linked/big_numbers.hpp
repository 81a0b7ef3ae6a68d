// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/decimal_digits.hpp>

#include <bit>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// A finite number: `words * 2^twos * 5^fives`, rounded to the nearest number of `precision` bits.
/// In a result of `BigNumbers`, nothing is left to round, `fives` is 0 and `words` is odd or empty.
struct BigNumber {
  /// The least significant comes first, and the last is not 0.
  std::vector<std::uint64_t> words{};
  int twos = 0;
  int fives = 0;
  int precision = 0;
  bool is_negative = false;

  /// Returns the number of bits in `words`.
  [[nodiscard]] int width() const noexcept {
    return words.empty() ? 0
                         : 64 * static_cast<int>(words.size() - 1) + std::bit_width(words.back());
  }
  /// Returns the bit of `words * 2^twos` that counts `2^place`.
  [[nodiscard]] bool bit(int place) const noexcept {
    const int at = place - twos;
    return at >= 0 && at < width() &&
           ((words[static_cast<std::size_t>(at / 64)] >> (at % 64)) & 1U) != 0;
  }
};

/// Binary floating-point arithmetic of any precision. Ties round to even, as in Go's `big.Float`.
class BigNumbers {
 public:
  /// Reads a whole number. Its precision is its number of bits.
  /// @param digits the value of each digit, not its character; the most significant comes first
  [[nodiscard]] virtual BigNumber from_digits(std::string_view digits, int base) const = 0;
  [[nodiscard]] virtual BigNumber rounded(const BigNumber& number) const = 0;
  /// Drops the fraction.
  [[nodiscard]] virtual BigNumber truncated(const BigNumber& number) const = 0;
  [[nodiscard]] virtual BigNumber sum(const BigNumber& a, const BigNumber& b,
                                      int precision) const = 0;
  [[nodiscard]] virtual BigNumber product(const BigNumber& a, const BigNumber& b,
                                          int precision) const = 0;
  /// @pre `b` is not 0.
  [[nodiscard]] virtual BigNumber quotient(const BigNumber& a, const BigNumber& b,
                                           int precision) const = 0;
  [[nodiscard]] virtual std::strong_ordering order(const BigNumber& a,
                                                   const BigNumber& b) const = 0;

  /// Returns an infinity if the number is too large.
  [[nodiscard]] virtual double nearest_double(const BigNumber& number) const = 0;
  [[nodiscard]] virtual DecimalDigits exact_digits(const BigNumber& number) const = 0;
  /// Returns the digits that Go prints by default.
  /// @pre The number is not 0.
  [[nodiscard]] virtual DecimalDigits shortest_digits(const BigNumber& number) const = 0;

 protected:
  ~BigNumbers() = default;
};

}  // namespace tfpp::detail
