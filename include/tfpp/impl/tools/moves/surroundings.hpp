// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/compared_version.hpp>
#include <tfpp/impl/tools/moves/variable_files.hpp>
#include <tfpp/load_directory.hpp>

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <system_error>

/// What lies outside two directories that are compared: their projects.
namespace tfpp::detail {

/// Returns the folder of the saved project that holds a directory, with a final `/`, or nothing.
inline std::string project_around(const std::string& directory) {
  std::error_code error;
  for (auto at = std::filesystem::canonical(filesystem_path(directory), error);
       at.has_relative_path(); at = at.parent_path())
    if (std::filesystem::exists(at / manifest_file, error)) return PathText(at / "");
  return {};
}

inline SharedValues shared_values_in(const std::string& top) {
  std::optional<LoadedDirectory> last;
  return shared_variable_files(top, [&](const std::string& folder) -> const LoadedDirectory& {
    if (!last || last->path() != top + folder) last = load_directory(top + folder);
    return *last;
  });
}

inline void share_values(RootVersion& version, const SharedValues& files) {
  version.shared_values = [files]() -> const SharedValues& { return files; };
}

/// Gives a version the files beside the roots of its saved project.
inline void add_project(RootVersion& version, const std::string& top) {
  std::error_code error;
  version.path_in_project = PathText(
      std::filesystem::relative(filesystem_path(version.top), filesystem_path(top), error));
  version.top = top;
  std::set<std::string> files = files_below(top);
  std::set<std::string> modules;
  for (const std::string& file : files)
    if (FileName(file).is_configuration()) modules.insert(file.substr(0, file.rfind('/')));
  std::erase_if(files, [&](const std::string& file) { return is_in_any(file, modules); });
  version.shared_files = [files]() -> const std::set<std::string>& { return files; };
  share_values(version, shared_values_in(top));
}

/// Returns the folder of the project that a version is part of, with a final `/`, or nothing.
inline std::string project_of(const ComparedVersion& version) {
  return version.is_saved() ? project_around(version.root.path()) : version.staged_top;
}

/// Gives both versions the files beside their roots, if both are in projects. A project that is not
/// saved takes the hand-written variable files from one that is.
inline void add_projects(RootVersion& last, const ComparedVersion& before, RootVersion& next,
                         const ComparedVersion& after) {
  const std::string old_top = project_of(before);
  const std::string new_top = old_top.empty() ? "" : project_of(after);
  if (new_top.empty()) return;
  if (before.is_saved() && after.is_saved()) {
    add_project(last, old_top);
    return add_project(next, new_top);
  }
  SharedValues old_files = shared_values_in(old_top);
  SharedValues new_files = shared_values_in(new_top);
  before.lend(old_files, new_files);
  after.lend(new_files, old_files);
  share_values(last, old_files);
  share_values(next, new_files);
}

/// Returns a version with the values that it takes from the other.
inline RootVersion root_of(const ComparedVersion& own, const ComparedVersion& other,
                           const std::optional<Target>& target) {
  RootVersion version{&own.root, target};
  // Any other directory may be a copy, which says nothing about the place of the root.
  if (!other.path_in_project.empty()) version.path_in_project = own.path_in_project;
  return version.borrow_values(other.root, !own.is_whole_directory);
}

}  // namespace tfpp::detail
