// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <concepts>

namespace tfpp::detail {

/// The result of `==` or `!=` on two blocks or values. C++ takes it for a `bool`, but it is not a
/// value, because `cond(a == b, ...)` would look as if Terraform compared them.
class Sameness {
 public:
  explicit Sameness(bool holds) noexcept : holds_(holds) {}
  Sameness& operator=(bool holds) noexcept { return *this = Sameness(holds); }
  operator bool() const noexcept { return holds_; }  // NOLINT(google-explicit-constructor)

  friend Sameness operator!(Sameness a) noexcept { return Sameness(!a.holds_); }
  // These take nothing else, so that `p != nullptr && *p == b` still stops early.
  template <std::same_as<Sameness> T>
  friend Sameness operator&&(T a, T b) noexcept {
    return Sameness(a.holds_ && b.holds_);
  }
  template <std::same_as<Sameness> T>
  friend Sameness operator||(T a, T b) noexcept {
    return Sameness(a.holds_ || b.holds_);
  }

 private:
  bool holds_;
};

}  // namespace tfpp::detail
