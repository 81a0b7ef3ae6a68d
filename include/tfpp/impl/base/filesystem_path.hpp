// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>

#include <filesystem>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Converts UTF-8 text to a path; `PathText` converts it back. On Windows, the path's own
/// conversions from and to `std::string` use other encodings.
inline std::filesystem::path filesystem_path(std::string_view text) {
#ifdef _WIN32
  // A long path may start with `\\?\C:`, which libstdc++ reads as the directories `?` and `C:`. So
  // drop the prefix for that library; `system::wide` adds it again where Windows needs it.
  const bool has_prefix = text.starts_with(R"(\\?\)") || text.starts_with("//?/");
  if (has_prefix && text.size() > 5 && text[5] == ':' &&
      !std::filesystem::path(LR"(\\?\C:\)").has_root_name())
    text.remove_prefix(4);
#endif
  return std::u8string(text.begin(), text.end());
}

}  // namespace tfpp::detail
