// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "outcome.hpp"
#include <tfpp/diagnostic.hpp>

#include <cstddef>
#include <exception>
#include <ostream>
#include <string>
#include <string_view>

/// Human-readable output. All of it escapes control characters and invalid UTF-8.
namespace tfpp_command {

/// Returns `1 error` or `2 errors`.
[[nodiscard]] inline std::string counted(std::size_t count, std::string_view noun) {
  return joined({std::to_string(count), " ", noun, count == 1 ? "" : "s"});
}

/// Prints diagnostics, in color where supported.
void print(std::ostream& out, const tfpp::Diagnostics& diagnostics);
/// Prints a unified diff or a `Difference`, highlighting additions and removals.
void print_changes(std::ostream& out, std::string_view text);

/// Prints `text` as one line.
void print_line(std::ostream& out, std::string_view text);
/// Prints `text` with its line breaks.
void print_lines(std::ostream& out, std::string_view text);
/// Prints why a command failed to standard error. The message names flags instead of C++ options.
void print_failure(const std::exception& error);

/// Shows a progress line if standard error is a terminal.
class Progress {
 public:
  Progress(std::string_view activity, std::size_t count);
  ~Progress();
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  void next(std::string_view what);

 private:
  std::string activity_;
  std::size_t count_;
  std::size_t done_ = 0;
  bool shown_;
};

}  // namespace tfpp_command
