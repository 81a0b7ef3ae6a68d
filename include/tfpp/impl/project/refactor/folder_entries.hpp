// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

/// The entries of a folder that holds roots, and which of them are inputs.
namespace tfpp {
inline namespace v1 {
namespace detail {

inline constexpr std::string_view manifest_file = ".tfpp-manifest.json";

/// Returns whether a path is below one of some folders.
template <class Folders>
bool is_in_any(const std::string& path, const Folders& folders) {
  for (std::size_t end = 0; (end = path.find('/', end + 1)) != std::string::npos;)
    if (folders.contains(path.substr(0, end))) return true;
  return false;
}

/// Returns whether a directory entry is the working data of a tool, and no part of a module.
inline bool is_tool_data(std::string_view name) noexcept {
  // Emacs locks a file with a dangling link.
  return name.starts_with(".#") ||
         grammar::has_word(
             ".DS_Store .git .hg .svn .terraform .terraform.tfstate.lock.info "
             ".terragrunt-cache .tfpp-journal .tfpp-manifest.json .tfpp-schemas",
             name);
}

/// Returns whether an entry is a tool's data, a state or a lock file, and so is no input.
inline bool belongs_to_tool(const std::string& name) noexcept {
  return is_tool_data(name) || name.starts_with(".terraform") ||
         name.find(".tfstate") != std::string::npos;
}

/// Calls `found` with the relative path of each file below `directory`, except those that belong to
/// a tool. Follows one link to each other directory that is not above the link.
inline void for_each_file_below(const std::string& directory,
                                FunctionRef<void(const std::string&)> found) {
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
    if (belongs_to_tool(PathText(at->path().filename())) ||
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
