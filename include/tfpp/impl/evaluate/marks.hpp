// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>

namespace tfpp::detail {

/// A bit set of the marks that Terraform propagates from a value to results derived from it.
enum class EvaluatedMarks : std::uint8_t { none = 0, sensitive = 1, ephemeral = 2 };

/// Returns the union of two sets of marks.
constexpr EvaluatedMarks operator|(EvaluatedMarks a, EvaluatedMarks b) noexcept {
  return static_cast<EvaluatedMarks>(static_cast<unsigned>(a) | static_cast<unsigned>(b));
}
/// Returns whether `marks` includes `mark`.
constexpr bool has_mark(EvaluatedMarks marks, EvaluatedMarks mark) noexcept {
  return (static_cast<unsigned>(marks) & static_cast<unsigned>(mark)) != 0;
}
/// Returns `marks` without `mark`.
constexpr EvaluatedMarks without_mark(EvaluatedMarks marks, EvaluatedMarks mark) noexcept {
  return static_cast<EvaluatedMarks>(static_cast<unsigned>(marks) & ~static_cast<unsigned>(mark));
}

}  // namespace tfpp::detail
