// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/containers.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Which folders a project answers for, besides its own roots; see `Project::laid_over`.
struct Coverage {
  /// Finds nothing unless the project is laid over its folder.
  explicit Coverage(const Assembly& assembly) {
    const HandWrittenFiles* const files = assembly.hand_written();
    if (files == nullptr) return;
    std::vector<std::string> generated;
    for (const auto& entry : assembly.documents()) generated.push_back(entry.first);
    for (const auto& entry : assembly.files()) generated.push_back(entry.first);
    std::set<std::string> folders(assembly.order().begin(), assembly.order().end());
    for (const std::string& path : files->reader().terraform_files()) {
      if (!FileName(path).is_configuration() || files->is_generated(path)) continue;
      folders.insert(folder_of(path));
      if (!system::is_link(files->reader().path_of(path))) continue;
      const std::string target = files->reader().without_links(path);
      if (assembly.documents().contains(target) || assembly.files().contains(target))
        generated.push_back(path);
    }
    for (const std::string& path : generated)
      if (FileName(path).is_configuration()) folders.insert(folder_of(path));

    std::map<std::string, std::vector<std::string>> callers;
    for (const std::string& folder : folders)
      for (const std::string& called : assembly.calls_of(folder)) callers[called].push_back(folder);
    // A generated file counts for the nearest folder with a configuration.
    std::vector<std::string> pending;
    for (std::string path : generated) {
      while (path != "." && !folders.contains(path)) path = folder_of(path);
      if (folders.contains(path)) pending.push_back(path);
    }
    // A save may take the last generated file from a folder.
    const std::set<std::string> own(assembly.order().begin(), assembly.order().end());
    for (const std::string& path : files->generated())
      if (own.contains(folder_of(path)) || assembly.has_module(folder_of(path)))
        pending.push_back(folder_of(path));
    std::set<std::string> reached =
        reachable(std::move(pending), [&](const std::string& folder) { return callers[folder]; });

    for (const std::string& root : assembly.order()) reached.erase(root);
    for (const std::string& folder : reached)
      if (!assembly.has_module(folder) &&
          (callers[folder].empty() || is_deployed(assembly, folder)))
        roots.push_back(folder);
    for (const std::string& folder : assembly.with_called(all_roots(assembly)))
      folders.erase(folder);
    std::erase_if(folders, [&](const std::string& folder) { return assembly.has_module(folder); });
    others = std::move(folders);
  }

  /// Returns the project's own roots in their order, and then `roots`.
  [[nodiscard]] std::vector<std::string> all_roots(const Assembly& assembly) const {
    return concatenated(assembly.order(), roots);
  }

  /// The hand-written roots that have a generated file, or call a module that has one.
  std::vector<std::string> roots{};
  /// The folders with a configuration that are neither the project's nor called by a covered root.
  std::set<std::string> others{};

 private:
  static bool is_deployed(const Assembly& assembly, const std::string& folder) {
    return has_local_state(assembly.hand_written()->reader().path_of(folder)) ||
           RootBackend(assembly.with_all_files({folder}), assembly.target()).block();
  }
};

}  // namespace tfpp::detail
