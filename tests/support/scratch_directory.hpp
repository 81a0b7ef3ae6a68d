// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/temporary_directory.hpp>

#include <filesystem>
#include <map>
#include <string>

namespace tfpp_test {

/// The files of a configuration: relative path -> content.
using Files = std::map<std::string, std::string>;

/// A temporary directory that a test fills with files.
class ScratchDirectory : public tfpp::TemporaryDirectory {
 public:
  /// Writes each file and creates its parent directories.
  void write(const Files& files) const;
};

/// Returns the contents of a file. @throws std::runtime_error if it cannot be read.
[[nodiscard]] std::string read_file(const std::filesystem::path& file);

}  // namespace tfpp_test
