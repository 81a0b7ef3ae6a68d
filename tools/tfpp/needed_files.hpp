// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load_directory.hpp>

#include <filesystem>
#include <string>
#include <vector>

/// Finds what a module needs besides its own configuration files.
namespace tfpp_command {

/// A local module, a file or a folder that a configuration names.
struct NeededPath {
  /// Starts as the module's path does. For a partly computed path, this is its known folder.
  std::filesystem::path path;
  bool is_module = false;
  /// Where the configuration first names it, as `file:line`.
  std::string place;
  /// The rest of a partly computed path, with `*` for each unknown part. Empty for a known path.
  std::string pattern{};
};

/// Returns the local modules that `module` calls and the files and folders that it names, each
/// once. A module, or a file that a function reads, is listed even if it is missing. A path in any
/// other text may be something that Terraform writes, so it is listed only if it exists. Absolute
/// paths and states are not listed. Linear.
/// @param root The directory in which Terraform runs, if that is not the module's. Paths that do
/// not start with `path.module` are relative to it.
[[nodiscard]] std::vector<NeededPath> needed_paths(const tfpp::LoadedDirectory& module,
                                                   const std::string& root = {});

/// Returns the `needed_paths` of `root`, and what the modules below it need outside their folders.
[[nodiscard]] std::vector<NeededPath> needed_paths_of_tree(const tfpp::LoadedDirectory& root);

}  // namespace tfpp_command
