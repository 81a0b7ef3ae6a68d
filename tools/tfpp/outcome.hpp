// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>

#include <filesystem>
#include <stdexcept>

namespace tfpp_command {

namespace fs = std::filesystem;
using tfpp::detail::filesystem_path;
using tfpp::detail::joined;

/// The process exit code.
enum class Exit : int {
  clean = 0,    ///< Success.
  found = 1,    ///< Errors, differences or unformatted files were found.
  failure = 2,  ///< Invalid usage, or the command could not do its work.
};

/// An error that prevents a command from running. Its message is one line.
struct CommandError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace tfpp_command
