// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>

/// Decides which files of an existing code base go into a new project.
namespace tfpp_command {

/// Why a file stays behind.
enum class Omission : std::uint8_t { state, plan, tool_data, ignored, outside, unusable };

/// The files below a directory. Their paths are relative to it, and links are followed.
struct SourceTree {
  /// The directory, without links.
  std::filesystem::path top;
  std::set<std::string> files{};
  std::map<std::string, Omission> left_out{};
  /// Those of `files` that Git tracks although a rule says to ignore them.
  std::set<std::string> forced{};

  /// Returns a path in the tree as the current directory sees it.
  [[nodiscard]] std::string shown(const std::string& path) const;
  /// Does the reverse of `shown`.
  [[nodiscard]] std::string path_of(const std::filesystem::path& file) const;
  /// Returns whether a path without links is inside the directory.
  [[nodiscard]] bool contains(const std::filesystem::path& real) const;
  /// Returns whether any of `files` is below `folder`.
  [[nodiscard]] bool has_files_in(const std::string& folder) const;
};

/// Returns whether `path` names a configuration file that Terraform or OpenTofu reads.
[[nodiscard]] bool is_module_file(const std::string& path);

/// Lists `directory`, except for the new `project` if that is inside.
/// @throws CommandError if it cannot be read, or if Git is needed and cannot say what it ignores.
[[nodiscard]] SourceTree read_source_tree(const std::string& directory,
                                          const std::filesystem::path& project);

/// Returns a line for each file that was left out. An ignored folder gets a single line.
[[nodiscard]] std::string omissions_of(const SourceTree& tree);

}  // namespace tfpp_command
