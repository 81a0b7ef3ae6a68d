// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/error.hpp>

#include <filesystem>
#include <system_error>

namespace tfpp::detail {

/// Appends `path` to `start`, which has no links, and follows each link on the way.
inline std::filesystem::path followed_path(std::filesystem::path start,
                                           const std::filesystem::path& path, int& links) {
  if (path.has_root_path()) start /= path.root_path();
  for (const std::filesystem::path& part : path.relative_path()) {
    if (part.empty() || part == ".") continue;
    std::error_code is_no_link;
    const std::filesystem::path target = std::filesystem::read_symlink(start / part, is_no_link);
    if (is_no_link) {
      start = part == ".." ? start.parent_path() : start / part;
      continue;
    }
    if (++links > 40)
      fail({"cannot follow ", PathText(start / part), ": too many levels of symbolic links"});
    start = followed_path(start, target, links);
  }
  return start;
}

/// Returns the absolute path without links that `path` leads to, even if nothing exists there.
inline std::filesystem::path real_path(const std::filesystem::path& path) {
  std::error_code error;
  int links = 0;
  const std::filesystem::path followed =
      followed_path({}, std::filesystem::absolute(path, error), links);
  // This also resolves the junctions of Windows.
  std::filesystem::path canonical = std::filesystem::weakly_canonical(followed, error);
  if (error) canonical = followed;
  return canonical;
}

}  // namespace tfpp::detail
