// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/project_version.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A project's folder before and after a save, with its generated and its hand-written roots.
class ProjectChange {
 public:
  /// @param others The other folders with configuration files that may be roots.
  /// @param next What the assembly renders, without moves.
  /// @param saved Must outlive this object.
  ProjectChange(const Assembly& assembly, const std::set<std::string>& others,
                const FileContents& next, const SavedFolder& saved,
                const std::optional<Target>& target)
      : earlier_(saved.is_mixed() ? next : saved.files(next)),
        before_(saved, earlier_, target),
        after_(saved, saved.with_kept_line_ends(next), target) {
    for (const std::string& root : assembly.order()) after_.files().create(root);
    for (const std::string& root : assembly.order()) after_.files().load(root);
    const std::set<std::string> hand_written = roots_among(others, assembly, saved.manifest());
    for (ProjectVersion* version : {&before_, &after_}) {
      version->set_hand_written(hand_written);
      for (const RootBackend& backend : assembly.backends())
        if (backend.root().has_partial_backend) version->set_partial_backend(backend.root().path);
    }
    for (const std::string& root : assembly.order()) after_.add_root(root);
    before_.add_roots_before(after_);
    rewrites_configuration_ = std::ranges::any_of(earlier_, [&](const auto& file) {
      const auto same = next.find(file.first);
      return FileName(file.first).is_configuration() && !file.first.ends_with(moved_file) &&
             (same == next.end() ||
              with_line_ends(same->second.text, "\n") != with_line_ends(file.second.text, "\n"));
    });
  }

  [[nodiscard]] ProjectVersion& before() noexcept { return before_; }
  [[nodiscard]] ProjectVersion& after() noexcept { return after_; }
  /// Returns the generated files of the earlier version.
  [[nodiscard]] const FileContents& earlier_files() const noexcept { return earlier_; }
  /// Returns whether the save changes or removes a configuration file.
  [[nodiscard]] bool rewrites_configuration() const noexcept { return rewrites_configuration_; }
  /// Returns the other folders that have errors after the save, or call one that cannot be read.
  /// Each comes with the place of its first error, if it has one.
  [[nodiscard]] const std::map<std::string, std::string>& damaged() const noexcept {
    return damaged_;
  }

 private:
  std::set<std::string> roots_among(std::set<std::string> folders, const Assembly& assembly,
                                    const Manifest& manifest) {
    std::set<std::string> unread;
    for (const std::string& folder : folders) {
      try {
        for (const Diagnostic& one :
             after_.files().located(after_.files().load(folder).diagnostics()))
          if (one.severity == Severity::error)
            damaged_.emplace(folder,
                             joined({one.range.file, ":", std::to_string(one.range.start.line)}));
      } catch (const Error&) {
        unread.insert(folder);
        damaged_.emplace(folder, "");
      }
    }
    std::erase_if(folders, [&](const std::string& folder) {
      if (unread.contains(folder) || holds_only_settings(folder)) return true;
      const bool is_module =
          after_.files().is_called(folder) ||
          (assembly.has_module(folder) && !manifest.history.hand_written.contains(folder));
      return is_module && !after_.state_of(folder).is_evident();
    });
    return folders;
  }

  /// Returns whether a folder has no resources, calls or outputs. It may hold the backend of a root
  /// that is yet to be saved, or is gone.
  bool holds_only_settings(const std::string& folder) {
    const LoadedDirectory& module = after_.files().load(folder);
    if (declares_objects(*module) || !module->outputs().empty()) return false;
    return std::ranges::none_of(files_below(module.path()), [](const std::string& name) {
      const FileName file(name);
      return file.is_configuration() && file.suffixes->is_opentofu;
    });
  }

  FileContents earlier_;
  ProjectVersion before_;
  ProjectVersion after_;
  std::map<std::string, std::string> damaged_{};
  bool rewrites_configuration_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
