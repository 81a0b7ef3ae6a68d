// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/impl/tools/projects/save/unmanaged_roots.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Returns the folders in which the last save wrote a configuration, and the program has none.
inline std::set<std::string> departed_folders(const Assembly& assembly, const FileContents& next,
                                              const SavedFolder& saved) {
  std::set<std::string> present;
  for (const std::string& root : assembly.order()) present.insert(folded_path(root));
  for (const std::string& module : assembly.modules()) present.insert(folded_path(module));
  for (const auto& [path, content] : next)
    if (FileName(path).is_configuration()) present.insert(folded_path(folder_of(path)));
  std::set<std::string> out;
  for (const auto& [path, fingerprints] : saved.manifest().files)
    if (FileName(path).is_configuration() && !present.contains(folded_path(folder_of(path))) &&
        !assembly.handed_back().has(path))
      out.insert(folder_of(path));
  return out;
}

/// Returns whether a root of the program has the state of `root`, and so is compared with it.
inline bool has_successor(const FolderContent& root, const Assembly& assembly,
                          const SavedFolder& saved) {
  std::vector<RootBackend> backends = backends_in(saved, assembly, assembly.target());
  backends.emplace_back(root, assembly.target());
  const SharedStates shared(locations_of(backends, saved.folder()));
  return std::ranges::any_of(shared.found(), &SharedState::is_certain);
}

/// Terraform still reads a folder that has left the program, if it has hand-written files or a
/// caller. Returns `project` with an empty root or module for each, or nothing if there is none.
/// A save then compares them like the others, and keeps their recorded moves.
inline std::optional<Project> with_departed_folders(const Project& project,
                                                    const Assembly& assembly,
                                                    const FileContents& next,
                                                    const SavedFolder& saved) {
  const std::set<std::string> departed = departed_folders(assembly, next, saved);
  if (departed.empty()) return std::nullopt;
  std::vector<std::string> callers = assembly.order();
  for (const std::string& path : saved.reader().terraform_files())
    callers.push_back(folder_of(path));
  std::set<std::string> called;
  for (const std::string& caller : callers)
    called.insert(assembly.calls_of(caller).begin(), assembly.calls_of(caller).end());

  std::optional<Project> out;
  const auto add = [&](const auto& folder) { (out ? *out : out.emplace(project)).add(folder); };
  for (const std::string& path : departed) {
    const FolderContent rest = saved.with_own_files({path});
    const bool was_root =
        saved.history().states.contains(path) || saved.history().hand_written.contains(path);
    if (was_root && !rest.files.empty()) {
      if (!has_successor(rest, assembly, saved)) add(Root(path));
    } else if (!rest.files.empty() || called.contains(path)) {
      add(LocalModule(path));
    }
  }
  return out;
}

}  // namespace tfpp::detail
