// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Describes a child process to run.
struct ProgramCall {
  /// An absolute path; PATH is not searched.
  std::filesystem::path program{};
  std::vector<std::string> arguments{};
  std::filesystem::path directory{};
  /// Whether to start from this process's environment.
  bool inherit_environment = true;
  /// Variables to set. An entry without a value unsets the variable.
  std::vector<std::pair<std::string, std::optional<std::string>>> environment{};
  std::optional<std::chrono::milliseconds> timeout{};
  /// The time between SIGINT and SIGKILL.
  std::chrono::milliseconds grace{};
  std::stop_token stop{};
  /// Receives each line without its line ending. An exception stops the program.
  std::function<void(std::string_view line, bool is_error_stream)> on_line{};
  /// Directories to remove once the program has ended, if this process dies before it.
  std::vector<std::filesystem::path> scratch{};
};

enum class ProgramEnd : std::uint8_t { exited, killed, timed_out, canceled };

struct ProgramOutcome {
  ProgramEnd end = ProgramEnd::exited;
  /// The exit status, or the signal number if the program was killed.
  int status = 0;
  std::string out{};
  std::string err{};
  /// Whether the program was killed because it did not exit within `ProgramCall::grace`.
  bool is_forced = false;
};

/// Runs a program and waits for it. Stopping the program also stops its child processes. It has no
/// standard input and no terminal, and no shell interprets its arguments. If this process dies,
/// the program gets one SIGINT and may take its time to exit. Thread-safe.
///
/// Defined in src/terraform/run_program.cpp, the only file that includes Boost.Process.
/// @throws TerraformError (`cannot_start`) if the process cannot be created, or (`unreadable`) if
/// another thread takes its exit status away.
ProgramOutcome run_program(const ProgramCall& call);

/// Returns the names and values of this process's environment variables that start with `prefix`.
std::vector<std::pair<std::string, std::string>> process_variables(std::string_view prefix);

}  // namespace tfpp::detail
