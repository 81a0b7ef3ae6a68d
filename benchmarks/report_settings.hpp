// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace bench {

/// The command-line options of `benchmarks`.
struct Settings {
  std::string runner;
  std::string compiler;
  std::vector<std::string> include_directories;
  std::string quickstart;
  /// The folder of the programs that are timed beside their Boost.JSON twins.
  std::string compile_programs = {};
  /// The program that generates typed classes.
  std::string generator = {};
  /// The schemas of the AWS provider. Optional.
  std::string schemas = {};
  std::string work_directory;
  /// Runs per measurement. Zero selects the default.
  std::size_t runs = 0;
  double memory_limit_gib = 12;
  bool quick = false;
  bool json = false;
  bool gate = false;
  /// The groups to measure; all if empty.
  std::vector<std::string> only = {};
};

}  // namespace bench
