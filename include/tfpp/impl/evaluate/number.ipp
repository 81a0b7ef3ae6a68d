// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/impl/base/float_bits.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/nearest_double.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <charconv>
#include <cstddef>
#include <limits>
#include <system_error>
#include <utility>

/// The forms of numbers, and conversions from and to them.
namespace tfpp {

TFPP_INLINE void EvaluatedNumber::retain() const noexcept {
  TFPP_ATOMIC_ADD(state_.payload.wide->owners, 1);
}

TFPP_INLINE void EvaluatedNumber::release() const noexcept {
  if (TFPP_ATOMIC_TAKE(state_.payload.wide->owners, 1) == 1) state_.payload.wide->destroy();
}

TFPP_INLINE std::optional<EvaluatedNumber> EvaluatedNumber::parse(std::string_view text) {
  if (!detail::converts_to_number(text)) return std::nullopt;
  const bool has_minus = text.starts_with('-');
  if (has_minus || text.starts_with('+')) text.remove_prefix(1);
  if (text.back() == 'f') return detail::Numbers::infinity(has_minus, Small::parsed_bits);
  std::size_t size = 0;
  while (size < text.size() && text[size] <= '9') ++size;
  int exponent = 0;
  bool is_of_two = false;
  if (size < text.size()) {
    is_of_two = text[size] == 'p' || text[size] == 'P';
    const char* first = text.data() + size + (text[size + 1] == '+' ? 2 : 1);
    if (std::from_chars(first, text.data() + text.size(), exponent).ec != std::errc())
      return std::nullopt;
  }
  std::optional<EvaluatedNumber> out = detail::Numbers::from_decimal(
      text.substr(0, size), is_of_two ? 0 : exponent, is_of_two ? exponent : 0);
  if (out && has_minus) *out = out->opposite();
  return out;
}

TFPP_INLINE std::string EvaluatedNumber::text() const {
  if (is_infinite()) return state_.has_minus ? "-Inf" : "+Inf";
  if (is_small() && !is_zero()) {
    if (const std::optional<std::int64_t> value = integer()) return std::to_string(*value);
  }
  std::string out = state_.has_minus ? "-" : "";
  return out += detail::Numbers::shortest_digits(*this).fixed();
}

TFPP_INLINE std::optional<std::int64_t> EvaluatedNumber::wide_integer() const noexcept {
  const detail::BigNumber& magnitude = state_.payload.wide->magnitude;
  if (magnitude.words.size() > 1 || magnitude.width() + magnitude.twos > 64) return std::nullopt;
  const std::uint64_t value = magnitude.words.front() << magnitude.twos;
  if ((value - (state_.has_minus ? 1U : 0U)) >> 63U != 0) return std::nullopt;
  return static_cast<std::int64_t>(state_.has_minus ? ~value + 1 : value);
}

namespace detail {

TFPP_INLINE EvaluatedNumber Numbers::zero(bool has_minus, int precision) noexcept {
  EvaluatedNumber out(SmallNumber{0, 0, precision});
  out.state_.has_minus = has_minus;
  return out;
}

TFPP_INLINE EvaluatedNumber Numbers::infinity(bool is_negative, int precision) noexcept {
  EvaluatedNumber out = zero(is_negative, precision);
  out.state_.form = EvaluatedNumber::Form::infinite;
  return out;
}

TFPP_INLINE std::size_t Numbers::cost(const EvaluatedNumber& number) noexcept {
  if (number.state_.form != EvaluatedNumber::Form::wide) return 0;
  const DecimalDigits& shortest = number.state_.payload.wide->shortest;
  const int places = shortest.size() + (shortest.point < 0 ? -shortest.point : shortest.point);
  return 48 + static_cast<std::size_t>(places) / 2;
}

TFPP_INLINE BigNumber Numbers::operand(const EvaluatedNumber& number) {
  const EvaluatedNumber::State& state = number.state_;
  BigNumber out{{}, state.exponent, state.exponent, state.precision};
  if (!number.is_small()) {
    out = state.payload.wide->magnitude;
  } else if (!number.is_zero()) {
    out.words.push_back(static_cast<std::uint64_t>(number.compact().magnitude()));
  }
  out.is_negative = number.is_negative();
  return out;
}

TFPP_INLINE Numbers::Result Numbers::from_result(BigNumber number) {
  if (number.words.empty()) return zero(false, number.precision);
  const int top = number.width() + number.twos;
  if (top > max_bits || top <= -max_bits) return std::nullopt;
  const BigNumbers& library = *linked<BigNumbers>;
  DecimalDigits shortest = library.shortest_digits(number);
  if (shortest.size() <= SmallNumber::max_digits) {
    std::int64_t mantissa = 0;
    std::from_chars(shortest.digits.data(), shortest.digits.data() + shortest.size(), mantissa);
    const SmallNumber::Result compact =
        SmallNumber::make(number.is_negative ? -mantissa : mantissa,
                          shortest.point - shortest.size(), number.precision);
    if (compact && library.order(operand(EvaluatedNumber(*compact)), number) == 0)
      return EvaluatedNumber(*compact);
  }
  EvaluatedNumber out = zero(std::exchange(number.is_negative, false), number.precision);
  out.state_.exponent = static_cast<std::int16_t>(number.twos);
  out.state_.payload.wide = new WideNumber{&library, std::move(number), std::move(shortest)};
  out.state_.form = EvaluatedNumber::Form::wide;
  return out;
}

TFPP_INLINE Numbers::Result Numbers::from_decimal(std::string_view digits, int tens, int twos) {
  constexpr auto is_far = [](int exponent) {
    return exponent < -2 * max_bits || exponent > 2 * max_bits;
  };
  if (digits.size() > std::size_t{max_bits} || is_far(tens) || is_far(twos)) return std::nullopt;
  if (const std::size_t dot = digits.find('.'); dot != std::string_view::npos)
    tens -= static_cast<int>(digits.size() - dot - 1);
  for (; !digits.empty() && digits.back() <= '0'; digits.remove_suffix(1))
    tens += digits.back() == '0' ? 1 : 0;
  std::int64_t mantissa = 0;
  bool fits = twos == 0;
  for (const char digit : digits) {
    fits = fits && mantissa <= SmallNumber::max_mantissa / 10;
    if (fits && digit != '.') mantissa = mantissa * 10 + (digit - '0');
  }
  if (const auto compact = SmallNumber::make(mantissa, tens, SmallNumber::parsed_bits);
      fits && compact)
    return EvaluatedNumber(*compact);
  if (!has_library()) return std::nullopt;
  std::string values;
  for (const char digit : digits) {
    if (digit != '.') values += static_cast<char>(digit - '0');
  }
  BigNumber number = linked<BigNumbers>->from_digits(values, 10);
  // A digit has more than three bits. This spares the work for a number far out of range.
  if (const int places = static_cast<int>(values.size());
      3 * tens + twos > max_bits || (tens + places < 0 && 3 * (tens + places) + twos < -max_bits))
    return std::nullopt;
  number.twos += tens + twos;
  number.fives = tens;
  number.precision = SmallNumber::parsed_bits;
  return from_result(linked<BigNumbers>->rounded(number));
}

TFPP_INLINE Numbers::Result Numbers::from_digits(std::string_view digits, int base,
                                                 bool is_negative) {
  while (digits.starts_with('\0')) digits.remove_prefix(1);
  if (digits.size() > std::size_t{max_bits}) return std::nullopt;
  std::int64_t value = 0;
  bool fits = true;
  for (const char digit : digits) {
    fits = fits && !TFPP_MULTIPLY_OVERFLOWS(value, base, value) &&
           !TFPP_ADD_OVERFLOWS(value, static_cast<unsigned char>(digit), value);
  }
  if (fits) {
    if (const auto compact =
            SmallNumber::make(is_negative ? -value : value, 0, SmallNumber::integer_bits))
      return EvaluatedNumber(*compact);
  }
  if (!has_library()) return std::nullopt;
  BigNumber number = linked<BigNumbers>->from_digits(digits, base);
  if (number.precision < SmallNumber::integer_bits) number.precision = SmallNumber::integer_bits;
  number.is_negative = is_negative;
  return from_result(std::move(number));
}

TFPP_INLINE Numbers::Result Numbers::from_double(double value) {
  constexpr int precision = SmallNumber::double_bits;
  const bool has_minus = FloatBits(value).has_minus();
  if (FloatBits(value).is_infinite()) return infinity(has_minus, precision);
  if (value == 0) return zero(has_minus, precision);
  int twos = 0;
  auto odd = static_cast<std::int64_t>(
      TFPP_MATH(ldexp)(TFPP_MATH(frexp)(has_minus ? -value : value, &twos), precision));
  for (twos -= precision; odd % 2 == 0; odd /= 2) ++twos;
  // 1/2 is 5/10.
  const auto mantissa =
      twos < 0 ? SmallNumber::scaled(odd, -twos, 5) : SmallNumber::scaled(odd, twos, 2);
  if (mantissa) {
    if (const auto compact =
            SmallNumber::make(has_minus ? -*mantissa : *mantissa, twos < 0 ? twos : 0, precision))
      return EvaluatedNumber(*compact);
  }
  if (!has_library()) return std::nullopt;
  return from_result({{static_cast<std::uint64_t>(odd)}, twos, 0, precision, has_minus});
}

TFPP_INLINE double Numbers::nearest_double(const EvaluatedNumber& number) {
  constexpr double endless = std::numeric_limits<double>::infinity();
  if (number.is_infinite()) return number.is_negative() ? -endless : endless;
  if (number.is_small()) return text::nearest_double(number.text()).value_or(0);
  return number.state_.payload.wide->library->nearest_double(operand(number));
}

TFPP_INLINE DecimalDigits Numbers::shortest_digits(const EvaluatedNumber& number) {
  if (!number.is_small()) return number.state_.payload.wide->shortest;
  return DecimalDigits::of(std::to_string(number.compact().magnitude()), number.state_.exponent);
}

TFPP_INLINE std::optional<DecimalDigits> Numbers::exact_digits(const EvaluatedNumber& number) {
  if (number.is_small() && number.compact().is_binary()) return shortest_digits(number);
  if (!has_library()) return std::nullopt;
  return linked<BigNumbers>->exact_digits(operand(number));
}

TFPP_INLINE std::optional<BigNumber> Numbers::exact_bits(const EvaluatedNumber& number) {
  BigNumber out = operand(number);
  if (out.fives == 0) return out;
  if (const std::optional<std::int64_t> value = magnitude(number).integer()) {
    out.words.front() = static_cast<std::uint64_t>(*value);
    out.twos = out.fives = 0;
    return out;
  }
  if (!has_library()) return std::nullopt;
  return linked<BigNumbers>->rounded(out);
}

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/arithmetic.ipp>
#endif
