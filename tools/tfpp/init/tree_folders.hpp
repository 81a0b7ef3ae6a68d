// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "source_tree.hpp"
#include <tfpp/load_directory.hpp>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

/// Reads the roots and modules of an existing code base, and chooses the files to convert.
namespace tfpp_command {

enum class FolderRole : std::uint8_t {
  root,
  module,
  /// A module that no configuration calls, and that Terragrunt completes and runs.
  terragrunt_module,
};

/// A folder with configuration files.
struct TreeFolder {
  /// The module as Terraform reads it, and then as OpenTofu does, if it has `.tofu` files.
  std::vector<tfpp::LoadedDirectory> versions{};
  FolderRole role = FolderRole::root;
  /// The names of the files that become C++.
  std::set<std::string> converted{};
  /// The uncalled folders that are this one, or call it at any depth.
  std::set<std::string> roots{};
};
/// By their paths in the tree.
using TreeFolders = std::map<std::string, TreeFolder>;

/// Returns the configuration files that the values of `--only` name, or all if there are none,
/// without those at or below the values of `--except`.
/// @throws CommandError if a value names no file, or if no file remains.
[[nodiscard]] std::set<std::string> chosen_files(const SourceTree& tree,
                                                 const std::vector<std::string>& only,
                                                 const std::vector<std::string>& except);

/// Loads the folders of the `chosen` files, those that call them, and those that any of these call.
/// For a copy, it loads all folders.
/// @param notes Gets a line for each chosen file or folder that stays as it is.
/// @throws CommandError after printing the diagnostics, if no chosen folder loads.
[[nodiscard]] TreeFolders load_folders(const SourceTree& tree, const std::set<std::string>& chosen,
                                       std::string& notes);

/// Loads the converted folders again. In JSON, only schemas tell nested blocks from arguments.
void load_with_schemas(const SourceTree& tree, TreeFolders& folders, const tfpp::Schemas& schemas);

/// Returns the lock files of the folders.
[[nodiscard]] std::set<std::string> lock_files_in(const SourceTree& tree,
                                                  const TreeFolders& folders);

/// Returns a file that shows that the converted code is for OpenTofu, or nothing.
[[nodiscard]] std::string sign_of_opentofu(const SourceTree& tree, const TreeFolders& folders);

}  // namespace tfpp_command
