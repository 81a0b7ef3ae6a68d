// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_expressions.hpp"
#include "measure_time.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"
#include "warm_memory.hpp"
#include "workload_handwritten.hpp"
#include "workload_runner.hpp"
#include <tfpp/load.hpp>

#include <boost/json.hpp>

#include <cstddef>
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
    if (!root.is_object()) throw std::runtime_error("unexpected parse result");
  });
}

inline double seconds_to_parse_with_default_allocator(const std::string& text) {
  return seconds_of([&] {
    if (!boost::json::parse(text).is_object()) throw std::runtime_error("unexpected parse result");
  });
}

/// Returns 5,000 small resources with three templates each. A quarter of the templates have a call,
/// a conditional or an index.
inline std::string text_with_small_blocks() {
  constexpr const char* extras[] = {"${cidrsubnet(var.cidr, 8, 7)}",
                                    "${merge(local.tags, var.tags)}", "${var.big ? 3 : 1}",
                                    "${aws_eip.all[0].id}"};
  boost::json::object types;
  for (const char* type :
       {"aws_instance", "aws_subnet", "aws_sqs_queue", "aws_route53_record", "aws_eip"}) {
    boost::json::object& blocks = types[type].emplace_object();
    for (std::size_t i = 0; i < 1'000; ++i) {
      blocks[std::to_string(i).insert(0, 1, 'r')] = {
          {"vpc_id", "${aws_vpc.main.id}"},
          {"name", "web-" + std::to_string(i) + ".${var.domain}"},
          {"size", i},
          {"kind", "standard"},
          {"extra", i % 4 == 3 ? "${aws_subnet.r1.id}" : extras[i / 4 % 4]}};
    }
  }
  return boost::json::serialize(boost::json::object{{"resource", types}});
}

inline void measure_small_blocks(const Settings& settings, Report& report) {
  const std::string text = text_with_small_blocks();
  std::vector<double> load;
  std::vector<double> usual;
  std::vector<double> monotonic;
  for (std::size_t run = 0; run < 4 * settings.runs; ++run) {
    load.push_back(seconds_to_load(text));
    usual.push_back(seconds_to_parse_with_default_allocator(text));
    monotonic.push_back(seconds_to_parse(text));
  }
  report.add(Row{"load / boost::json::parse, default allocator, small blocks", "x", Bar::at_most,
                 0.85, ratio(minimum(load), minimum(usual))});
  report.add(Row{"load / boost::json::parse, monotonic resource, small blocks", "x", Bar::none, 0,
                 ratio(minimum(load), minimum(monotonic))});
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
  measure_small_blocks(settings, report);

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
