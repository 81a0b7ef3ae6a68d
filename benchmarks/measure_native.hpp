// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_load.hpp"
#include "workload_tfpp.hpp"
#include <tfpp/write_hcl.hpp>

#include <cstddef>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

namespace bench {

struct NativeSpeeds {
  /// In MB/s.
  Measured reading;
  Measured writing;
};

inline NativeSpeeds native_speeds(std::size_t n, std::size_t runs) {
  const tfpp::Document document = build_tfpp(n);
  std::vector<double> reading;
  std::vector<double> writing;
  Measured megabytes;
  for (std::size_t run = 0; run < runs; ++run) {
    std::string text;
    writing.push_back(seconds_of([&] { text = tfpp::to_hcl(document); }));
    megabytes = static_cast<double>(text.size()) / 1e6;
    reading.push_back(seconds_of([&] {
      if (!tfpp::load(std::move(text), {.name = "main.tf"}))
        throw std::runtime_error("unexpected load result");
    }));
  }
  return {ratio(megabytes, minimum(reading)), ratio(megabytes, minimum(writing))};
}

/// Returns the peak memory of a process that loads the workload, per byte of text.
inline Measured native_memory(const Settings& settings, const WorkloadRunner& runner) {
  const std::string path = settings.work_directory + "/workload.tf";
  const auto peak_of = [&](std::size_t n) {
    Samples written;
    Samples read;
    runner.run(written, "tfpp-native", n, 1, path);
    runner.run(read, "tfpp-load-file", n, 1, path);
    return median(read.peak);
  };
  const Measured small = peak_of(100);
  const Measured growth = difference(peak_of(100'000), small);
  const auto size = static_cast<double>(std::filesystem::file_size(path));
  std::filesystem::remove(path);
  return ratio(growth, size);
}

/// Measures reading and writing the workload in native syntax.
inline void measure_native(const Settings& settings, const WorkloadRunner& runner, Report& report) {
  report.add(Row{"native syntax: memory to load, per byte of text", "x", Bar::at_most, 3,
                 native_memory(settings, runner)});
  keep_memory_warm();
  const NativeSpeeds usual = native_speeds(usual_n, 4 * settings.runs);
  const NativeSpeeds large = native_speeds(10 * usual_n, settings.runs);
  report.add(Row{"native syntax: reading", "MB/s", Bar::at_least, 150, usual.reading});
  report.add(Row{"native syntax: writing", "MB/s", Bar::at_least, 1000, usual.writing});
  report.add(Row{"  reading, time per byte at ten times the size", "x", Bar::at_most, 1.5,
                 ratio(usual.reading, large.reading)});
  report.add(Row{"  writing, time per byte at ten times the size", "x", Bar::at_most, 1.5,
                 ratio(usual.writing, large.writing)});
}

}  // namespace bench
