// SPDX-License-Identifier: BSL-1.0
#pragma once

// `std::swap` and `std::exchange` instantiate dozens of type traits for each type. These versions
// instantiate none, which keeps <tfpp/tfpp.hpp> fast to compile. Moving a `T` must not throw.

namespace tfpp::detail {

/// Swaps `a` and `b`.
template <class T>
constexpr void swap_values(T& a, T& b) noexcept {
  T old = static_cast<T&&>(a);
  a = static_cast<T&&>(b);
  b = static_cast<T&&>(old);
}

/// Assigns `value` to `target` and returns the previous value.
template <class T>
constexpr T exchange_value(T& target, T value) noexcept {
  swap_values(target, value);
  return value;
}

}  // namespace tfpp::detail
