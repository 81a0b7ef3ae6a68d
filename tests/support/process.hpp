// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <vector>

namespace tfpp_test {

struct ProcessResult {
  int status = 0;  ///< the exit status, or 128 plus the number of the fatal signal
  std::string out;
  std::string err;
};

/// Runs a program from PATH without a shell and waits for it.
/// @param environment the complete environment as NAME=value entries; see `environment_without`.
/// @throws tfpp::TerraformError if the program cannot be started.
[[nodiscard]] ProcessResult run_process(const std::vector<std::string>& arguments,
                                        const std::vector<std::string>& environment);

/// Returns this process's environment without the variables that start with `prefix`.
[[nodiscard]] std::vector<std::string> environment_without(const std::string& prefix);

/// Returns true if `name` is an executable on PATH or a path to an executable.
[[nodiscard]] bool is_program(const std::string& name);

}  // namespace tfpp_test
