// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "sanitized.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <limits>

namespace tfpp_test {

inline double clock_seconds() {
#ifdef _WIN32
  // Here `std::clock` also measures elapsed time, but in whole milliseconds, which is too coarse.
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
#else
  return static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
#endif
}

/// Returns the CPU seconds that `work()` takes. Uses the best of several rounds to reduce noise.
template <class F>
double processor_seconds(const F& work, int rounds = 3) {
  double best = std::numeric_limits<double>::max();
  for (int round = 0; round < rounds; ++round) {
    const double start = clock_seconds();
    work();
    best = std::min(best, clock_seconds() - start);
  }
  return best;
}

/// Fails the test unless `work(count)` scales linearly. An input 50 times larger may take 400 times
/// as long; quadratic work would take 2,500 times as long. Sanitizers distort the times, so
/// they only watch one run of medium size.
template <class F>
void hold_to_linear_time(const F& work, int count) {
  if (sanitized != 1) {
    work(5 * count);
    return;
  }
  const double few = processor_seconds([&] { work(count); }, 9);
  const double many = processor_seconds([&] { work(50 * count); }, 2);
  BOOST_TEST(many < 400 * few);
}

}  // namespace tfpp_test
