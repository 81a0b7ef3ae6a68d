// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_expressions.hpp"
#include "measure_time.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"
#include "warm_memory.hpp"
#include "workload_handwritten.hpp"
#include "workload_mixed.hpp"
#include "workload_runner.hpp"
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/load.hpp>

#include <boost/json.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace bench {

#ifdef TFPP_SEPARATE_COMPILATION
inline constexpr double load_bar = 0.85;
#else
inline constexpr double load_bar = 1.0;
#endif

/// Times one load, excluding the copy of the text that the document keeps.
inline double seconds_to_load(const std::string& text, bool is_fine = true) {
  std::string copy = text;
  return seconds_of([&] {
    const tfpp::Loaded loaded = tfpp::load(std::move(copy));
    if (static_cast<bool>(loaded) != is_fine) throw std::runtime_error("unexpected load result");
  });
}

inline double seconds_to_parse(const std::string& text) {
  return seconds_of([&] {
    boost::json::monotonic_resource memory;
    const boost::json::value root = boost::json::parse(text, &memory);
    if (!root.is_structured()) throw std::runtime_error("unexpected parse result");
  });
}

inline double seconds_to_parse_with_default_allocator(const std::string& text) {
  return seconds_of([&] {
    if (!boost::json::parse(text).is_structured())
      throw std::runtime_error("unexpected parse result");
  });
}

/// Adds the rows that compare the total time for `texts` with that of Boost.JSON's parser.
inline void measure_texts(const Settings& settings, const std::vector<std::string>& texts,
                          const std::string& name, double bar, Report& report) {
  std::vector<double> load(4 * settings.runs);
  std::vector<double> usual(load.size());
  std::vector<double> monotonic(load.size());
  for (std::size_t run = 0; run < load.size(); ++run) {
    for (const std::string& text : texts) load[run] += seconds_to_load(text);
    for (const std::string& text : texts)
      usual[run] += seconds_to_parse_with_default_allocator(text);
    for (const std::string& text : texts) monotonic[run] += seconds_to_parse(text);
  }
  report.add(Row{"load / boost::json::parse, default allocator, " + name, "x", Bar::at_most, bar,
                 ratio(minimum(load), minimum(usual))});
  report.add(Row{"load / boost::json::parse, monotonic resource, " + name, "x", Bar::none, 0,
                 ratio(minimum(load), minimum(monotonic))});
}

/// Returns the third-party `.tf.json` files in `TFPP_SHARED` that both sides read without errors.
inline std::vector<std::string> public_files() {
  const char* const shared = std::getenv("TFPP_SHARED");
  if (shared == nullptr || *shared == '\0') return {};
  const std::filesystem::path folder = std::filesystem::path(shared) / "corpus" / "tfjson";
  if (!std::filesystem::is_directory(folder)) return {};
  std::vector<std::string> texts;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string path = entry.path().string();
    if (!path.ends_with(".tf.json")) continue;
    int read_error = 0;
    std::string text = tfpp::detail::read_file(path, read_error);
    boost::system::error_code error;
    if (boost::json::parse(text, error).is_structured() && tfpp::load(text))
      texts.push_back(std::move(text));
  }
  std::ranges::sort(texts);
  return texts;
}

inline void measure_load_against_parse(const Settings& settings, Style style,
                                       const std::string& name, Report& report) {
  const std::string text = workload_handwritten(usual_n, style);
  std::vector<double> load;
  std::vector<double> usual;
  std::vector<double> parse;
  for (std::size_t run = 0; run < 4 * settings.runs; ++run) {
    load.push_back(seconds_to_load(text));
    usual.push_back(seconds_to_parse_with_default_allocator(text));
    parse.push_back(seconds_to_parse(text));
  }
  const Measured megabytes = static_cast<double>(text.size()) / 1e6;
  report.add(Row{"load / boost::json::parse, monotonic resource, " + name, "x", Bar::at_most,
                 load_bar, ratio(minimum(load), minimum(parse)), "Boost.JSON as a shared library"});
  report.add(Row{"load / boost::json::parse, default allocator, " + name, "x", Bar::none, 0,
                 ratio(minimum(load), minimum(usual))});
  report.add(Row{"  load, " + name, "MB/s", Bar::none, 0, ratio(megabytes, minimum(load))});
  report.add(
      Row{"  boost::json::parse, " + name, "MB/s", Bar::none, 0, ratio(megabytes, minimum(parse))});
}

/// Returns the best time of several runs, in seconds per byte.
inline Measured load_time_per_byte(const std::string& text, std::size_t runs, bool is_fine = true) {
  std::vector<double> seconds;
  for (std::size_t run = 0; run < runs; ++run) seconds.push_back(seconds_to_load(text, is_fine));
  return ratio(minimum(seconds), static_cast<double>(text.size()));
}

/// Returns an object that repeats a name that must be unique.
inline std::string text_with_duplicates(std::size_t count) {
  std::string text = R"({"locals":{"o":{"k":0)";
  for (std::size_t i = 0; i < count; ++i) text += R"(,"k":)" + std::to_string(i % 10);
  return text + "}}}";
}

inline std::string text_with_string(std::size_t size) {
  return R"({"locals":{"s":")" + std::string(size, 'a') + "\"}}";
}

/// Compares loading with Boost.JSON's parser, and measures how it scales.
inline void measure_load(const Settings& settings, const WorkloadRunner&, Report& report) {
  keep_memory_warm();
  measure_load_against_parse(settings, Style::pretty, "pretty", report);
  measure_load_against_parse(settings, Style::compact, "compact", report);
  measure_texts(settings, {workload_mixed()}, "mixed blocks", 1.0, report);
  if (const std::vector<std::string> texts = public_files(); !texts.empty())
    measure_texts(settings, texts, "public files", 0.95, report);

  const auto time_of = [&](std::size_t n) {
    return load_time_per_byte(workload_handwritten(n, Style::pretty), settings.runs);
  };
  constexpr std::size_t large = 100'000;
  report.add(Row{"load: time per byte, N = " + std::to_string(large) + " over a tenth", "x",
                 Bar::at_most, 1.5, ratio(time_of(large), time_of(large / 10))});
  report.add(Row{"load: time per byte, 100,000 duplicate names over 10,000", "x", Bar::at_most, 2,
                 ratio(load_time_per_byte(text_with_duplicates(100'000), 3, false),
                       load_time_per_byte(text_with_duplicates(10'000), 3, false))});
  report.add(Row{"load: time per byte, a string of 100 MB over 10 MB", "x", Bar::at_most, 4,
                 ratio(load_time_per_byte(text_with_string(100'000'000), 3),
                       load_time_per_byte(text_with_string(10'000'000), 3))});
}

}  // namespace bench
