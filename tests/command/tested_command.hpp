// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdlib>
#include <string>

namespace tfpp_test {

/// Returns the path of the command under test. tests/build/windows/command.sh names another one.
inline std::string tested_command() {
  const char* other = std::getenv("TFPP_TESTED_COMMAND");  // NOLINT(concurrency-mt-unsafe)
  return other != nullptr ? other : TFPP_COMMAND;
}

}  // namespace tfpp_test
