// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "../commands.hpp"
#include "tree_folders.hpp"

#include <string>

/// Finds the schemas for the typed classes of a converted code base.
namespace tfpp_command {

/// Returns the schemas of the providers that the converted `folders` require.
/// @param notes Gets a line for each provider that has none.
[[nodiscard]] tfpp::Schemas schemas_of_tree(const SourceTree& tree, const TreeFolders& folders,
                                            const SchemaSources& sources, std::string& notes);

}  // namespace tfpp_command
