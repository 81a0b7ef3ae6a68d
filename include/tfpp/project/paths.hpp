// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/text/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

/// Paths within a project. They are relative, use `/`, and never leave the project's folder.
namespace tfpp {
inline namespace v1 {
namespace detail {

inline bool is_project_path(std::string_view path) noexcept {
  const auto is_forbidden = [](char c) {
    return c == '\\' || c == ':' || static_cast<unsigned char>(c) < ' ';
  };
  if (std::any_of(path.begin(), path.end(), is_forbidden) ||
      text::find_invalid_utf8(path) != std::string_view::npos)
    return false;
  while (true) {
    const std::string_view part = path.substr(0, path.find('/'));
    if (part.empty() || part == "." || part == "..") return false;
    if (part.size() == path.size()) return true;
    path.remove_prefix(part.size() + 1);
  }
}

inline std::string checked_path(std::string_view path) {
  if (!is_project_path(path)) {
    fail({"\"", path,
          "\" is not a path within a project; expected names separated by single slashes, such as ",
          "prod/app, without . or .. and without \\ or :"});
  }
  return std::string(path);
}

/// @param folder A path, or `.` for the project's own folder.
inline std::string path_in(std::string_view folder, std::string_view name) {
  return folder == "." ? std::string(name) : joined({folder, "/", name});
}

/// Returns the way from one folder to another. It starts with `./` or `../`, as a module source
/// must.
inline std::string relative_path(std::string_view from, std::string_view to) {
  const std::string start = path_in(from, "");
  const std::string end = path_in(to, "");
  const auto differs = std::mismatch(start.begin(), start.end(), end.begin(), end.end()).first;
  const std::size_t common =
      std::string_view(start.data(), static_cast<std::size_t>(differs - start.begin())).rfind('/') +
      1;
  std::string way;
  for (const char c : std::string_view(start).substr(common))
    if (c == '/') way += "../";
  if (way.empty()) way = "./";
  return end.size() == common ? way : way + end.substr(common, end.size() - common - 1);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
