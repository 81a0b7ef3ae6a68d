// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_expressions.hpp"
#include "measure_time.hpp"
#include "report.hpp"
#include "warm_memory.hpp"
#include "workload_tfpp.hpp"
#include <tfpp/check.hpp>

#include <cstddef>
#include <vector>

namespace bench {

/// Measures `check` on the workload's document.
inline void measure_check(const Settings& settings, const WorkloadRunner&, Report& report) {
  keep_memory_warm();
  const tfpp::Document document = build_tfpp(usual_n);
  std::vector<double> seconds;
  for (std::size_t run = 0; run < 2 * settings.runs; ++run)
    seconds.push_back(seconds_of([&] { static_cast<void>(tfpp::check(document)); }));
  report.add(Row{"check", "resources/s", Bar::at_least, 100'000,
                 ratio(static_cast<double>(usual_n), minimum(seconds))});
}

}  // namespace bench
