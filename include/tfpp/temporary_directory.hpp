// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/path_text.hpp>
#include <tfpp/base/replacement_file.hpp>
#include <tfpp/error.hpp>

#include <cerrno>
#include <filesystem>
#include <random>
#include <string>
#include <system_error>
#include <utility>

/// A scratch directory that deletes itself, for tests and for running Terraform.
namespace tfpp {
inline namespace v1 {

/// Creates a directory that only the current user can access. The destructor deletes it and its
/// contents.
///
///     TemporaryDirectory directory;
///     doc.save(directory.path() / "main.tf.json");
class TemporaryDirectory {
 public:
  /// @throws Error if the directory cannot be created.
  TemporaryDirectory() {
    std::error_code error;
    std::filesystem::path parent = std::filesystem::temp_directory_path(error);
    if (!error) parent = std::filesystem::absolute(parent, error);
    if (error) detail::fail_file("create a directory in", "the temporary directory", error.value());
    std::random_device random;
    while (true) {
      path_ = parent / (detail::joined({"tfpp-", std::to_string(random())}));
      if (detail::system::make_private_directory(PathText(path_))) return;
      if (errno != EEXIST) detail::fail_file("create the directory", PathText(path_), errno);
    }
  }
  TemporaryDirectory(TemporaryDirectory&& other) noexcept
      : path_(std::exchange(other.path_, std::filesystem::path())) {}
  TemporaryDirectory& operator=(TemporaryDirectory&& other) noexcept {
    std::swap(path_, other.path_);
    return *this;
  }
  ~TemporaryDirectory() {
    std::error_code ignored;  // A failed cleanup must not terminate the program.
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  }

  /// Returns the absolute path of the directory, which exists until this object is destroyed.
  [[nodiscard]] const std::filesystem::path& path() const noexcept { return path_; }

 private:
  std::filesystem::path path_{};
};

}  // namespace v1
}  // namespace tfpp
