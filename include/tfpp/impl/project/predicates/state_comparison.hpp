// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/folder_access.hpp>
#include <tfpp/impl/project/manifest.hpp>
#include <tfpp/impl/project/refactor/surroundings.hpp>
#include <tfpp/impl/project/root_state.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

/// Whether two versions of a root use the same states.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether `own` may lack the backend of `other` only because it is not saved: that backend
/// is in a file without objects, which is kept by hand or comes from another document.
inline bool leaves_backend_to(const ComparedVersion& own, const ComparedVersion& other) {
  if (own.is_saved() || !other.is_saved() || RootState(*own.root, {}).has_backend()) return false;
  const std::string top = own.staged_top.empty() ? "" : project_around(other.root.path());
  const std::string path = joined({top, manifest_file});
  const Manifest manifest = top.empty() ? Manifest() : Manifest::parse(read_existing(path), path);
  return std::ranges::any_of(other.root.files(), [&](const LoadedFile& file) {
    const std::filesystem::path name = filesystem_path(file.path).filename();
    const std::string real = PathText(real_path(filesystem_path(other.root.path())) / name);
    return file.document.resources().empty() && file.document.modules().empty() &&
           RootState(file.document, {}).has_backend() &&
           !(real.starts_with(top) && manifest.files.contains(real.substr(top.size())));
  });
}

/// Returns what may name another state in the later version of a root, or nothing.
inline std::string source_of_other_state(const ComparedVersion& before,
                                         const ComparedVersion& after,
                                         const std::optional<Target>& target) {
  if (leaves_backend_to(before, after) || leaves_backend_to(after, before)) return {};
  RootVersion last = root_of(before, after, target);
  RootVersion next = root_of(after, before, target);
  add_projects(last, before, next, after);
  std::map<std::string, std::string> old_files = backend_files_of(last);
  std::map<std::string, std::string> new_files = backend_files_of(next);
  // What is not saved lacks the files that are kept by hand.
  if (before.is_saved() && !after.is_saved()) new_files.insert(old_files.begin(), old_files.end());
  const StatePlaces news = places_of(*after.root, next, new_files);
  for (const auto& [file, place] : places_of(*before.root, last, old_files)) {
    const auto is_same = [&own = place](const auto& other) { return other.second == own; };
    const auto heir = news.find(file);
    if (heir != news.end() ? !is_same(*heir) : std::ranges::none_of(news, is_same))
      return file.empty() ? "the backend" : "the backend with " + shown_file(file);
  }
  return {};
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
