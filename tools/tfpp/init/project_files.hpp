// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "templates.hpp"
#include <tfpp/schema.hpp>

#include <filesystem>
#include <map>
#include <set>
#include <string>

/// What `init` creates, and how it gets to the disk.
namespace tfpp_command {

/// The files of a new project, or those that a later run adds to one.
struct ProjectContents {
  TemplateValues values{};
  tfpp::Schemas schemas{};
  /// The program that the project runs.
  std::string program{};
  /// Files to write, and files to copy, by their paths from the project.
  std::map<std::string, std::string> texts{};
  std::map<std::string, std::filesystem::path> copies{};
  /// Those of `texts` that only their owner may read.
  std::set<std::string> private_texts{};
  /// For a conversion: the path of the manifest from the project, and its text.
  std::string manifest_path{};
  std::string manifest{};
};

/// Writes all files, or none. `CMakeLists.txt` comes last, so that an interrupted run leaves
/// nothing that builds.
void write_project(const std::filesystem::path& folder, const ProjectContents& contents);

/// Returns a sentence to append to an error if `folder` may be from an interrupted run.
[[nodiscard]] std::string advice_if_unfinished(const std::filesystem::path& folder);

/// @throws CommandError if `path` exists.
void claim(const std::filesystem::path& path);

}  // namespace tfpp_command
