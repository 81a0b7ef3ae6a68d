// SPDX-License-Identifier: BSL-1.0
// Measures the library against its performance goals.
#include "report.hpp"

#include "measure_check.hpp"
#include "measure_compile.hpp"
#include "measure_expressions.hpp"
#include "measure_load.hpp"
#include "measure_native.hpp"
#include "measure_ratios.hpp"
#include "measure_schemas.hpp"
#include "measure_size.hpp"
#include "measure_time.hpp"
#include "measure_typed.hpp"
#include "paths.hpp"
#include "report_settings.hpp"
#include "workload_runner.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace {

constexpr std::string_view usage =
    "benchmarks [OPTION...]\n"
    "  --quick              up to 10,000 resources, fewer runs\n"
    "  --json               the report as JSON\n"
    "  --gate               fail if a goal is missed\n"
    "  --only GROUP         build, text, load, memory, growth, instructions, expressions,\n"
    "                       native, check, schemas, compile, ratios, compilers or typed;\n"
    "                       may be given several times\n"
    "  --runs COUNT         runs of each measurement (7; quick: 3)\n"
    "  --memory-limit GIB   memory limit per run (12)\n"
    "  --schemas FILE       the schemas of the AWS provider, as JSON\n"
    "To override the paths of this build:\n"
    "  --runner FILE        workload_run\n"
    "  --work-dir DIR       for temporary files\n"
    "  --compiler PROGRAM   the compiler; --include DIR: the headers\n"
    "  --quickstart FILE    the source whose compile time is reported\n"
    "  --generator FILE     the tfpp tool\n";

struct Group {
  std::string_view name;
  void (*measure)(const bench::Settings&, const bench::WorkloadRunner&, bench::Report&);
};

constexpr Group groups[] = {
    {"build", bench::measure_build_and_write},
    {"text", bench::measure_text},
    {"memory", bench::measure_memory},
    {"growth", bench::measure_growth},
    {"instructions", bench::measure_instructions},
    {"expressions", bench::measure_expressions},
    {"compile", [](const auto& settings, const auto&,
                   auto& report) { bench::measure_compile(settings, report); }},
    {"ratios", [](const auto& settings, const auto&,
                  auto& report) { bench::measure_ratios(settings, report); }},
    {"compilers", [](const auto& settings, const auto&,
                     auto& report) { bench::measure_compilers(settings, report); }},
    {"typed", [](const auto& settings, const auto&,
                 auto& report) { bench::measure_typed(settings, report); }},
    // These run last, because child processes inherit this process's peak memory.
    {"native", bench::measure_native},
    {"load", bench::measure_load},
    {"check", bench::measure_check},
    {"schemas", bench::measure_schemas},
};

std::string machine() {
  std::ifstream lines("/proc/cpuinfo");
  std::string model = "unknown processor";
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("model name")) model = line.substr(line.find(':') + 2);
  }
  return model + ", " + std::to_string(std::thread::hardware_concurrency()) + " cores";
}

std::string compiler(const bench::Settings& settings) {
  const std::string version = bench::run_process({settings.compiler, "--version"}).output;
  return version.substr(0, version.find('\n'));
}

bench::Settings defaults() {
  bench::Settings settings;
  settings.runner = std::string(bench::paths::binary_directory) + "/workload_run";
  settings.work_directory = bench::paths::binary_directory;
  settings.compiler = bench::paths::compiler;
  settings.generator = TFPP_GENERATOR;
  settings.quickstart = bench::paths::quickstart;
  settings.compile_programs = bench::paths::compile_programs;
  return settings;
}

/// Applies an option that takes no value. Returns false if the option is unknown.
bool set_flag(bench::Settings& settings, std::string_view option) {
  if (option == "--quick") {
    settings.quick = true;
  } else if (option == "--json") {
    settings.json = true;
  } else if (option == "--gate") {
    settings.gate = true;
  } else {
    return false;
  }
  return true;
}

bool is_group(std::string_view name) {
  return std::any_of(std::begin(groups), std::end(groups),
                     [&](const Group& group) { return group.name == name; });
}

bool set_value(bench::Settings& settings, std::string_view option, const char* value) {
  if (option == "--runner") {
    settings.runner = value;
  } else if (option == "--work-dir") {
    settings.work_directory = value;
  } else if (option == "--compiler") {
    settings.compiler = value;
  } else if (option == "--include") {
    settings.include_directories.emplace_back(value);
  } else if (option == "--quickstart") {
    settings.quickstart = value;
  } else if (option == "--generator") {
    settings.generator = value;
  } else if (option == "--schemas") {
    settings.schemas = value;
  } else if (option == "--runs") {
    settings.runs = std::strtoul(value, nullptr, 10);
  } else if (option == "--memory-limit") {
    settings.memory_limit_gib = std::strtod(value, nullptr);
  } else if (option == "--only" && is_group(value)) {
    settings.only.emplace_back(value);
  } else {
    return false;
  }
  return true;
}

std::optional<bench::Settings> read_settings(int argc, char** argv) {
  bench::Settings settings = defaults();
  for (int at = 1; at < argc; ++at) {
    if (set_flag(settings, argv[at])) continue;
    if (at + 1 == argc || !set_value(settings, argv[at], argv[at + 1])) return std::nullopt;
    ++at;
  }
  if (settings.runs == 0) settings.runs = settings.quick ? 3 : 7;
  if (settings.include_directories.empty())
    settings.include_directories.emplace_back(bench::paths::include_directory);
  return settings;
}

}  // namespace

int main(int argc, char** argv) try {
  const auto settings = read_settings(argc, argv);
  if (!settings) {
    std::fputs(usage.data(), stderr);
    return 2;
  }
  // Cache hits would distort the compile times.
  setenv("CCACHE_DISABLE", "1", 1);
  const bench::WorkloadRunner runner(*settings);
  bench::Report report(machine(), compiler(*settings));
  for (const Group& group : groups) {
    const auto& only = settings->only;
    if (!only.empty() && std::find(only.begin(), only.end(), group.name) == only.end()) continue;
    std::fprintf(stderr, "measuring %s\n", group.name.data());
    group.measure(*settings, runner, report);
  }
  std::fputs((settings->json ? report.json() : report.text()).c_str(), stdout);
  return settings->gate && !report.holds() ? 1 : 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "benchmarks: %s\n", error.what());
  return 2;
}
