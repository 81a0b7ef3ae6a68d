// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "tree_folders.hpp"
#include "tree_needs.hpp"
#include <tfpp/check.hpp>
#include <tfpp/impl/tools/projects/save/manifest.hpp>

#include <filesystem>
#include <set>
#include <string>
#include <vector>

/// What the steps of `init --from` know about a code base.
namespace tfpp_command {

struct ConvertedTree {
  SourceTree tree;
  /// The directory of the project, without links.
  std::filesystem::path project{};
  /// The way from there to the folder in which the project saves.
  std::string output{};
  /// Whether the project exists, and this run adds to it.
  bool is_later_run = false;
  /// The manifest in the output folder, which is empty in a first run.
  tfpp::detail::Manifest manifest{};
  TreeFolders folders{};
  TreeNeeds needs{};
  /// The converted files that have CRLF only in this checkout. They are converted with LF.
  std::set<std::string> with_added_returns{};
  /// The roots whose backends name the same state.
  std::set<std::string> partial_backends{};
  /// The options with which the project checks.
  tfpp::CheckOptions options{.lint = true};

  /// Returns the path from the project to a file of its output folder.
  [[nodiscard]] std::string in_output(const std::string& path) const {
    return path == "." ? output : output + '/' + path;
  }

  /// Returns the paths of the files that become C++.
  [[nodiscard]] std::vector<std::string> converted_files() const {
    std::vector<std::string> out;
    for (const auto& [path, folder] : folders)
      for (const std::string& name : folder.converted)
        out.push_back(tfpp::detail::path_in(path, name));
    return out;
  }

  /// Returns the roots that the project covers.
  [[nodiscard]] std::set<std::string> covered_roots() const {
    std::set<std::string> out;
    for (const auto& [path, folder] : folders)
      for (const std::string& root : folder.roots)
        if (!folder.converted.empty() && folders.at(root).role == FolderRole::root)
          out.insert(root);
    return out;
  }
};

}  // namespace tfpp_command
