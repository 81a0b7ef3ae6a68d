// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "files.hpp"
#include "needed_files.hpp"
#include <tfpp/document.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

/// Reads one of the two versions that `tfpp diff` compares.
namespace tfpp_command {

/// A file of a directory that is not a part of the module's merged configuration.
struct SeparateFile {
  /// Relative to the directory.
  std::string name{};
  std::string path{};
  /// False for a file that is read only on request, such as `prod.tfvars`.
  bool is_automatic = true;
};

/// One of the two things to compare.
struct ComparedSide {
  tfpp::Document configuration{};
  /// By the name in native syntax, so that a converted file meets its original.
  std::map<std::string, std::vector<SeparateFile>> separate{};
  bool is_directory = false;
  bool has_files = true;
  /// Whether the configuration has a file in native syntax, where comments stand beside items.
  bool is_native = false;
  /// What the paths in the configuration are relative to.
  std::string directory{};
  std::vector<NeededPath> needed{};
  /// The comments outside blocks, with their files. The merged configuration has none of them.
  std::multimap<std::string, std::string> file_comments{};
  /// The paths of the files that `configuration` was made from.
  std::vector<std::string> files{};
  /// Whether it has every value of those files. An override drops some.
  bool is_whole = true;
  /// The loaded files of a directory, if any of them has a heading between its blocks.
  std::vector<tfpp::LoadedFile> with_headings{};
};

/// Reads a file or a directory.
/// @throws CommandError if it does not load.
[[nodiscard]] ComparedSide side_at(const std::string& path,
                                   const std::optional<tfpp::Target>& target, TreePaths& paths,
                                   ErrorText errors);

/// Moves the headings of both sides into their blocks, where a conversion puts them, if one side
/// may be the conversion of the other.
void align_headings(ComparedSide& before, ComparedSide& after);

/// Returns whether a file was loaded from native syntax.
[[nodiscard]] bool is_native_file(const tfpp::Document& file);

}  // namespace tfpp_command
