// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "implementations.hpp"
#include "process.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"
#include "workload_runner.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace bench {

inline const std::vector<std::string> rivals{
    "handwritten", "tfpp", "yyjson", "boost-tuned", "boost-tuned-plain", "boost-naive"};

inline std::string missing(std::string_view name) {
  return "no implementation \"" + std::string(name) + '"';
}

/// The workload size that the goals refer to, and the number of repetitions per process.
inline constexpr std::size_t usual_n = 10'000;

inline std::size_t repetitions(const Settings& settings) { return settings.quick ? 5 : 15; }

/// Compares the best times. A shared machine changes its speed between one process and the next, so
/// even the median of the ratios in each round can be off by half.
inline Measured ratio_of_best(const Samples& a, const Samples& b) {
  return ratio(minimum(a.best), minimum(b.best));
}

/// Describes how much a ratio varies between runs: `0.95 to 1.02 in 7 runs`.
inline std::string range_of_ratios(const std::vector<double>& a, const std::vector<double>& b) {
  std::vector<double> ratios(a.size());
  std::transform(a.begin(), a.end(), b.begin(), ratios.begin(), std::divides<>());
  const auto [least, most] = std::minmax_element(ratios.begin(), ratios.end());
  return Report::short_text(*least) + " to " + Report::short_text(*most) + " in " +
         std::to_string(ratios.size()) + " runs";
}

/// Compares building and writing with the other implementations.
inline void measure_build_and_write(const Settings& settings, const WorkloadRunner& runner,
                                    Report& report) {
  std::vector<std::string> names = rivals;
  names.emplace_back("tfpp-stream");
  SamplesByName warm = runner.run_in_turn(names, usual_n, repetitions(settings), settings.runs);
  SamplesByName cold = runner.run_in_turn(names, usual_n, 1, settings.runs);

  struct Goal {
    std::string rival;
    std::string text;
    double bar;
  };
  const std::vector<Goal> goals{
      {"handwritten", "hand-written writer", 1.0},
      {"yyjson", "yyjson's mutable tree", 1.0},
      {"boost-tuned", "tuned Boost.JSON tree, good printer", 0.4},
      {"boost-tuned-plain", "tuned Boost.JSON tree, plain printer", 0.25}};
  for (const auto& [rival, text, bar] : goals) {
    report.add({"build + write / " + text, "x", Bar::at_most, bar,
                ratio_of_best(warm["tfpp"], warm[rival]),
                runner.knows(rival) ? range_of_ratios(warm["tfpp"].best, warm[rival].best)
                                    : missing(rival)});
  }
  for (const auto& [rival, text, bar] : goals)
    report.add({"whole process / " + text, "x", Bar::none, 0,
                paired_ratio(cold["tfpp"].cpu, cold[rival].cpu)});

  Table table{"ns per resource, N = " + std::to_string(usual_n),
              {"best in process", "median in process", "/ hand-written", "process, CPU",
               "process, wall", "/ hand-written"},
              {}};
  for (const std::string& name : names) {
    if (!runner.knows(name)) continue;
    table.rows.push_back(
        {name,
         {minimum(warm[name].best), median(warm[name].middle),
          ratio_of_best(warm[name], warm["handwritten"]), median(cold[name].cpu),
          median(cold[name].wall), paired_ratio(cold[name].cpu, cold["handwritten"].cpu)}});
  }
  report.add(std::move(table));
}

/// Compares serializing a finished document with copying its text.
inline void measure_text(const Settings& settings, const WorkloadRunner& runner, Report& report) {
  SamplesByName samples = runner.run_in_turn({"memcpy", "tfpp-write-only", "boost-write-only"},
                                             usual_n, repetitions(settings), settings.runs);
  const auto gigabytes_per_second = [&](const std::string& name) {
    return ratio(ratio(median(samples["memcpy"].bytes), static_cast<double>(usual_n)),
                 minimum(samples[name].best));
  };
  const Measured copying = gigabytes_per_second("memcpy");
  report.add({"text of a finished document", "GB/s", Bar::at_least, 3,
              gigabytes_per_second("tfpp-write-only"),
              runner.knows("tfpp-write-only") ? "" : missing("tfpp-write-only")});
  report.add({"  the same, tuned Boost.JSON tree, good printer", "GB/s", Bar::none, 0,
              gigabytes_per_second("boost-write-only")});
  report.add({"  the same, memcpy of the text", "GB/s", Bar::none, 0, copying});
}

/// Runs `command` under callgrind, and returns the number of its instructions.
inline Measured instructions_of(std::vector<std::string> command) {
  command.insert(command.begin(),
                 {"valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null"});
  const Process process = run_process(command);
  const std::string_view mark = "Collected : ";
  const std::size_t at = process.output.find(mark);
  if (!process.succeeded || at == std::string::npos) return std::nullopt;
  return std::strtod(process.output.c_str() + at + mark.size(), nullptr);
}

/// Counts the instructions for loading the workload's text. Another process writes that text.
inline Measured instructions_to_load(const WorkloadRunner& runner, std::size_t n) {
  const std::string path = temporary_file("counted");
  Samples ignored;
  runner.run(ignored, "handwritten", n, 1, path);
  const Measured count =
      instructions_of({runner.program(), "tfpp-load-file", std::to_string(n), "--output", path});
  std::filesystem::remove(path);
  return count;
}

/// Counts instructions per resource with callgrind. Machine load does not affect the count.
inline void measure_instructions(const Settings&, const WorkloadRunner& runner, Report& report) {
  Row goal{"instructions per resource (callgrind)", "", Bar::none, 0, {}};
  if (!run_process({"valgrind", "--version"}).succeeded) {
    goal.note = "no valgrind on PATH";
    report.add(goal);
    return;
  }
  const auto instructions = [&](const std::string& name, std::size_t n) {
    return instructions_of({runner.program(), name, std::to_string(n)});
  };
  // Subtracting two sizes cancels the startup cost.
  Table table{"instructions per resource, N = 1500 minus N = 500", {"instructions"}, {}};
  for (const std::string& name : rivals) {
    if (!runner.knows(name)) continue;
    const Measured each =
        ratio(difference(instructions(name, 1'500), instructions(name, 500)), 1'000);
    if (name == "tfpp") goal.measured = each;
    table.rows.push_back({name, {each}});
  }
  if (!runner.knows("tfpp")) goal.note = missing("tfpp");
  report.add(goal);
  const Measured temporaries =
      difference(instructions("tfpp-temporaries", 1'500), instructions("tfpp-temporaries", 500));
  report.add(Row{"temporaries: instructions per resource (callgrind)", "", Bar::none, 0,
                 ratio(temporaries, 1'000)});
  const Measured loading =
      difference(instructions_to_load(runner, 1'500), instructions_to_load(runner, 500));
  report.add(
      Row{"load: instructions per resource (callgrind)", "", Bar::none, 0, ratio(loading, 1'000)});
  report.add(std::move(table));
}

}  // namespace bench
