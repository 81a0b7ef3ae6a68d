// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load/loaded_directory.hpp>

#include <memory>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// One of two versions of a root module that are compared.
struct ComparedVersion {
  LoadedDirectory root;
  /// If not, it is a single file, and uses the variable files of the other version.
  bool is_whole_directory = false;
  /// Keeps a temporary directory in existence.
  std::shared_ptr<void> copy{};
  /// The folder of the project in that directory, with a final `/`.
  std::string staged_top{};

  /// Returns whether it is a directory that may have files which are kept by hand.
  [[nodiscard]] bool is_saved() const noexcept { return is_whole_directory && staged_top.empty(); }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
