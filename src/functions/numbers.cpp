// SPDX-License-Identifier: BSL-1.0
// Implements BigNumbers with Boost.Multiprecision. Its integers do the arithmetic, because its
// floating-point types fix their precision at compile time.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>

// Otherwise Boost 1.81 defines std::numeric_limits<__float128>, which libstdc++ has too.
#define BOOST_CSTDFLOAT_NO_LIBQUADMATH_SUPPORT
#include <boost/multiprecision/cpp_int.hpp>

#include <algorithm>
#include <cmath>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail::boost_numbers {
namespace {

using Integer = boost::multiprecision::number<boost::multiprecision::cpp_int_backend<>,
                                              boost::multiprecision::et_off>;

/// The number `magnitude * 2^exponent`, with a sign.
struct Binary {
  Integer magnitude{};
  int exponent = 0;
  bool is_negative = false;
};

int width_of(const Integer& value) {
  return value.is_zero() ? 0 : static_cast<int>(msb(value)) + 1;
}

Integer power_of_five(int exponent) { return pow(Integer(5), static_cast<unsigned>(exponent)); }

/// Returns true if any of the lowest `count` bits is set.
bool has_bits_below(const Integer& value, int count) {
  return !value.is_zero() && static_cast<int>(lsb(value)) < count;
}

/// Rounds to the nearest multiple of `2^unit`.
void round_to_unit(Binary& number, int unit) {
  const int dropped = unit - number.exponent;
  if (dropped <= 0) return;
  const bool has_half = bit_test(number.magnitude, static_cast<unsigned>(dropped - 1));
  const bool has_more = has_bits_below(number.magnitude, dropped - 1);
  number.magnitude >>= dropped;
  number.exponent = unit;
  if (has_half && (has_more || bit_test(number.magnitude, 0))) ++number.magnitude;
}

int unit_for(const Binary& number, int precision) {
  return number.exponent + width_of(number.magnitude) - precision;
}

/// Divides to more than `precision` bits. The last one tells if there is a remainder, so that the
/// result rounds as the exact quotient does.
void divide_by(Binary& number, const Integer& divisor, int precision) {
  const int shift = std::max(0, precision + 2 + width_of(divisor) - width_of(number.magnitude));
  Integer left;
  divide_qr(number.magnitude << shift, divisor, number.magnitude, left);
  number.magnitude <<= 1;
  if (!left.is_zero()) ++number.magnitude;
  number.exponent -= shift + 1;
}

Binary value_of(const BigNumber& number) {
  Binary out{{}, number.twos, number.is_negative};
  for (std::size_t i = number.words.size(); i > 0; --i) {
    out.magnitude <<= 64;
    out.magnitude += number.words[i - 1];
  }
  if (number.fives > 0) out.magnitude *= power_of_five(number.fives);
  if (number.fives < 0) divide_by(out, power_of_five(-number.fives), number.precision);
  round_to_unit(out, unit_for(out, number.precision));
  return out;
}

BigNumber result_of(Binary number, int precision) {
  round_to_unit(number, unit_for(number, precision));
  if (number.magnitude.is_zero()) return {.precision = precision};
  const int zeros = static_cast<int>(lsb(number.magnitude));
  BigNumber out{{}, number.exponent + zeros, 0, precision, number.is_negative};
  export_bits(number.magnitude >> zeros, std::back_inserter(out.words), 64, false);
  return out;
}

Binary exact_sum(const Binary& a, const Binary& b) {
  const int exponent = std::min(a.exponent, b.exponent);
  Integer total = a.magnitude << (a.exponent - exponent);
  const Integer other = b.magnitude << (b.exponent - exponent);
  if (a.is_negative == b.is_negative) {
    total += other;
  } else {
    total -= other;
  }
  return {abs(total), exponent, a.is_negative != (total.sign() < 0)};
}

/// Returns the digits of `magnitude * 2^exponent` up to `decimals` places. If more follow, a final
/// 1 stands for them.
DecimalDigits digits_of(const Integer& magnitude, int exponent, int decimals) {
  if (exponent >= 0) return DecimalDigits::of((magnitude << exponent).str(), 0);
  const int places = std::min(decimals, -exponent);
  const int dropped = -exponent - places;
  const std::string digits = ((magnitude * power_of_five(places)) >> dropped).str();
  return DecimalDigits::of(digits + (has_bits_below(magnitude, dropped) ? '1' : '0'), -places - 1);
}

/// Cuts `number` after the first digit in which it differs from a bound that it may not cross.
/// @param may_touch whether the result may equal a bound
void shorten(DecimalDigits& number, const DecimalDigits& low, const DecimalDigits& high,
             bool may_touch) {
  for (int kept = 1; kept <= number.size(); ++kept) {
    const char digit = number.at(kept - 1);
    const char highest = high.at(kept - 1);
    const bool is_room_below = digit != low.at(kept - 1) || (may_touch && kept == low.size());
    const bool is_room_above =
        digit != highest && (may_touch || highest - digit > 1 || kept < high.size());
    if (is_room_below) return is_room_above ? number.round(kept) : number.round_down(kept);
    if (is_room_above) return number.round_up(kept);
  }
}

class Library final : public BigNumbers {
 public:
  [[nodiscard]] BigNumber from_digits(std::string_view digits, int base) const override {
    Binary out;
    for (const char digit : digits) {
      out.magnitude *= base;
      out.magnitude += static_cast<int>(static_cast<unsigned char>(digit));
    }
    const int precision = width_of(out.magnitude);
    return result_of(std::move(out), precision);
  }

  [[nodiscard]] BigNumber rounded(const BigNumber& number) const override {
    return result_of(value_of(number), number.precision);
  }

  [[nodiscard]] BigNumber truncated(const BigNumber& number) const override {
    Binary out = value_of(number);
    if (out.exponent < 0) out.magnitude >>= -std::exchange(out.exponent, 0);
    return result_of(std::move(out), number.precision);
  }

  [[nodiscard]] BigNumber sum(const BigNumber& a, const BigNumber& b,
                              int precision) const override {
    return result_of(exact_sum(value_of(a), value_of(b)), precision);
  }

  [[nodiscard]] BigNumber product(const BigNumber& a, const BigNumber& b,
                                  int precision) const override {
    const Binary left = value_of(a);
    const Binary right = value_of(b);
    return result_of({left.magnitude * right.magnitude, left.exponent + right.exponent,
                      a.is_negative != b.is_negative},
                     precision);
  }

  [[nodiscard]] BigNumber quotient(const BigNumber& a, const BigNumber& b,
                                   int precision) const override {
    Binary out = value_of(a);
    const Binary divisor = value_of(b);
    divide_by(out, divisor.magnitude, precision);
    out.exponent -= divisor.exponent;
    out.is_negative = a.is_negative != b.is_negative;
    return result_of(std::move(out), precision);
  }

  [[nodiscard]] std::strong_ordering order(const BigNumber& a, const BigNumber& b) const override {
    Binary opposite = value_of(b);
    opposite.is_negative = !opposite.is_negative;
    const Binary difference = exact_sum(value_of(a), opposite);
    if (difference.magnitude.is_zero()) return std::strong_ordering::equal;
    return difference.is_negative ? std::strong_ordering::less : std::strong_ordering::greater;
  }

  [[nodiscard]] double nearest_double(const BigNumber& number) const override {
    using Limits = std::numeric_limits<double>;
    Binary out = value_of(number);
    round_to_unit(out,
                  std::max(unit_for(out, Limits::digits), Limits::min_exponent - Limits::digits));
    const double magnitude =
        std::ldexp(static_cast<double>(out.magnitude.convert_to<std::uint64_t>()), out.exponent);
    return out.is_negative ? -magnitude : magnitude;
  }

  [[nodiscard]] DecimalDigits exact_digits(const BigNumber& number) const override {
    const Binary value = value_of(number);
    return digits_of(value.magnitude, value.exponent, -value.exponent);
  }

  [[nodiscard]] DecimalDigits shortest_digits(const BigNumber& number) const override {
    const Binary value = value_of(rounded(number));
    // Count in halves of the last bit. Go takes the same distance to both bounds, even at a power
    // of two, where the next lower number is closer.
    const int half = unit_for(value, number.precision) - 1;
    const Integer halves = value.magnitude << (value.exponent - half);
    // Three bits are less than one digit.
    const int decimals = 4 - half / 3;
    DecimalDigits out = digits_of(halves, half, decimals);
    shorten(out, digits_of(halves - 1, half, decimals), digits_of(halves + 1, half, decimals),
            !bit_test(halves, 1));
    return out;
  }
};

constexpr Library library;

TFPP_AT_START(link_numbers) { static const tfpp::detail::Link<BigNumbers> link(library); }

}  // namespace
}  // namespace tfpp::detail::boost_numbers
