// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/testing/held_subject.hpp>
#include <tfpp/impl/project/folder_access.hpp>
#include <tfpp/impl/project/manifest.hpp>
#include <tfpp/impl/project/refactor/comparison.hpp>
#include <tfpp/impl/project/refactor/surroundings.hpp>
#include <tfpp/plan/offline.hpp>
#include <tfpp/testing/subject.hpp>

#include <concepts>
#include <memory>
#include <optional>
#include <utility>

/// Turns two subjects into the versions that the refactor layer compares.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the target that one of the versions was loaded for.
inline std::optional<Target> loaded_target_of(const testing::Subject& before,
                                              const testing::Subject& after) {
  const auto of = []<class T>(const T& version) -> std::optional<Target> {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      if (version.files().empty()) return std::nullopt;
      return DocumentAccess::source(version.files().front().document).target;
    } else if constexpr (std::same_as<T, Loaded>) {
      return DocumentAccess::source(*version).target;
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
  // Without variable files, it uses those of the other version, which a user may keep by hand.
  bool has_values = false;
  for (const LoadedFile& file : root.files())
    has_values = has_values || file.document.kind() == FileKind::variables;
  const std::size_t below = files.folders.front() == "." ? 0 : files.folders.front().size();
  std::string top = root.path().substr(0, root.path().size() - below);
  return {std::move(root), has_values, std::move(copy), std::move(top)};
}

inline ComparedVersion version_of(const testing::Subject& subject,
                                  const std::optional<Target>& target) {
  if (subject.held() != nullptr) return version_of(*subject.held(), target);
  return subject.visit([&]<class T>(const T& version) -> ComparedVersion {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      return {version, true};
    } else if constexpr (std::same_as<T, Loaded>) {
      return {version ? as_module(*version, target)
                      : LoadedDirectory({}, {}, {}, version.diagnostics())};
    } else {
      return {as_module(version, target)};
    }
  });
}

/// Tells a version in a saved project which of its files a root or project would take over.
inline void note_generated_files(ComparedVersion& saved, ComparedVersion& other,
                                 const testing::Subject& subject) {
  if (!saved.is_saved() || subject.held() == nullptr) return;
  const std::string top = project_around(saved.root.path());
  if (top.empty()) return;
  const std::string manifest = joined({top, manifest_file});
  const std::string own = ComparedVersion::real_path_of(saved.root.path() + "/");
  const Manifest written = Manifest::parse(read_existing(manifest), manifest);
  for (const auto& file : written.files) {
    std::string path = ComparedVersion::real_path_of(top + file.first);
    if (subject.held()->files().is_project || path.starts_with(own))
      saved.generated.insert(std::move(path));
  }
  for (const LoadedFile& file : saved.root.files()) {
    if (file.document.kind() == FileKind::variables && !saved.lends(saved.path_of(file)))
      other.is_whole_directory = true;
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
