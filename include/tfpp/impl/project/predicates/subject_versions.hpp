// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/testing/held_subject.hpp>
#include <tfpp/impl/project/refactor/comparison.hpp>
#include <tfpp/plan/offline.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/testing/subject.hpp>

#include <concepts>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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

/// Returns the only root of a holder, without the modules that it calls.
inline ComparedVersion version_of(const HeldSubject& held, const std::optional<Target>& target) {
  if (!held.problem().empty()) throw Error(held.problem());
  const HeldFiles& files = held.files();
  if (files.folders.size() != 1) {
    throw Error(
        "cannot compare several roots at once, because each has its own state; pass each of "
        "project.roots(), or save the project with ProjectOptions::moves");
  }
  std::vector<ModuleText> texts;
  bool has_values = false;
  const auto is_compared = [&](const std::string& path) {
    if (file_kind(path) != FileKind::variables ||
        HeldSubject::folder_of(path) != files.folders.front())
      return held.is_read(path) && HeldSubject::folder_of(path) == files.folders.front();
    has_values = true;
    return true;
  };
  const auto add = [&](const std::string& path, std::string text) {
    texts.push_back({path.substr(path.rfind('/') + 1), file_kind(path), std::move(text)});
  };
  for (const auto& [path, document] : files.documents) {
    if (!is_compared(path)) continue;
    add(path, text_in_syntax(document, {.target = target, .override_file = is_override_name(path)},
                             file_syntax(path)));
  }
  for (const auto& [path, text] : files.texts)
    if (is_compared(path)) add(path, text);
  return {load_module({}, std::move(texts), {.target = target}), has_values};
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
