// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>

/// Lists the files of an existing code base, and decides which of them a new project may take.
namespace tfpp_command {

/// Why a file is neither converted nor copied.
enum class Omission : std::uint8_t {
  state,
  plan,
  tool_data,
  ignored,
  outside,
  unusable,
  unreadable,
  secret,
  encrypted
};

/// The files below a directory. Their paths are relative to it.
struct SourceTree {
  /// The directory, without links.
  std::filesystem::path top;
  /// Whether the files stay where they are. Otherwise they are copied, and links are followed.
  bool is_in_place = false;
  std::set<std::string> files{};
  std::map<std::string, Omission> left_out{};
  /// Those of `files` that are links, or are behind one.
  std::set<std::string> links{};
  /// Those of `files`, and the states, that Git tracks.
  std::set<std::string> tracked{};
  /// The tracked states that a Git filter encrypts.
  std::set<std::string> encrypted_states{};

  [[nodiscard]] std::filesystem::path file(const std::string& path) const;
  /// Returns a path in the tree as the current directory sees it.
  [[nodiscard]] std::string shown(const std::string& path) const;
  /// Does the reverse of `shown`.
  [[nodiscard]] std::string path_of(const std::filesystem::path& file) const;
  /// Returns the path in the tree for the value of an option, which starts at the current
  /// directory, or else at the tree.
  [[nodiscard]] std::string path_of_option(const std::string& given) const;
  /// Returns whether a path without links is inside the directory.
  [[nodiscard]] bool contains(const std::filesystem::path& real) const;
  /// Returns whether any of `files` is below `folder`.
  [[nodiscard]] bool has_files_in(const std::string& folder) const;
  void leave_out(const std::string& path, Omission reason);
};

/// Returns whether `path` is `folder` or below it. Neither may have links.
[[nodiscard]] bool is_within(const std::filesystem::path& path,
                             const std::filesystem::path& folder);

/// Lists the directory `top`, except for the `project` if that is inside. Neither may have links.
/// @throws CommandError if it cannot be read, or if Git is needed and cannot say what it ignores.
[[nodiscard]] SourceTree read_source_tree(const std::filesystem::path& top,
                                          const std::filesystem::path& project, bool is_in_place);

/// Returns a line for each file that was left out. An ignored folder gets a single line.
[[nodiscard]] std::string omissions_of(const SourceTree& tree);

}  // namespace tfpp_command
