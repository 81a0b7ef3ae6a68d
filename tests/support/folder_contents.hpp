// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "scratch_directory.hpp"

#include <filesystem>

namespace tfpp_test {

/// Returns all files in a directory tree.
[[nodiscard]] inline Files files_in(const std::filesystem::path& folder) {
  Files files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.is_regular_file())
      files[entry.path().lexically_relative(folder).generic_string()] = read_file(entry.path());
  }
  return files;
}

}  // namespace tfpp_test
