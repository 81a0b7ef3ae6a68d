// SPDX-License-Identifier: BSL-1.0
// Compares the CPU times of two pieces of work within one run.
#pragma once

#include <algorithm>
#include <ctime>
#include <functional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace bench::growth {

using Seconds = double;

/// Returns the CPU time that `work` takes.
inline Seconds timed(const std::function<void()>& work) {
  const std::clock_t start = std::clock();
  work();
  return static_cast<Seconds>(std::clock() - start) / CLOCKS_PER_SEC;
}

/// Guards against timing a workload that failed early.
/// @throws std::runtime_error unless `is_expected_result`.
inline void require(bool is_expected_result) {
  if (!is_expected_result) throw std::runtime_error("the workload gave an unexpected result");
}

/// A comparison holds if `subject` takes at most `bar` times as long as `baseline`.
struct Comparison {
  std::string name;
  std::function<Seconds()> subject;
  std::function<Seconds()> baseline;
  double bar = 0;
};
using Comparisons = std::vector<Comparison>;

/// A workload builds an input of `count` items and returns the time that processing it takes.
using Workload = std::function<Seconds(int count)>;

/// The large input is this many times the size of the small input.
inline constexpr int size_ratio = 20;
/// The bar for linear work, whose ratio is about 20. Quadratic work approaches 400.
inline constexpr double linear_bar = 3.0 * size_ratio;

/// Compares `workload` on `large_count` items with the same workload on a small input.
inline Comparison linear(std::string name, const Workload& workload, int large_count) {
  return {.name = std::move(name),
          .subject = [=] { return workload(large_count); },
          .baseline = [=] { return workload(large_count / size_ratio); },
          .bar = linear_bar};
}

/// Returns the subject's time divided by the baseline's. Noise only adds time, so a subject that
/// misses the bar runs again and its best time counts.
inline double measure_ratio(const Comparison& comparison) {
  constexpr int max_runs = 3;
  constexpr Seconds shortest_reliable_time = 20e-6;
  // The first run also pays for cold caches and one-time initialization.
  const Seconds cold = comparison.baseline();
  const Seconds warm = comparison.baseline();
  const Seconds baseline = std::max(std::min(cold, warm), shortest_reliable_time);
  double ratio = comparison.subject() / baseline;
  for (int run = 1; run < max_runs && ratio > comparison.bar; ++run)
    ratio = std::min(ratio, comparison.subject() / baseline);
  return ratio;
}

}  // namespace bench::growth
