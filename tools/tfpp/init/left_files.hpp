// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "source_tree.hpp"

#include <set>
#include <string>
#include <vector>

/// Finds the files that a conversion must leave as they are.
namespace tfpp_command {

/// Removes the files from `chosen` that belong to another repository, project or tool, or that are
/// not UTF-8. Returns the notes that say so.
/// @param only The values of `--only`. A tool's file is converted if one of them names it.
[[nodiscard]] std::string leave_files_of_others(const SourceTree& tree,
                                                const std::vector<std::string>& only,
                                                std::set<std::string>& chosen);

}  // namespace tfpp_command
