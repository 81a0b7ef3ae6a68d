// SPDX-License-Identifier: BSL-1.0
// Long tests run an eighth of their inputs, unless TFPP_TEST_EXHAUSTIVE is 1.
#pragma once

#include "hostile_text.hpp"
#include "preconditions.hpp"

#include <cstddef>

namespace tfpp_test {

/// Returns how many inputs there are for each one that runs.
inline std::size_t sample_stride() {
  static const bool is_exhaustive = environment_variable("TFPP_TEST_EXHAUSTIVE") == "1";
  return is_exhaustive ? 1 : 8;
}

/// Returns how many of `count` random inputs to run.
inline std::size_t sampled(std::size_t count) {
  return (count + sample_stride() - 1) / sample_stride();
}

/// Chooses among listed inputs: the first, and others by the seed.
///
///     Sample sample;
///     for (const char* input : inputs) {
///       if (sample.skips()) continue;
class Sample {
 public:
  /// Returns whether to leave out the next input.
  bool skips() { return asked_++ != 0 && random_.between<std::size_t>(1, sample_stride()) != 1; }

 private:
  Random random_{0};
  std::size_t asked_ = 0;
};

}  // namespace tfpp_test
