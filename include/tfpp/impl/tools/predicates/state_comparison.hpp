// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/surroundings.hpp>
#include <tfpp/impl/tools/projects/states/root_state.hpp>

#include <algorithm>
#include <optional>
#include <string>

/// Whether two versions of a root use the same states.
namespace tfpp::detail {

/// Returns the backend of `own`. If that is not saved, it may leave its backend to a file of
/// `other` that has no objects, and is kept by hand or comes from another document.
inline const Document& module_with_backend(const ComparedVersion& own,
                                           const ComparedVersion& other) {
  if (own.is_saved() || RootState(own.root.partial(), {}).has_backend()) return own.root.partial();
  for (const LoadedFile& file : other.root.files()) {
    if (file.document.resources().empty() && file.document.modules().empty() &&
        RootState(file.document, {}).has_backend() && other.lends(other.path_of(file)))
      return file.document;
  }
  return own.root.partial();
}

/// Returns a file that awaits a root in its new folder of a saved project, or nothing.
inline std::string file_in_new_folder(const ComparedVersion& before, const ComparedVersion& after) {
  if (!before.is_saved() || after.is_saved() || before.path_in_project.empty() ||
      after.path_in_project.empty() || before.path_in_project == after.path_in_project)
    return {};
  const LoadedDirectory found = load_directory(project_of(before) + after.path_in_project);
  return found.files().empty() ? "" : found.files().front().path;
}

/// Returns what may name another state in the later version of a root, or nothing.
inline std::string source_of_other_state(const ComparedVersion& before,
                                         const ComparedVersion& after,
                                         const std::optional<Target>& target) {
  RootVersion last = root_of(before, after, target);
  RootVersion next = root_of(after, before, target);
  add_projects(last, before, next, after);
  const bool has_paths = !before.path_in_project.empty() && !after.path_in_project.empty();
  const RootState old_state(module_with_backend(before, after), target,
                            has_paths ? before.path_in_project : ".");
  const RootState new_state(module_with_backend(after, before), target,
                            has_paths ? after.path_in_project : ".");
  const BackendFiles old_files = backend_files_of(old_state, last);
  BackendFiles new_files = backend_files_of(new_state, next);
  if (!after.is_saved()) before.lend(old_files.own, new_files.own);
  for (const auto& [file, path] : old_files.outside) {
    if (is_partial(new_state.backend()) &&
        old_state.place(last, {}, path).key !=
            new_state.place(next, {}, new_files.outside[file]).key)
      return "the backend with " + file;
  }
  // Renaming a root also renames its `terraform.tfstate.d`. That is harmless if the saved root has
  // no such directory.
  const bool lacks_workspaces =
      before.is_saved() &&
      system::type_of(joined({before.root.path(), "/", local_workspaces.fallback})) ==
          system::FileType::missing;
  const std::string unused =
      has_paths && lacks_workspaces
          ? RootState({}, target, before.path_in_project).place(last).workspaces
          : "-";
  const StatePlaces news = places_of(new_state, next, new_files.own);
  for (const auto& [file, place] : places_of(old_state, last, old_files.own)) {
    const auto is_same = [&, &own = place](const auto& other) {
      return other.second.key == own.key &&
             (other.second.workspaces == own.workspaces || own.workspaces == unused);
    };
    const auto heir = news.find(file);
    if (heir != news.end() ? !is_same(*heir) : std::ranges::none_of(news, is_same))
      return file.empty() ? "the backend" : "the backend with " + file;
  }
  return {};
}

}  // namespace tfpp::detail
