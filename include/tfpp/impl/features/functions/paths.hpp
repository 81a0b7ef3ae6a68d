// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The functions on paths. They do not touch the file system.
namespace tfpp::detail::functions {

namespace pathnames {

/// On Windows, Terraform reads drives and backslashes, and writes backslashes.
#ifdef _WIN32
inline constexpr bool are_posix = false;
#else
inline constexpr bool are_posix = true;
#endif

using Names = std::vector<std::string_view>;

/// Splits a path at slashes. Drops empty names and `.`, and resolves `..` where possible.
inline Names names_of(std::string_view path) {
  const bool is_absolute = path.starts_with('/');
  Names names;
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('/'));
    path.remove_prefix(name.size() == path.size() ? name.size() : name.size() + 1);
    if (name.empty() || name == ".") continue;
    if (name == ".." && !names.empty() && names.back() != "..") {
      names.pop_back();
    } else if (name != ".." || !is_absolute) {
      names.push_back(name);
    }
  }
  return names;
}

/// Joins names to a relative path, which is `.` if there are none.
inline std::string path_of(const Names& names) {
  std::string path;
  for (const std::string_view name : names) path.append(path.empty() ? "" : "/").append(name);
  return path.empty() ? "." : path;
}

/// Returns the shortest equivalent path.
inline std::string cleaned(std::string_view path) {
  const Names names = names_of(path);
  if (!path.starts_with('/')) return path_of(names);
  return names.empty() ? "/" : '/' + path_of(names);
}

/// Returns the path from the directory `base` to `target`. Both are relative.
/// @pre `target` starts with at least as many `..` as `base`.
inline std::string relative_path(const Names& base, const Names& target) {
  std::size_t shared = 0;
  while (shared < base.size() && shared < target.size() && base[shared] == target[shared]) ++shared;
  Names names(base.size() - shared, "..");
  for (std::size_t i = shared; i < target.size(); ++i) names.push_back(target[i]);
  return path_of(names);
}

/// Makes an absolute path relative if it is near a known working directory. Paths elsewhere depend
/// on the machine.
inline std::string from_working_directory(EvaluationHooks& scope, std::string_view path) {
  const std::string directory = path.starts_with('/') ? scope.known_working_directory() : "";
  const Names base = names_of(directory);
  const Names target = names_of(path);
  return base.empty() || target.empty() || base[0] != target[0] ? std::string(path)
                                                                : relative_path(base, target);
}

inline bool can_compute(const FunctionCall& call) {
  return are_posix && call.budget().spend(call[0].weight());
}

inline CallResult base_name(const FunctionCall& call) {
  if (!can_compute(call)) return {};
  std::string_view path = call[0].as_string();
  if (path.empty()) return known_string(".");
  path = path.substr(0, path.find_last_not_of('/') + 1);
  return known_string(path.empty() ? "/" : path.substr(path.rfind('/') + 1));
}

inline CallResult directory_name(const FunctionCall& call) {
  if (!can_compute(call)) return {};
  const std::string_view path = call[0].as_string();
  return known_string(cleaned(path.substr(0, path.rfind('/') + 1)));
}

inline CallResult absolute_path(const FunctionCall& call) {
  const std::string& path = call[0].as_string();
  const std::string start =
      path.starts_with('/') ? "/" : call.evaluator.scope().known_working_directory();
  return can_compute(call) && !start.empty() ? known_string(cleaned(joined({start, "/", path})))
                                             : CallResult();
}

/// A path in the home directory stays unknown.
inline CallResult expanded_path(const FunctionCall& call) {
  const std::string& path = call[0].as_string();
  if (!path.starts_with('~')) return known(call[0]);
  if (path.size() == 1 || path[1] == '/' || path[1] == '\\') return {};
  return fail(call.shown(path) + " names the home directory of a user; only ~/ can be expanded");
}

}  // namespace pathnames

inline constexpr NamedBehavior paths_family[] = {
    {"abspath", {.compute = pathnames::absolute_path}},
    {"basename", {.compute = pathnames::base_name}},
    {"dirname", {.compute = pathnames::directory_name}},
    {"pathexpand", {.compute = pathnames::expanded_path}},
};

}  // namespace tfpp::detail::functions
