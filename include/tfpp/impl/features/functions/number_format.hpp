// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/impl/evaluate/linked/decimal_digits.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Writes numbers for the verbs of `format`.
namespace tfpp::detail {
namespace number_format {

inline std::optional<std::string> whole_text(const EvaluatedNumber& number, char verb) {
  if (verb == 'd') {
    const std::optional<DecimalDigits> all = Numbers::exact_digits(number);
    if (!all) return std::nullopt;
    return all->fixed();
  }
  const std::optional<BigNumber> bits = Numbers::exact_bits(number);
  if (!bits) return std::nullopt;
  const std::string_view symbols = verb == 'X' ? "0123456789ABCDEF" : "0123456789abcdef";
  int step = verb == 'b' ? 1 : 4;
  if (verb == 'o') step = 3;
  std::string out;
  const int highest = number.is_zero() ? 0 : bits->width() + bits->twos - 1;
  for (int place = highest / step * step; place >= 0; place -= step) {
    std::size_t digit = 0;
    for (int i = step - 1; i >= 0; --i) digit = digit * 2 + (bits->bit(place + i) ? 1U : 0U);
    out += symbols[digit];
  }
  return out;
}

/// Returns how many digits remain of `all`.
inline int kept_digits(const DecimalDigits& all, char verb, int precision) {
  if (verb == 'f') return all.point + precision;
  if (verb == 'e' || verb == 'E') return precision + 1;
  return precision == 0 ? 1 : precision;
}

inline std::string scientific(DecimalDigits all, char letter, int decimals) {
  const int exponent = all.digits.empty() ? 0 : all.point - 1;
  all.point = 1;
  std::string out = all.fixed(decimals);
  out += letter;
  out += exponent < 0 ? '-' : '+';
  if (exponent > -10 && exponent < 10) out += '0';
  return out + std::to_string(exponent < 0 ? -exponent : exponent);
}

/// @param all already rounded
inline std::string laid_out(const DecimalDigits& all, char verb, int precision) {
  const int decimals = all.digits.empty() ? 0 : all.size() - 1;
  if (verb == 'f') return precision < 0 ? all.fixed() : all.fixed(precision);
  if (verb == 'e' || verb == 'E')
    return scientific(all, verb, precision < 0 ? decimals : precision);
  const int most = precision < 0 ? 6 : kept_digits(all, verb, precision);
  if (all.point > -4 && all.point <= most) return all.fixed();
  return scientific(all, verb == 'g' ? 'e' : 'E', decimals);
}

}  // namespace number_format

/// Returns the absolute value without sign, padding or prefix, as Go prints it. Returns nothing if
/// that needs `tfpp::functions` and it is not linked, or if the precision exceeds a million.
/// @param verb one of `bdoxX` for a whole number, or one of `eEfgG`
/// @param precision as for Go's `big.Float.Text`: -1 gives the fewest digits that identify the
/// number. The verbs for whole numbers ignore it.
inline std::optional<std::string> magnitude_text(const EvaluatedNumber& number, char verb,
                                                 int precision) {
  using namespace number_format;
  if (number.is_infinite()) return "Inf";
  if (std::string_view("bdoxX").contains(verb)) return whole_text(number, verb);
  if (precision > 1'000'000) return std::nullopt;
  DecimalDigits all = Numbers::shortest_digits(number);
  if (precision < 0) return laid_out(all, verb, precision);
  if (std::optional<DecimalDigits> exact = Numbers::exact_digits(number)) {
    all = std::move(*exact);
  } else if (const int kept = kept_digits(all, verb, precision);
             kept > 100 || all.is_tie_after(kept)) {
    // A number such as 0.15 differs from its digits after the 150th. That only decides a tie.
    return std::nullopt;
  }
  all.round(kept_digits(all, verb, precision));
  return laid_out(all, verb, precision);
}

}  // namespace tfpp::detail
