// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>

#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <system_error>

namespace tfpp::detail {

/// One of two versions of a root module that are compared.
struct ComparedVersion {
  LoadedDirectory root;
  /// False for a single file, which uses the variable files of the other version.
  bool is_whole_directory = false;
  /// Keeps a temporary directory in existence.
  std::shared_ptr<void> copy{};
  /// The folder of the project in that directory, with a final `/`.
  std::string staged_top{};
  /// The path of the root in its project, if it is a generated root.
  std::string path_in_project{};
  /// The real paths of the files here that the other version would not have after a save.
  std::set<std::string> withheld{};

  /// Returns whether this version is a directory that may have files which are kept by hand.
  [[nodiscard]] bool is_saved() const noexcept { return is_whole_directory && staged_top.empty(); }

  [[nodiscard]] std::string path_of(const LoadedFile& file) const {
    return PathText(filesystem_path(root.path()) / filesystem_path(file.path).filename());
  }

  /// Returns whether the file at `path` is kept by hand, as `prod.tfvars` may be. A version in
  /// memory then counts as having it too, because saving that version would leave the file in
  /// place.
  [[nodiscard]] bool lends(const std::string& path) const {
    return is_saved() && !withheld.contains(real_path_of(path));
  }

  /// Adds the files that it lends to `own`. Both have the full path of each file under its name.
  void lend(const std::map<std::string, std::string>& files,
            std::map<std::string, std::string>& own) const {
    for (const auto& file : files)
      if (lends(file.second)) own.insert(file);
  }

  /// A generated file may be a link, so only its folder is resolved.
  static std::string real_path_of(const std::string& path) {
    const std::filesystem::path file = filesystem_path(path);
    std::error_code error;
    return PathText(std::filesystem::weakly_canonical(file.parent_path() / ".", error) /
                    file.filename());
  }
};

}  // namespace tfpp::detail
