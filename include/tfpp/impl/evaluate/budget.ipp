// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE bool EvaluationBudget::spend(std::size_t steps) noexcept {
  if (steps > steps_) {
    steps_ = 0;
    return false;
  }
  steps_ -= steps;
  return true;
}

}  // namespace tfpp
