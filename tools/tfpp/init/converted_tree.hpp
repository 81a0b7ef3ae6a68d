// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "../commands.hpp"
#include <tfpp/schema.hpp>

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

/// Turns an existing code base into the contents of a new project.
namespace tfpp_command {

/// What a new project has besides its templates.
struct ProjectContents {
  /// The values of the `@name@` in the templates.
  std::map<std::string, std::string, std::less<>> parts{};
  tfpp::Schemas schemas{};
  /// The program that the project runs.
  std::string program{};
  /// Files to write, and files to copy, by their paths in the project.
  std::map<std::string, std::string> texts{};
  std::map<std::string, std::filesystem::path> copies{};
  /// What to print before and after the steps that build the project.
  std::string report{};
  std::string last_steps{};
};

/// Converts everything below `directory` for the new `project`. Writes nothing.
/// @throws CommandError or tfpp::Error if the result would be incomplete, or could not be saved.
[[nodiscard]] ProjectContents convert_tree(const std::string& directory,
                                           const std::filesystem::path& project,
                                           const SchemaSources& sources);

}  // namespace tfpp_command
