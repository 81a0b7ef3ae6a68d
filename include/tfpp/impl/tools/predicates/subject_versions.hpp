// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>
#include <tfpp/impl/load/loss.hpp>
#include <tfpp/impl/tools/moves/comparison.hpp>
#include <tfpp/impl/tools/moves/surroundings.hpp>
#include <tfpp/impl/tools/projects/folder_access.hpp>
#include <tfpp/impl/tools/projects/save/manifest.hpp>

#include <algorithm>
#include <concepts>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

/// Turns two subjects into the versions that the refactor layer compares.
namespace tfpp::detail {

/// Returns the target that one of the versions was loaded for.
inline std::optional<Target> loaded_target_of(const testing::Subject& before,
                                              const testing::Subject& after) {
  const auto of = []<class T>(const T& version) -> std::optional<Target> {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      return loaded_target(version);
    } else if constexpr (std::same_as<T, Loaded>) {
      return DocumentAccess::source(version.partial()).target;
    } else {
      return DocumentAccess::source(version).target;
    }
  };
  const std::optional<Target> target = after.visit(of);
  return target ? target : before.visit(of);
}

/// Returns the only root of a holder.
inline ComparedVersion version_of(const HeldSubject& held, const std::optional<Target>& target) {
  if (!held.problem().empty()) throw Error(held.problem());
  const HeldFiles& files = held.files();
  if (files.folders.size() != 1) {
    throw Error(
        "cannot compare several roots at once, because each has its own state; pass each of "
        "project.roots(), or save the project with ProjectOptions::moves");
  }
  std::shared_ptr<void> copy;
  LoadedDirectory root = files.stage(target, copy);
  const std::size_t below = files.folders.front() == "." ? 0 : files.folders.front().size();
  std::string top = root.path().substr(0, root.path().size() - below);
  return {std::move(root), true, std::move(copy), std::move(top), files.folders.front()};
}

inline ComparedVersion version_of(const testing::Subject& subject,
                                  const std::optional<Target>& target) {
  if (Access::held(subject) != nullptr) return version_of(*Access::held(subject), target);
  const auto as_root = [&](const Document& document) {
    const std::string& loss = DocumentAccess::loss(document);
    return loss.empty() ? as_module(document, target)
                        : LoadedDirectory({}, {}, {}, loss_diagnostics(loss));
  };
  return subject.visit([&]<class T>(const T& version) -> ComparedVersion {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      return {version, true};
    } else if constexpr (std::same_as<T, Loaded>) {
      return {version ? as_root(version.partial())
                      : LoadedDirectory({}, {}, {}, version.diagnostics())};
    } else {
      return {as_root(version)};
    }
  });
}

/// Returns the real paths of the generated files in the project around a directory, and notes the
/// directory's own path there.
inline std::set<std::string> locate_in_project(ComparedVersion& saved) {
  const std::string top = project_around(saved.root.path());
  if (top.empty()) return {};
  const std::string manifest = joined({top, manifest_file});
  const Manifest written = Manifest::parse(read_existing(manifest), manifest);
  std::set<std::string> out;
  for (const auto& file : written.files)
    out.insert(ComparedVersion::real_path_of(top + file.first));
  const std::string own = ComparedVersion::real_path_of(saved.root.path() + "/");
  for (const LoadedFile& file : saved.root.files())
    if (out.contains(ComparedVersion::real_path_of(saved.path_of(file))))
      saved.path_in_project =
          own == top ? "." : own.substr(top.size(), own.size() - top.size() - 1);
  return out;
}

/// Works out which files a directory lends to a root or project that is not saved.
inline void choose_lent_files(ComparedVersion& saved, ComparedVersion& other,
                              const testing::Subject& subject) {
  if (!saved.is_saved()) return;
  saved.withheld = locate_in_project(saved);
  const std::string own = ComparedVersion::real_path_of(saved.root.path() + "/");
  std::erase_if(saved.withheld, [&](const std::string& path) {
    return Access::held(subject) == nullptr ||
           !(Access::held(subject)->files().is_project || path.starts_with(own));
  });
  if (Access::held(subject) == nullptr) return;
  // Hand-written files do not follow a root to another folder.
  if (!saved.path_in_project.empty() && saved.path_in_project != other.path_in_project)
    for (const std::string& file : files_below(own))
      saved.withheld.insert(ComparedVersion::real_path_of(own + file));
  // Without variable files, it uses those of the directory, if they are all kept by hand.
  const auto has_values = [](const LoadedFile& file) {
    return file.document.kind() == FileKind::variables;
  };
  other.is_whole_directory = std::ranges::any_of(other.root.files(), has_values) ||
                             std::ranges::any_of(saved.root.files(), [&](const LoadedFile& file) {
                               return has_values(file) && !saved.lends(saved.path_of(file));
                             });
}

}  // namespace tfpp::detail
