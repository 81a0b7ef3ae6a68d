// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>

#include <cstddef>
#include <ostream>
#include <string>
#include <string_view>

/// Human-readable output.
namespace tfpp_command {

/// Returns true if the stream is a terminal and NO_COLOR is not set.
[[nodiscard]] bool supports_color(const std::ostream& stream);

/// Prints diagnostics, in color where supported.
void print(std::ostream& out, const tfpp::Diagnostics& diagnostics);
/// Prints a unified diff or a `Difference`, highlighting additions and removals.
void print_changes(std::ostream& out, std::string_view text);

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
