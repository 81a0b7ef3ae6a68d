// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>

namespace tfpp {

/// A parameter type for a path: a UTF-8 string or a `std::filesystem::path`.
///
///     doc.save(std::filesystem::path("out") / "main.tf.json");
class PathText : public std::string {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  PathText(std::string text) noexcept;
  PathText(std::string_view text);
  PathText(const char* text);
  template <class Path>
    requires requires(const Path& path) { path.generic_u8string(); }
  PathText(const Path& path) {
    if constexpr (sizeof path.native()[0] == 1) {
      assign(path.generic_string());
    } else {
      // Windows. In libstdc++, the generic form of `\\server\share` is `/server/share`, a local
      // path.
      for (const char8_t c : path.u8string()) push_back(c == '\\' ? '/' : static_cast<char>(c));
    }
  }
  // NOLINTEND(google-explicit-constructor)
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/path_text.ipp>
#endif
