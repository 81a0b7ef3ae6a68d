// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "../outcome.hpp"
#include "converted_tree.hpp"
#include "project_files.hpp"
#include "tree_findings.hpp"

#include <string>
#include <vector>

/// Words what the user must do after a conversion, and what may still go wrong.
namespace tfpp_command {

/// Commands run in the project's directory.
struct ConversionSteps {
  /// What must happen before and after the first `build/generate`.
  std::string first{};
  std::string last{};
  /// The lines that the project's `.gitignore` needs for them.
  std::string ignored{};
  /// The reasons why the command promises no empty plan, each with its file and its remedy.
  std::vector<std::string> caveats{};
};

/// Returns `lines` below a title, or nothing if there are none.
[[nodiscard]] inline std::string section(std::string_view title, const std::string& lines) {
  return lines.empty() ? "" : joined({"\n", title, "\n\n", lines});
}

/// Returns the steps that follow from the code base alone.
[[nodiscard]] ConversionSteps steps_of(const ConvertedTree& converted,
                                       const TreeFindings& findings);

/// Adds the steps for the files that Git would keep out of a commit.
/// @pre The `contents` have been written, because they may bring rules.
void add_steps_for_git(const ConvertedTree& converted, const ProjectContents& contents,
                       ConversionSteps& steps);

}  // namespace tfpp_command
