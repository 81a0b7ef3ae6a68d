// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <system_error>
#include <utility>

namespace tfpp::detail {

/// Keeps a save within its folder. The folder may come from anyone, with its links.
class FolderBoundary {
 public:
  explicit FolderBoundary(const std::string& folder)
      : folder_(folder), top_(real_path(filesystem_path(folder))) {}

  /// Returns the real path of a file in the project.
  /// @throws Error if a link on the way leads out of the folder, or if the file is a pipe or
  /// device.
  const std::filesystem::path& locate(const std::string& path) {
    namespace fs = std::filesystem;
    if (const auto known = places_.find(path); known != places_.end()) return known->second;
    const std::size_t slash = path.rfind('/');
    fs::path place = (slash == std::string::npos ? top_ : locate(path.substr(0, slash))) /
                     filesystem_path(path.substr(slash + 1));
    std::error_code ignored;
    const fs::file_status status = fs::symlink_status(place, ignored);
    if (fs::exists(status) && !fs::is_regular_file(status)) {
      place = real_path(place);
      if (std::ranges::mismatch(top_, place).in1 != top_.end()) {
        reject(joined({path, " is a link to ", PathText(place),
                       ", which is outside the directory; remove the link"}));
      }
      if (fs::is_other(fs::status(place, ignored)))
        reject(joined({path, " is not a regular file or a directory; remove it"}));
    }
    return places_.emplace(path, std::move(place)).first->second;
  }

  /// Like `locate`, and also throws if links make this file the same as an earlier one.
  void claim(const std::string& path) {
    const auto [other, is_new] = claims_.try_emplace(PathText(locate(path)), path);
    if (!is_new)
      reject(joined({"a link makes ", other->second, " and ", path, " one file; remove the link"}));
  }

 private:
  [[noreturn]] void reject(const std::string& reason) const {
    fail({"cannot save the project in ", folder_, ": ", text::printable(reason)});
  }

  std::string folder_;
  std::filesystem::path top_;
  std::map<std::string, std::filesystem::path> places_{};
  std::map<std::string, std::string> claims_{};
};

}  // namespace tfpp::detail
