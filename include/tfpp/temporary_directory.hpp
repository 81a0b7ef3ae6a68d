// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <filesystem>

/// A scratch directory that deletes itself, for tests and for running Terraform.
namespace tfpp {

/// Creates a directory that only the current user can access. The destructor deletes it and its
/// contents.
///
///     TemporaryDirectory directory;
///     doc.save(directory.path() / "main.tf.json");
class TemporaryDirectory {
 public:
  /// @throws Error if the directory cannot be created.
  TemporaryDirectory();
  TemporaryDirectory(TemporaryDirectory&& other) noexcept;
  TemporaryDirectory& operator=(TemporaryDirectory&& other) noexcept;
  ~TemporaryDirectory();

  /// Returns the absolute path of the directory, which exists until this object is destroyed.
  [[nodiscard]] const std::filesystem::path& path() const noexcept TFPP_LIFETIMEBOUND {
    return path_;
  }

 private:
  std::filesystem::path path_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/temporary_directory.ipp>
#endif
