// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <boost/test/unit_test.hpp>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <string>

namespace tfpp_test {

/// Returns the start of what `run` writes to the standard error of the process.
template <class F>
std::string printed_by(const F& run) {
  std::FILE* const file = std::tmpfile();
  BOOST_TEST_REQUIRE(file != nullptr);
  const int original = dup(STDERR_FILENO);
  // Windows buffers this stream unless it is a console.
  static_cast<void>(std::fflush(stderr));
  dup2(fileno(file), STDERR_FILENO);
  run();
  static_cast<void>(std::fflush(stderr));
  dup2(original, STDERR_FILENO);
  close(original);
  std::array<char, 4096> text{};
  const bool is_at_start = std::fseek(file, 0, SEEK_SET) == 0;
  std::string out(text.data(), std::fread(text.data(), 1, text.size(), file));
  return std::fclose(file) == 0 && is_at_start ? out : "";
}

}  // namespace tfpp_test
