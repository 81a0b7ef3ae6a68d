// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load.hpp>

#include <optional>
#include <string>
#include <vector>

/// Tells root modules from the modules that they call.
namespace tfpp_command {

/// A module, and its role among the others.
struct TreeModule {
  std::string directory;
  /// The directory of a root module that calls this one, directly or not. Empty for a root module.
  std::string root{};
  /// Whether checking a root module reaches this one. A caller that does not load ends the way.
  bool is_checked_by_root = false;
  /// Whether it has tests, queries or values, which Terraform reads only in a root module.
  bool has_files_of_a_root = false;
};

/// Returns each of the modules in `directories` once, in their order. A module is a root unless
/// another one calls it; of modules that call each other, the first is.
[[nodiscard]] std::vector<TreeModule> module_tree(const std::vector<std::string>& directories,
                                                  const std::optional<tfpp::Target>& target);

/// Returns a key that is equal for all paths to the same file or directory.
[[nodiscard]] std::string identity_of(const std::string& path);

}  // namespace tfpp_command
