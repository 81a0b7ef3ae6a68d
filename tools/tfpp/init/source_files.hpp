// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "converted_tree.hpp"

#include <map>
#include <string>
#include <vector>

/// Writes the C++ for the converted files.
namespace tfpp_command {

/// The C++ files, and the code that adds their documents to a project.
struct SourceFiles {
  /// By their paths in the project.
  std::map<std::string, std::string> texts{};
  /// The converted file from which each of them comes.
  std::map<std::string, std::string> originals{};
  /// The declarations of their functions.
  std::string declarations{};
  /// A statement for each folder that is new to the project.
  std::string folders{};
  /// For each folder that the project has already: the calls to add to its statement.
  std::map<std::string, std::string> more_files{};
  /// Whether a file has a list that `WriteOptions::attributes_as_blocks` would respell.
  bool has_attribute_lists = false;
};

/// Returns the configuration files of one version of a folder, with their bare names as paths.
[[nodiscard]] std::vector<tfpp::LoadedFile> files_of(const ConvertedTree& converted,
                                                     const std::string& folder,
                                                     const tfpp::LoadedDirectory& module);

/// Returns whether the `CMakeLists.txt` of an existing project lists a source file for `original`.
[[nodiscard]] bool is_built_by_project(const ConvertedTree& converted, const std::string& original);

[[nodiscard]] SourceFiles source_files_of(const ConvertedTree& converted);

}  // namespace tfpp_command
