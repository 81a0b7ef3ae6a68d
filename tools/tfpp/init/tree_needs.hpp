// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "tree_folders.hpp"

#include <map>
#include <set>
#include <string>

/// Finds the paths that the roots of a code base read and write.
namespace tfpp_command {

/// The paths are those in the tree. Each comes with the place that names it, as `file:line`.
struct TreeNeeds {
  /// The files that were left out although Terraform reads them.
  std::set<std::string> missed{};
  /// The files that Terraform writes.
  std::map<std::string, std::string> written{};
  /// The absolute paths of local backends, and those that `terraform_remote_state` reads.
  std::map<std::string, std::string> absolute_states{};
  std::map<std::string, std::string> absolute_reads{};
  /// What a copy lacks for the roots that are not converted.
  std::set<std::string> outside{};
};

/// Follows the calls of each root, and fills in `TreeFolder::roots`.
/// @throws CommandError after listing them, if a copy would lack modules or files of a converted
/// root.
[[nodiscard]] TreeNeeds trace_needs(const SourceTree& tree, TreeFolders& folders);

}  // namespace tfpp_command
