// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstdint>
#include <initializer_list>
#include <limits>

/// Powers and logarithms of doubles, with the results of Go on x86-64.
///
/// The C library often differs from Go in the last bit, which Terraform prints and `ceil`
/// magnifies. These functions therefore use Go's approximations and round at the same steps. The
/// compiler's built-in functions spare every user of the evaluator `<cmath>`.
namespace tfpp::detail::functions::powers {

inline constexpr double endless = std::numeric_limits<double>::infinity();

/// Multiplies, and keeps the compiler from fusing the product with a later sum.
inline double times(double a, double b) {
  const volatile double product = a * b;
  return product;
}

/// Returns whether the processor takes subnormal numbers for 0, as it does after `-ffast-math`.
inline bool drops_subnormals() {
  const volatile double least_normal = (std::numeric_limits<double>::min)();
  const volatile double half = times(least_normal, 0.5);
  return times(half, 2) != least_normal;
}

inline double polynomial(double x, std::initializer_list<double> coefficients) {
  double total = 0;
  for (const double coefficient : coefficients) total = times(total, x) + coefficient;
  return total;
}

/// Returns the natural logarithm by the method and coefficients of fdlibm.
inline double logarithm(double x) {
  if (x <= 0 || x == endless) return TFPP_MATH(log)(x);
  // Go reads a subnormal number as if it had a leading 1.
  constexpr double least_normal = (std::numeric_limits<double>::min)();
  int twos = 0;
  double scaled = TFPP_MATH(frexp)(x < least_normal ? x + least_normal : x, &twos);
  if (x < least_normal) --twos;
  if (scaled <= 0x1.6a09e667f3bcdp-1) {  // the square root of 1/2
    scaled *= 2;
    --twos;
  }
  const double offset = scaled - 1;
  const double ratio = offset / (2 + offset);
  const double square = times(ratio, ratio);
  const double fourth = times(square, square);
  const double odd_terms = polynomial(fourth, {0x1.2f112df3e5244p-3, 0x1.7466496cb03dep-3,
                                               0x1.2492494229359p-2, 0x1.5555555555593p-1});
  const double even_terms =
      polynomial(fourth, {0x1.39a09d078c69fp-3, 0x1.c71c51d8e78afp-3, 0x1.999999997fa04p-2});
  const double series = times(square, odd_terms) + times(fourth, even_terms);
  const double half_square = times(offset / 2, offset);
  // The two constants add up to the logarithm of 2.
  const double tail = times(ratio, half_square + series) + times(twos, 0x1.a39ef35793c76p-33);
  return times(twos, 0x1.62e42feep-1) - ((half_square - tail) - offset);
}

/// Returns `e^x` by the method of Naoki Shibata, with fused multiply-add.
/// @pre The result is far from the limits of a double.
inline double exponential(double x) {
  const double twos = TFPP_MATH(nearbyint)(times(x, 0x1.71547652b82fep0));
  // The two constants add up to the logarithm of 2.
  const double reduced = TFPP_MATH(fma)(-twos, 0x1.62e42fefa3p-1, x);
  const double sixteenth = TFPP_MATH(fma)(-twos, 0.28235290563031577122588e-12, reduced) / 16;
  double series = 0;
  for (const double factorial : {40320.0, 5040.0, 720.0, 120.0, 24.0, 6.0, 2.0, 1.0})
    series = TFPP_MATH(fma)(series, sixteenth, 1 / factorial);
  // Square four times, while keeping the leading 1 apart.
  double excess = times(series, sixteenth);
  for (int i = 0; i < 3; ++i) excess = times(excess, excess + 2);
  return TFPP_MATH(ldexp)(TFPP_MATH(fma)(excess, excess + 2, 1), static_cast<int>(twos));
}

/// Returns `(factor * x^count)`, or its reciprocal. Powers of two are kept apart, so that only the
/// final result can overflow.
inline double repeated_product(double factor, double x, std::uint64_t count, bool is_reciprocal) {
  int twos = 0;
  int square_twos = 0;
  double square = TFPP_MATH(frexp)(x, &square_twos);
  for (; count != 0; count /= 2) {
    const bool is_out_of_range = square_twos < -4096 || square_twos > 4096;
    if (is_out_of_range || count % 2 != 0) twos += square_twos;
    if (is_out_of_range) break;
    if (count % 2 != 0) factor = times(factor, square);
    int carried = 0;
    square = TFPP_MATH(frexp)(times(square, square), &carried);
    square_twos = 2 * square_twos + carried;
  }
  return is_reciprocal ? TFPP_MATH(ldexp)(1 / factor, -twos) : TFPP_MATH(ldexp)(factor, twos);
}

inline double power(double x, double y) {
  if (y == 1) return x;
  const double size = TFPP_MATH(fabs)(y);
  double count = TFPP_MATH(floor)(size);
  double fraction = size - count;
  // These give 0, 1, an infinity or NaN, on which Go and C agree.
  if (x == 0 || x == 1 || TFPP_MATH(fabs)(x) == endless || size >= 0x1p63 ||
      (x < 0 && fraction != 0))
    return TFPP_MATH(pow)(x, y);
  if (size == 0.5) return y > 0 ? TFPP_MATH(sqrt)(x) : 1 / TFPP_MATH(sqrt)(x);
  if (fraction > 0.5) {
    fraction -= 1;
    count += 1;
  }
  const double factor = fraction == 0 ? 1 : exponential(times(fraction, logarithm(x)));
  return repeated_product(factor, x, static_cast<std::uint64_t>(count), y < 0);
}

}  // namespace tfpp::detail::functions::powers
