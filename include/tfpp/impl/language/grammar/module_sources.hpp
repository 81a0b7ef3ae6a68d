// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether a module source is a path relative to the calling module. Terraform accepts
/// backslashes in such a path on every system.
constexpr bool is_local_source(std::string_view source) noexcept {
  return source.starts_with("./") || source.starts_with("../") || source.starts_with(".\\") ||
         source.starts_with("..\\");
}

/// Returns the path in a local source, with slashes as separators.
inline std::string local_source_path(std::string_view source) {
  std::string path(source);
  for (char& c : path)
    if (c == '\\') c = '/';
  return path;
}

}  // namespace tfpp::detail
