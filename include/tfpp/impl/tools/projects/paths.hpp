// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/normalization.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Paths within a project. They are relative, use `/`, and never leave the project's folder.
namespace tfpp::detail {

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

/// Returns the same key for paths that some file systems treat as one: those that differ in how
/// accents are encoded, or in the case of Latin, Greek or Cyrillic letters.
inline std::string folded_path(std::string_view path) {
  LeanVector<text::Decomposed> codes;
  for (std::size_t at = 0; at < path.size();) {
    const text::CodePoint next = text::decode_utf8(path, at);
    text::decompose(codes, next.length == 0 ? static_cast<unsigned char>(path[at]) : next.value);
    at += std::max<std::size_t>(next.length, 1);
  }
  std::string key;
  for (const text::Decomposed& each : codes) {
    std::uint32_t code = each.code;
    const auto is_in = [&](std::uint32_t low, std::uint32_t high) {
      return code >= low && code <= high;
    };
    if (is_in('A', 'Z') || is_in(0xC0, 0xDE) || is_in(0x391, 0x3A9) || is_in(0x410, 0x42F))
      code += 0x20;
    if (is_in(0x400, 0x40F)) code += 0x50;
    if (code < 0x80) {
      key += static_cast<char>(code);
    } else {
      key += joined({"\\", std::to_string(code), "\\"});
    }
  }
  return key;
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

/// Joins `texts` with commas, for a message.
template <class Texts = std::vector<std::string>>
std::string listed(const Texts& texts) {
  std::string out;
  for (const std::string_view one : texts) out.append(out.empty() ? "" : ", ").append(one);
  return out;
}

}  // namespace tfpp::detail
