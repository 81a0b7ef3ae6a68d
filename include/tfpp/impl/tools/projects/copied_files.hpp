// SPDX-License-Identifier: BSL-1.0
#pragma once

// What `ProjectFolder::copy` takes from a directory tree.

#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>

#include <algorithm>
#include <cerrno>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns the bytes of a regular file. A pipe or device might never end.
inline std::string copied_text(const std::string& path) {
  if (system::type_of(path) == system::FileType::other) {
    fail({"cannot copy ", text::printable(path),
          ": it is not a regular file or a directory; move it out of the source"});
  }
  int error = 0;
  std::string text = read_file(path, error);
  if (error != 0) fail({"cannot copy ", text::printable(path), ": ", read_error_text(error)});
  return text;
}

/// Recognizes a state by the members that it starts with.
inline bool is_state_text(std::string_view text) noexcept {
  const std::string_view start = text.substr(0, 300);
  return start.starts_with('{') && start.contains("\"serial\"") && start.contains("\"lineage\"");
}

/// Returns whether the entry `name` at `path` is a state, a backup of one, or Terraform's directory
/// of states. States hold secrets, and a copy would replace the saved root's own state.
inline bool is_state(std::string_view name, const std::string& path) {
  if (FileName(name).suffixes != nullptr) return false;
  if (!name.contains(".tfstate")) {
    int error = 0;
    return system::type_of(path) == system::FileType::regular &&
           is_state_text(read_start(path, error));
  }
  if (system::type_of(path) == system::FileType::directory)
    return name == local_workspaces.fallback;
  for (const std::string_view suffix : {".tfstate", ".backup", ".tfstate.lock.info"})
    if (name.ends_with(suffix)) return true;
  const std::string text = copied_text(path);
  return text.contains("\"lineage\"") || text.contains("\"terraform_version\"");
}

/// Returns the permissions of the group and of others, if they may not `use` the file.
/// @param use 04 to read a file, or 01 to enter a directory.
inline unsigned withheld_permissions(const std::string& path, unsigned use) {
  const system::Access access = system::access_of(path);
  if (!access.exists) return 0;
  return ((access.mode & use << 3U) == 0 ? 070U : 0U) | ((access.mode & use) == 0 ? 07U : 0U);
}

inline std::vector<std::string> sorted_entries(const std::string& directory) {
  std::vector<std::string> names;
  if (!system::for_each_entry(directory, [&](std::string_view name) { names.emplace_back(name); }))
    fail_file("copy", directory, errno);
  std::ranges::sort(names);
  return names;
}

}  // namespace tfpp::detail
