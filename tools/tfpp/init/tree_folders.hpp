// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "../commands.hpp"
#include "source_tree.hpp"
#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

/// Reads the roots and modules of an existing code base, and finds what they need.
namespace tfpp_command {

/// A folder with configuration files.
struct TreeFolder {
  /// The module as Terraform reads it, and then as OpenTofu does, if it has `.tofu` files.
  std::vector<tfpp::LoadedDirectory> versions{};
  bool is_root = true;
  /// The roots that are this folder, or call it at any depth.
  std::set<std::string> roots{};
};
/// By their paths in the tree.
using TreeFolders = std::map<std::string, TreeFolder>;

/// Loads the folders of `tree`.
/// @throws CommandError after printing the diagnostics, if a file does not load.
[[nodiscard]] TreeFolders load_folders(const SourceTree& tree, const tfpp::Schemas* schemas);

/// Returns the files that were left out although Terraform reads them. Also fills in `roots`.
/// @throws CommandError after listing them, if needed modules or files are outside the tree.
[[nodiscard]] std::set<std::string> trace_needs(const SourceTree& tree, TreeFolders& folders);

/// Returns the schemas of the providers that `folders` require. Prints a note for each that has
/// none.
[[nodiscard]] tfpp::Schemas schemas_of_tree(const SourceTree& tree, const TreeFolders& folders,
                                            const SchemaSources& sources);

}  // namespace tfpp_command
