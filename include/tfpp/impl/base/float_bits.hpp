// SPDX-License-Identifier: BSL-1.0
#pragma once

// Classifies a double by its bits, because -ffast-math lets the compiler assume that it is finite.

#include <cstdint>
#include <cstring>

namespace tfpp::detail {

class FloatBits {
 public:
  explicit FloatBits(double value) noexcept { std::memcpy(&bits_, &value, sizeof value); }

  [[nodiscard]] bool has_minus() const noexcept { return (bits_ & sign) != 0; }
  /// Returns true for zero and for a subnormal number.
  [[nodiscard]] bool is_tiny() const noexcept { return (bits_ & infinity) == 0; }
  [[nodiscard]] bool is_finite() const noexcept { return (bits_ & ~sign) < infinity; }
  [[nodiscard]] bool is_infinite() const noexcept { return (bits_ & ~sign) == infinity; }
  [[nodiscard]] bool is_nan() const noexcept { return (bits_ & ~sign) > infinity; }

 private:
  static constexpr std::uint64_t sign = 0x8000'0000'0000'0000U;
  static constexpr std::uint64_t infinity = 0x7FF0'0000'0000'0000U;

  std::uint64_t bits_ = 0;
};

}  // namespace tfpp::detail
