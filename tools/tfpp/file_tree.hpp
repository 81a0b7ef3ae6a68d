// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

/// Lists and compares the files of two directory trees, without reading their meaning.
namespace tfpp_command {

/// The files below a directory, without the data of tools and without build directories. A name
/// is a path from the top, which itself is `.`. A link to a directory counts as a file.
struct FileTree {
  using Paths = std::map<std::string, std::string>;
  using Names = std::set<std::string>;

  FileTree() = default;
  /// @throws CommandError if `top` is no directory, or if a directory cannot be read.
  explicit FileTree(const std::string& top);

  /// Returns whether there is a file below the directory `name`.
  [[nodiscard]] bool has_directory(const std::string& name) const;

  /// Renames a directory with its contents, except those that `later` has under the old name.
  void rename(const std::string& from, const std::string& to, const FileTree& later);

  /// The path of each file, by its name.
  Paths files{};
  /// Likewise, the directories that have configuration files or variable files, and are not hidden.
  Paths modules{};
  /// The directories of `modules` that have configuration files, by their paths.
  Names configured{};
  /// The names that the files had before any `rename`.
  Names original_names{};

 private:
  void add_directory(const std::string& path, const std::string& prefix, bool is_hidden);
};

/// Returns whether two regular files have different bytes. It reads them in pieces.
/// @throws CommandError if one cannot be read.
[[nodiscard]] bool bytes_differ(const std::string& before, const std::string& after);

/// A file or a directory that differs between two trees.
struct TreeChange {
  /// `+`, `-` or `~`.
  char sign = '~';
  std::string name{};
  bool is_directory = false;
};

/// Calls `found` for each file that differs in its bytes or in being executable, except states and
/// plans. A directory that only one tree has stands for its files, unless one of them is
/// `compared`.
/// @param compared The names of the files to leave out, because their meaning has been compared.
void for_each_change(const FileTree& before, const FileTree& after, const FileTree::Names& compared,
                     const std::function<void(const TreeChange&)>& found);

}  // namespace tfpp_command
