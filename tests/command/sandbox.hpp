// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "command/tested_command.hpp"
#include "support/process.hpp"
#include "support/scratch_directory.hpp"

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp_command_test {

/// A temporary directory in which shell commands run.
class Sandbox {
 public:
  explicit Sandbox(const tfpp_test::Files& files) { directory_.write(files); }

  /// Runs a script, in which `tfpp` is the command under test.
  [[nodiscard]] tfpp_test::ProcessResult run(const std::string& script) const {
    return tfpp_test::run_process(
        {"sh", "-c", R"(cd "$1" || exit 99; tfpp() { "$0" "$@"; }; )" + script,
         tfpp_test::tested_command(), directory_.path().string()},
        tfpp_test::environment_without("NO_COLOR"));
  }

 private:
  tfpp_test::ScratchDirectory directory_{};
};

/// Returns how often `part` occurs in `text`.
inline std::size_t count_of(std::string_view text, std::string_view part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
    ++count;
  return count;
}

inline bool has(std::string_view text, std::string_view part) { return count_of(text, part) != 0; }

}  // namespace tfpp_command_test
