// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/temporary_directory.hpp>

#include <cerrno>
#include <random>
#include <string>
#include <system_error>
#include <utility>

namespace tfpp {

TFPP_INLINE TemporaryDirectory::TemporaryDirectory() {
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

TFPP_INLINE TemporaryDirectory::TemporaryDirectory(TemporaryDirectory&& other) noexcept
    : path_(std::exchange(other.path_, std::filesystem::path())) {}

TFPP_INLINE TemporaryDirectory& TemporaryDirectory::operator=(TemporaryDirectory&& other) noexcept {
  std::swap(path_, other.path_);
  return *this;
}

TFPP_INLINE TemporaryDirectory::~TemporaryDirectory() {
  std::error_code ignored;  // A failed cleanup must not terminate the program.
  if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
}

}  // namespace tfpp
