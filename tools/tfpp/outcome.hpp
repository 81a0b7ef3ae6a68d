// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <stdexcept>

namespace tfpp_command {

/// The process exit code.
enum class Exit : int {
  clean = 0,    ///< Success.
  found = 1,    ///< Errors, differences or unformatted files were found.
  failure = 2,  ///< Invalid usage, or a file could not be read or written.
};

/// An error that prevents a command from running.
struct CommandError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace tfpp_command
