// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/access.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {

/// Limits the work of evaluation. Once the budget is exhausted, all remaining results are unknown,
/// so even deeply nested loops finish quickly.
///
///     EvaluationBudget budget(10);
///     budget.spend(4);  // true
///     budget.spend(7);  // false, and the budget is now exhausted
class EvaluationBudget {
 public:
  /// The default: enough for realistic expressions, and exhausted in under a second.
  static constexpr std::size_t default_steps = 1U << 20U;

  explicit EvaluationBudget(std::size_t steps = default_steps) noexcept : steps_(steps) {}

  /// Deducts `steps`. If too few are left, empties the budget and returns false.
  bool spend(std::size_t steps = 1) noexcept;
  /// Returns true if no steps are left.
  [[nodiscard]] bool is_exhausted() const noexcept { return steps_ == 0; }

 private:
  friend struct detail::Access;

  /// Returns the steps that are left.
  [[nodiscard]] std::size_t left() const noexcept { return steps_; }
  /// Exhausts the budget because the thread's stack is nearly full.
  void stop_for_stack() noexcept {
    steps_ = 0;
    lacks_stack_ = true;
  }
  [[nodiscard]] bool has_stopped_for_stack() const noexcept { return lacks_stack_; }

  std::size_t steps_;
  bool lacks_stack_ = false;
};

/// The steps that building a part of a value costs. A step stands for at most 50 bytes and 180 ns.
namespace detail::cost {

inline constexpr std::size_t collection = 8;
inline constexpr std::size_t element = 3;
inline constexpr std::size_t member = 7;
inline constexpr std::size_t string = 2;

/// Returns the steps for copying and normalizing `text`.
constexpr std::size_t of_text(std::string_view text) noexcept {
  std::size_t steps = text.size() / 16;
  for (const char c : text) steps += static_cast<unsigned char>(c) >= 0xC0 ? 2U : 0U;
  return steps;
}

}  // namespace detail::cost
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/budget.ipp>
#endif
