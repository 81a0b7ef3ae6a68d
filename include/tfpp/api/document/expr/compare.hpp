// SPDX-License-Identifier: BSL-1.0
#pragma once

// Structural equality and hashing of expressions.
// See https://developer.hashicorp.com/terraform/language/expressions

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp {

namespace detail {

/// A decimal number in canonical form: its sign, its digits without leading or trailing zeros, and
/// the position of its decimal point. `100`, `1e2` and `100.0` all have the digits "1" and the
/// point at position 3. `-0` equals `0`.
class SignificantDigits {
 public:
  explicit SignificantDigits(std::string_view number);

  [[nodiscard]] std::string_view digits() const noexcept {
    return {digits_.data(), digits_.size()};
  }
  [[nodiscard]] std::int64_t point() const noexcept { return point_; }
  [[nodiscard]] bool is_negative() const noexcept { return is_negative_; }
  friend bool operator==(const SignificantDigits& a, const SignificantDigits& b) noexcept {
    return a.point_ == b.point_ && a.is_negative_ == b.is_negative_ && a.digits() == b.digits();
  }

 private:
  /// Parses an exponent. Saturates far beyond the range of any valid number.
  static std::int64_t exponent(std::string_view text) noexcept;

  PlainArray<char> digits_{};
  std::int64_t point_ = 0;
  bool is_negative_;
};

/// Appends a number in plain decimal notation, as Terraform does when converting it to a string.
/// Returns false and appends nothing if the exponent is too large to spell out.
bool append_decimal(std::string& out, const SignificantDigits& number);

/// Returns the string that Terraform converts `number` to. It is empty if the number is too long to
/// spell out, or has so many digits that Terraform rounds it.
std::string number_as_string(std::string_view number);

}  // namespace detail

/// Returns whether the trees `a` and `b` have the same structure, ignoring spacing, comments,
/// redundant parentheses and the spelling of numbers and strings. Takes linear time and does not
/// recurse.
///
///     same(parse_expression("1e2").tree(), parse_expression("100").tree())   // true
[[nodiscard]] bool same(const SyntaxTree& a, const SyntaxTree& b);

/// Returns whether two expressions have the same structure, ignoring formatting. Use this instead
/// of `==`, which builds a Terraform comparison. Nothing is evaluated.
///
///     same(expr("a+b*c"), expr("a + (b*c)"))   // true
///     same(expr("a + b"), expr("b + a"))       // false
///
/// @throws Error if an expression cannot be parsed; see `syntax`.
[[nodiscard]] bool same(const Expr& a, const Expr& b);

/// Returns a hash that is consistent with `same`.
///
///     hash(expr("1e2")) == hash(expr("100"))   // true
///
/// @throws Error if the expression cannot be parsed; see `syntax`.
[[nodiscard]] std::size_t hash(const Expr& e);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/compare.ipp>
#endif
