// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/language/grammar/working_data.hpp>

#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

/// The entries of a folder that holds roots, and which of them are inputs.
namespace tfpp::detail {

inline constexpr std::string_view manifest_file = ".tfpp-manifest.json";

inline std::string normal_path(std::string_view path) {
  return PathText(filesystem_path(path).lexically_normal());
}

/// Returns whether a path is below one of some folders.
template <class Folders>
bool is_in_any(const std::string& path, const Folders& folders) {
  for (std::size_t end = 0; (end = path.find('/', end + 1)) != std::string::npos;)
    if (folders.contains(path.substr(0, end))) return true;
  return false;
}

/// Returns whether a directory entry is the working data of a tool, and no part of a module.
inline bool is_tool_data(std::string_view name) noexcept {
  // The lock file is committed with a root. Emacs locks a file with a dangling link.
  return (is_from_init(name) && name != dependency_lock_file) || name.starts_with(".#") ||
         grammar::has_word(
             ".DS_Store .git .hg .svn .terragrunt-cache .tfpp-journal .tfpp-manifest.json "
             ".tfpp-merge .tfpp-schemas",
             name);
}

/// Returns whether an entry is a tool's data, a state or a lock file, and so is no input.
inline bool belongs_to_tool(const std::string& name) noexcept {
  return is_tool_data(name) || is_working_data(name) || name.contains(".tfstate");
}

/// Returns whether the digests of a folder leave an entry out. Manifests store them, so this must
/// not change.
inline bool is_outside_digests(const std::string& name) noexcept {
  return belongs_to_tool(name) || name.starts_with(default_data_directory);
}

/// Returns whether a path has a name that only resembles working data. The stored digests of blocks
/// take its value as unknown, which must not change either.
inline bool is_unknown_in_digests(std::string_view path) {
  for (const std::filesystem::path& part : filesystem_path(path)) {
    const std::string name = PathText(part);
    if (name.contains(default_data_directory) && !is_working_data(name)) return true;
  }
  return false;
}

/// Calls `found` with the relative path of each file below `directory`, except those whose names
/// `skips` accepts. Follows one link to each other directory that is not above the link.
inline void for_each_file_below(const std::string& directory,
                                FunctionRef<void(const std::string&)> found,
                                bool (*skips)(const std::string&) = is_outside_digests) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path start = filesystem_path(directory);
  std::set<fs::path> linked;
  const auto is_new = [&](const fs::path& link) {
    const fs::path target = fs::canonical(link, error) / "";
    const fs::path here = fs::canonical(link.parent_path(), error) / "";
    return !here.native().starts_with(target.native()) && linked.insert(target).second;
  };
  for (fs::recursive_directory_iterator at(start,
                                           fs::directory_options::skip_permission_denied |
                                               fs::directory_options::follow_directory_symlink,
                                           error);
       at != fs::recursive_directory_iterator(); at.increment(error)) {
    if (skips(PathText(at->path().filename())) ||
        (at->is_symlink(error) && at->is_directory(error) && !is_new(at->path()))) {
      at.disable_recursion_pending();
    } else if (at->is_regular_file(error)) {
      found(PathText(at->path().lexically_relative(start)));
    }
  }
}

/// Returns the paths of those files.
inline std::set<std::string> files_below(const std::string& directory) {
  std::set<std::string> paths;
  for_each_file_below(directory, [&](const std::string& path) { paths.insert(path); });
  return paths;
}

}  // namespace tfpp::detail
