// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>

#include <optional>
#include <type_traits>

/// Terraform's arithmetic. A result is rounded to the larger precision of its operands.
///
/// An operation returns nothing if Terraform fails, or if the magnitude is outside of 2^-4096 to
/// 2^4096. Unless the program links `tfpp::functions`, it also returns nothing if the result needs
/// more than 18 digits, an exponent beyond 60, or rounding. The same holds in a constant
/// expression, which also gives no infinity and no negative zero.
namespace tfpp::detail {

using MaybeNumber = std::optional<EvaluatedNumber>;

constexpr MaybeNumber negated(const EvaluatedNumber& a) noexcept {
  if (a.is_zero() && std::is_constant_evaluated()) return std::nullopt;
  return Access::opposite(a);
}
constexpr MaybeNumber add(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
  return Access::combined(a, '+', b);
}
constexpr MaybeNumber subtract(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
  return add(a, Access::opposite(b));
}
/// The precision grows as far as the product needs, up to 512 bits.
constexpr MaybeNumber multiply(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
  return Access::combined(a, '*', b);
}
/// The result is infinite if only `b` is 0.
constexpr MaybeNumber divide(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
  return Access::combined(a, '/', b);
}
/// Returns `a % b` with the sign and precision of `a`. If `b` is 0, returns `a`.
constexpr MaybeNumber remainder(const EvaluatedNumber& a, const EvaluatedNumber& b) noexcept {
  if (b.is_zero()) return a;
  return Access::combined(a, '%', b);
}

}  // namespace tfpp::detail
