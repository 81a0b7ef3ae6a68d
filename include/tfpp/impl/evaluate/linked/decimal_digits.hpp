// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <utility>

namespace tfpp::detail {

/// A magnitude in decimal: `0.digits * 10^point`. The digits neither start nor end with 0, so zero
/// has none.
struct DecimalDigits {
  std::string digits{};
  int point = 0;

  /// Returns `whole * 10^exponent`.
  /// @param whole digits without leading zeros, or "0"
  static DecimalDigits of(std::string whole, int exponent) {
    const int size = static_cast<int>(whole.size());
    DecimalDigits out{std::move(whole), size + exponent};
    out.round_down(size);
    return out;
  }

  [[nodiscard]] int size() const noexcept { return static_cast<int>(digits.size()); }
  /// Returns '0' outside of the digits.
  [[nodiscard]] char at(int i) const noexcept {
    return i >= 0 && i < size() ? digits[static_cast<std::size_t>(i)] : '0';
  }
  [[nodiscard]] bool is_tie_after(int kept) const noexcept {
    return kept + 1 == size() && at(kept) == '5';
  }

  void round_down(int kept) {
    while (kept > 0 && at(kept - 1) == '0') --kept;
    digits.resize(static_cast<std::size_t>(kept));
    if (kept == 0) point = 0;
  }
  void round_up(int kept) {
    if (kept >= size()) return;
    while (at(kept - 1) == '9') --kept;
    digits.resize(static_cast<std::size_t>(kept));
    if (kept == 0) {
      digits += '0';
      ++point;
    }
    ++digits.back();
  }
  /// Rounds to the nearest, and a tie to an even digit. `kept` may be negative.
  void round(int kept) {
    if (kept >= size()) return;
    if (is_tie_after(kept) ? at(kept - 1) % 2 != 0 : at(kept) >= '5') return round_up(kept);
    round_down(kept < 0 ? 0 : kept);
  }

  /// Writes the digits without an exponent, and cuts or pads the fraction to `decimals` digits.
  [[nodiscard]] std::string fixed(int decimals) const {
    std::string out;
    for (int i = point > 0 ? 0 : point - 1; i < point + decimals; ++i) {
      if (i == point) out += '.';
      out += at(i);
    }
    return out;
  }
  /// Writes all digits without an exponent.
  [[nodiscard]] std::string fixed() const { return fixed(size() > point ? size() - point : 0); }
};

}  // namespace tfpp::detail
