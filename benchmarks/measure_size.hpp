// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_time.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"
#include "workload_runner.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

namespace bench {

/// Measures the memory needed to build, load and stream a document.
inline void measure_memory(const Settings& settings, const WorkloadRunner& runner, Report& report) {
  const std::size_t n = settings.quick ? 10'000 : 100'000;
  const std::string scratch = settings.work_directory + "/streamed.tf.json";
  const auto grown = [&](const std::string& name) {
    Samples small;
    Samples large;
    for (std::size_t run = 0; run < 3; ++run) {
      runner.run(small, name, 100, 1, scratch);
      runner.run(large, name, n, 1, scratch);
    }
    std::filesystem::remove(scratch);
    return difference(median(large.peak), median(small.peak));
  };
  Samples small;
  Samples large;
  runner.run(small, "handwritten", 100);
  runner.run(large, "handwritten", n);
  const Measured text = difference(median(large.bytes), median(small.bytes));

  const auto loaded = [&] {
    const auto peak_of = [&](std::size_t count) {
      Samples written;
      Samples read;
      runner.run(written, "handwritten", count, 1, scratch);
      runner.run(read, "tfpp-load-file", count, 1, scratch);
      return median(read.peak);
    };
    const Measured peak = difference(peak_of(n), peak_of(100));
    std::filesystem::remove(scratch);
    return peak;
  };

  const std::string size = ", N = " + std::to_string(n);
  report.add({"memory to hold, per byte of pretty text" + size, "x", Bar::at_most, 1.5,
              ratio(grown("tfpp-hold"), text),
              runner.knows("tfpp-hold") ? "" : missing("tfpp-hold")});
  report.add(
      {"  the same, tuned Boost.JSON tree", "x", Bar::none, 0, ratio(grown("boost-hold"), text)});
  Samples saved;
  runner.run(saved, "tfpp-save", n);
  report.add({"peak memory of a program that builds and saves, per byte of text" + size, "x",
              Bar::at_most, 1.6, ratio(median(saved.peak), median(saved.bytes))});
  report.add({"memory of a loaded document, per byte of pretty text" + size, "x", Bar::at_most, 3,
              ratio(loaded(), text),
              runner.knows("tfpp-load-file") ? "" : missing("tfpp-load-file")});
  report.add({"memory to stream" + size, "MiB", Bar::at_most, 4,
              ratio(grown("tfpp-stream"), 1024.0 * 1024),
              runner.knows("tfpp-stream") ? "" : missing("tfpp-stream")});
  report.add({"pretty text, bytes per resource" + size, "", Bar::none, 0,
              ratio(median(large.bytes), static_cast<double>(n))});
}

/// Returns the configured memory limit, capped at the machine's memory.
inline double memory_limit(const Settings& settings) {
  constexpr double gib = 1024.0 * 1024 * 1024;
  double limit = settings.memory_limit_gib * gib;
  std::ifstream lines("/proc/meminfo");
  std::string word;
  while (lines >> word) {
    double kib = 0;
    if (word == "MemAvailable:" && lines >> kib) limit = std::min(limit, 0.9 * 1024 * kib);
  }
  return limit;
}

/// How an implementation scales. Each vector has one element per size.
struct Growth {
  std::vector<Measured> times;
  std::vector<Measured> peaks;
};

/// Measures the time per resource, excluding startup. Times whole processes so that page faults
/// count. Sizes grow tenfold for as long as they fit in memory.
inline Growth grow(const Settings& settings, const WorkloadRunner& runner, const std::string& name,
                   const std::vector<std::size_t>& sizes) {
  const std::size_t small_n = 100;
  Samples small;
  for (std::size_t run = 0; run < settings.runs; ++run) runner.run(small, name, small_n);
  const double start = median(small.cpu).value_or(0) * static_cast<double>(small_n);

  Growth growth;
  const double limit = memory_limit(settings);
  for (const std::size_t n : sizes) {
    Samples samples;
    const bool fits = growth.peaks.empty() || 10 * growth.peaks.back().value_or(limit) < limit;
    // Long runs need fewer repetitions.
    const std::size_t runs =
        n < 1'000'000 ? settings.runs : std::min<std::size_t>(settings.runs, 3);
    for (std::size_t run = 0; fits && run < runs; ++run) runner.run(samples, name, n);
    Measured time = median(samples.cpu);
    if (time) time = (*time * static_cast<double>(n) - start) / static_cast<double>(n - small_n);
    growth.times.push_back(time);
    growth.peaks.push_back(median(samples.peak));
  }
  return growth;
}

inline void measure_growth(const Settings& settings, const WorkloadRunner& runner, Report& report) {
  const auto sizes = settings.quick ? std::vector<std::size_t>{1'000, 10'000}
                                    : std::vector<std::size_t>{1'000, 10'000, 100'000, 1'000'000};
  const std::size_t base = settings.quick ? 0 : 1;
  Table times{"ns per resource as N grows (whole process, CPU, minus N = 100)", {}, {}};
  Table peaks{"peak memory in MiB as N grows", {}, {}};
  for (const std::size_t n : sizes) {
    times.columns.push_back(std::to_string(n));
    peaks.columns.push_back(std::to_string(n));
  }
  Row goal{"growth: exponent from N = " + times.columns[base] + " to " + times.columns.back(),
           "",
           Bar::at_most,
           1.05,
           {}};
  Row handwritten{"  the same, hand-written writer", "", Bar::none, 0, {}};
  for (const std::string& name : rivals) {
    if (!runner.knows(name)) continue;
    Growth growth = grow(settings, runner, name, sizes);
    Measured exponent = ratio(growth.times.back(), growth.times[base]);
    if (exponent) exponent = 1 + std::log(*exponent) / std::log(sizes.back() / sizes[base]);
    if (name == "tfpp") goal.measured = exponent;
    if (name == "handwritten") handwritten.measured = exponent;
    for (Measured& peak : growth.peaks) peak = ratio(peak, 1024.0 * 1024);
    times.rows.emplace_back(name, growth.times);
    peaks.rows.emplace_back(name, growth.peaks);
  }
  report.add(goal);
  report.add(handwritten);
  report.add(std::move(times));
  report.add(std::move(peaks));
}

}  // namespace bench
