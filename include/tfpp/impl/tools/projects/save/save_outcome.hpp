// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>

#include <string>

namespace tfpp::detail {

/// What a save did or would do.
struct SaveOutcome {
  SaveReport report{};
  /// Words `report.unaccepted`, with the remedy.
  std::string refusal{};
};

/// Does what `Project::save` does.
/// @param command The command line that the messages tell the user to run again, if there is one.
SaveOutcome save_project(const Project& project, const std::string& folder,
                         const ProjectOptions& options, const std::string& command = {});

}  // namespace tfpp::detail
