// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <compare>
#include <optional>
#include <string_view>
#include <utility>

/// The operations on numbers that `SmallNumber` cannot do, with the precisions that go-cty chooses.
namespace tfpp {

TFPP_INLINE bool EvaluatedNumber::are_equal(const EvaluatedNumber& a, const EvaluatedNumber& b) {
  if (a.is_integer() || b.is_integer() || a.is_infinite() || b.is_infinite())
    return order(a, b) == 0;
  return a.text() == b.text();
}

TFPP_INLINE std::strong_ordering EvaluatedNumber::order(const EvaluatedNumber& a,
                                                        const EvaluatedNumber& b) {
  const auto infinite_sign = [](const EvaluatedNumber& number) {
    if (!number.is_infinite()) return 0;
    return number.is_negative() ? -1 : 1;
  };
  if (a.is_infinite() || b.is_infinite()) return infinite_sign(a) <=> infinite_sign(b);
  return (a.is_small() ? b : a)
      .state_.payload.wide->library->order(detail::Numbers::operand(a),
                                           detail::Numbers::operand(b));
}

TFPP_INLINE std::optional<EvaluatedNumber> EvaluatedNumber::calculated(char symbol,
                                                                       const EvaluatedNumber& a,
                                                                       const EvaluatedNumber& b) {
  using detail::Numbers;
  if (!Numbers::failure(symbol, a, b).empty()) return std::nullopt;
  const int precision = (a.state_.precision < b.state_.precision ? b : a).state_.precision;
  if (symbol == '+') return Numbers::sum(a, b, precision);
  if (symbol == '*') return Numbers::product(a, b, precision);
  return symbol == '/' ? Numbers::quotient(a, b, precision) : Numbers::rest(a, b, precision);
}

namespace detail {

TFPP_INLINE std::string_view Numbers::failure(char symbol, const EvaluatedNumber& a,
                                              const EvaluatedNumber& b) noexcept {
  if (symbol == '/' && a.is_zero() && b.is_zero()) return "Cannot divide zero by zero.";
  if (!a.is_infinite() && !b.is_infinite()) return {};
  const bool are_infinite = a.is_infinite() && b.is_infinite();
  if (symbol == '/') return are_infinite ? "Cannot divide infinity by infinity." : "";
  if (symbol == '*') return a.is_zero() || b.is_zero() ? "Cannot multiply infinity by zero." : "";
  if (symbol == '%') {
    const bool may_succeed =
        b.is_zero() || (a.is_infinite() && may_be_constant(a)) || may_be_constant(b);
    return may_succeed ? "" : "Cannot take a remainder with an infinite operand.";
  }
  const bool cancel = (a.is_negative() == b.is_negative()) == (symbol == '-');
  return are_infinite && cancel ? "Cannot subtract infinity from infinity." : "";
}

TFPP_INLINE Numbers::Result Numbers::sum(const EvaluatedNumber& a, const EvaluatedNumber& b,
                                         int precision) {
  if (a.is_infinite() || b.is_infinite())
    return infinity((a.is_infinite() ? a : b).is_negative(), precision);
  if (a.is_zero() && b.is_zero()) return zero(a.state_.has_minus && b.state_.has_minus, precision);
  if (a.is_zero() && b.state_.precision == precision) return b;
  if (!has_library()) return std::nullopt;
  return from_result(linked<BigNumbers>->sum(operand(a), operand(b), precision));
}

TFPP_INLINE Numbers::Result Numbers::product(const EvaluatedNumber& a, const EvaluatedNumber& b,
                                             int precision) {
  const bool has_minus = a.state_.has_minus != b.state_.has_minus;
  if (a.is_infinite() || b.is_infinite()) return infinity(has_minus, precision);
  if (a.is_zero() || b.is_zero()) return zero(has_minus, precision);
  if (!has_library()) return std::nullopt;
  BigNumber out = linked<BigNumbers>->product(operand(a), operand(b), SmallNumber::parsed_bits);
  out.precision = out.width() < precision ? precision : out.width();
  return from_result(std::move(out));
}

TFPP_INLINE Numbers::Result Numbers::quotient(const EvaluatedNumber& a, const EvaluatedNumber& b,
                                              int precision) {
  const bool has_minus = a.state_.has_minus != b.state_.has_minus;
  if (a.is_infinite() || b.is_zero()) return infinity(has_minus, precision);
  if (a.is_zero() || b.is_infinite()) return zero(has_minus, precision);
  if (!has_library()) return std::nullopt;
  return from_result(linked<BigNumbers>->quotient(operand(a), operand(b), precision));
}

TFPP_INLINE Numbers::Result Numbers::rest(const EvaluatedNumber& a, const EvaluatedNumber& b,
                                          int precision) {
  if (a.is_infinite() || b.is_infinite()) return std::nullopt;
  const int own = a.state_.precision;
  if (a.is_zero()) return zero(a.state_.has_minus && !b.is_negative(), own);
  if (!has_library()) return std::nullopt;
  const BigNumbers& library = *linked<BigNumbers>;
  // Each step rounds, so this need not be the true remainder.
  BigNumber times = library.truncated(library.quotient(operand(a), operand(b), precision));
  times.precision = own;
  return from_result(
      library.sum(operand(a), library.product(operand(b.opposite()), times, own), own));
}

TFPP_INLINE EvaluatedNumber Numbers::magnitude(const EvaluatedNumber& number) {
  return number.state_.has_minus ? number.opposite() : number;
}

TFPP_INLINE Numbers::Result Numbers::whole(const EvaluatedNumber& number, bool is_upward) {
  if (number.is_zero()) return magnitude(number);
  if (number.is_integer() || number.is_infinite()) return number;
  if (number.is_small()) return EvaluatedNumber(number.compact().whole(is_upward));
  if (!has_library()) return std::nullopt;
  BigNumber out = linked<BigNumbers>->truncated(operand(number));
  if (is_upward != number.is_negative())
    out = linked<BigNumbers>->sum(out, operand(EvaluatedNumber(is_upward ? 1 : -1)), out.precision);
  return from_result(std::move(out));
}

TFPP_INLINE EvaluatedNumber Numbers::outermost(bool is_negative) {
  return infinity(is_negative, 0);
}

TFPP_INLINE bool Numbers::may_be_constant(const EvaluatedNumber& number) noexcept {
  return number.state_.precision == (number.is_zero() ? SmallNumber::double_bits : 0);
}

}  // namespace detail
}  // namespace tfpp
