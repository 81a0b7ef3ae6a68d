// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace tfpp_test {

/// The files of a configuration: relative path -> content.
using Files = std::map<std::string, std::string>;

/// A new directory. The destructor removes it with all its contents.
class TemporaryDirectory {
 public:
  TemporaryDirectory();
  ~TemporaryDirectory();
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const noexcept { return path_; }

  /// Writes each file and creates its parent directories.
  void write(const Files& files) const;

 private:
  std::filesystem::path path_;
};

/// Returns the contents of a file. @throws std::runtime_error if it cannot be read.
[[nodiscard]] std::string read_file(const std::filesystem::path& file);

}  // namespace tfpp_test
