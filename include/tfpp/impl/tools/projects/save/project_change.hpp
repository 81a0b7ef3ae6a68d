// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/tools/projects/save/exchanged_blocks.hpp>
#include <tfpp/impl/tools/projects/save/project_version.hpp>
#include <tfpp/impl/tools/projects/save/unchanged_blocks.hpp>

#include <algorithm>
#include <list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A project's folder before and after a save, with its generated and its hand-written roots.
class ProjectChange {
 public:
  /// @param others The other folders with configuration files that may be roots.
  /// @param next What the assembly renders, without moves.
  /// @param context Its folder must outlive this object.
  ProjectChange(const Assembly& assembly, const std::set<std::string>& others,
                const FileContents& next, PreviewContext context)
      : context_(std::move(context)),
        earlier_(context_.saved.is_mixed() ? next : context_.saved.files(next)),
        before_(context_, earlier_),
        after_(context_, next) {
    after_.amend(emptied_modules(assembly, next));
    const SavedFolder& saved = context_.saved;
    for (const std::string& root : assembly.order()) after_.files().create(root);
    for (const std::string& root : assembly.order()) after_.files().load(root);
    amend(before_, earlier_, next, assembly);
    const std::set<std::string> hand_written = roots_among(others, assembly, saved.manifest());
    for (ProjectVersion* version : {&before_, &after_}) {
      version->set_hand_written(hand_written);
      for (const RootBackend& backend : assembly.backends())
        if (backend.root().has_partial_backend) version->set_partial_backend(backend.root().path);
    }
    for (const std::string& root : assembly.order()) after_.add_root(root);
    before_.add_roots_before(after_);
    for (FileContents& files : saved.sides_of_merge()) {
      files.insert(earlier_.begin(), earlier_.end());
      amend(sides_.emplace_back(context_, files), files, next, assembly);
      sides_.back().add_roots_of(before_);
    }
    note_changes(next);
    changes_files_ = saved.is_changed_by(next, earlier_);
  }

  [[nodiscard]] ProjectVersion& before() noexcept { return before_; }
  [[nodiscard]] ProjectVersion& after() noexcept { return after_; }
  /// Returns the sides of a merge, or nothing if no generated file has a conflict.
  /// Each also has the other's changes that Git could merge.
  [[nodiscard]] std::list<ProjectVersion>& sides() noexcept { return sides_; }
  /// Returns whether the save changes any file but a `moved.tf.json`.
  [[nodiscard]] bool changes_files() const noexcept { return changes_files_; }
  /// Makes the comparisons of a root skip its `UnchangedBlocks`.
  /// @param named The addresses that recorded moves name.
  void leave_out_unchanged(const std::string& root, std::set<std::string> named) {
    const LoadedDirectory& last = before_.files().load(root);
    const LoadedDirectory& next = after_.files().load(root);
    if (!last || !next) return;
    const UnchangedBlocks blocks(
        last.partial(), next.partial(),
        {!other_changes_.empty(), changed_roots_.size() > changed_roots_.count(root),
         [&](const BlockView& call) { return may_see_other_roots(root, call); }},
        std::move(named));
    before_.leave_out(root, blocks.in_before());
    after_.leave_out(root, blocks.in_after());
    compared_[root] = blocks.compared();
  }

  /// Takes `leave_out_unchanged` back.
  void compare_all(const std::string& root) {
    before_.leave_out(root, {});
    after_.leave_out(root, {});
    compared_.erase(root);
  }

  /// Returns whether the save changes a file of one of these modules.
  [[nodiscard]] bool changes_any(const std::set<std::string>& modules) const {
    return std::ranges::any_of(other_changes_,
                               [&](const std::string& path) { return is_in_any(path, modules); });
  }

  /// Returns the blocks of a root that are compared, or null if none is left out.
  [[nodiscard]] const std::set<std::string>* compared_in(const std::string& root) const {
    const auto found = compared_.find(root);
    return found == compared_.end() ? nullptr : &found->second;
  }

  /// Returns the generated files of the earlier version.
  [[nodiscard]] const FileContents& earlier_files() const noexcept { return earlier_; }
  /// Returns whether a root was saved before, and this save changes a file that may be its own.
  [[nodiscard]] bool may_change(const std::string& root) const {
    std::set<std::string> others;
    for (const auto& [path, state] : after_.roots())
      if (path != root && path != "." && !root.starts_with(path + '/')) others.insert(path);
    return context_.saved.has_generated_in(root) &&
           (changed_roots_.contains(root) ||
            std::ranges::any_of(other_changes_,
                                [&](const std::string& path) { return !is_in_any(path, others); }));
  }

  /// Returns the other folders that have errors after the save, or call one that cannot be read.
  /// Each comes with the place of its first error, if it has one.
  [[nodiscard]] const std::map<std::string, std::string>& damaged() const noexcept {
    return damaged_;
  }

 private:
  /// Returns whether the module that `call` in the folder `from` calls, or one below it, may read
  /// another root. A save reads no remote module.
  bool may_see_other_roots(const std::string& from, const BlockView& call) {
    const std::string_view source = text_in(call.argument("source"));
    if (source.contains("${")) return true;
    if (!is_local_source(source)) return !is_remote_source(source);
    // A module that calls itself finds this `true`.
    const auto [known, is_new] = sees_other_roots_.try_emplace(called_folder(from, source), true);
    if (!is_new) return known->second;
    const LoadedDirectory& module = after_.files().load(known->first);
    const auto sees = [&](const BlockView& block) {
      return UnchangedBlocks::may_read_other_roots(block) ||
             (block.row() == grammar::module_block && may_see_other_roots(known->first, block));
    };
    known->second = !module || std::ranges::any_of(module.partial().blocks(), sees);
    return known->second;
  }

  void note_changes(const FileContents& next) {
    for (const std::string& path : changed_paths(earlier_, next)) {
      if (path.ends_with(source_map_suffix) || (is_moved_file(path) && !next.contains(path)))
        continue;
      const std::string folder = folder_of(path);
      if (!FileName(path).is_configuration() || !after_.roots().contains(folder) ||
          after_.files().is_called(folder)) {
        other_changes_.insert(path);
      } else if (!is_moved_file(path)) {
        changed_roots_.insert(folder);
      }
    }
  }

  void amend(ProjectVersion& version, const FileContents& earlier, const FileContents& next,
             const Assembly& assembly) {
    version.amend(ExchangedBlocks::amendments({earlier, version.files()}, {next, after_.files()},
                                              context_.saved, assembly.modules()));
  }

  /// Returns an empty file for each module that loses one. Without any file, the module would count
  /// as unreadable, and its objects as unknown instead of lost.
  [[nodiscard]] FileContents emptied_modules(const Assembly& assembly,
                                             const FileContents& next) const {
    FileContents out;
    for (const auto& [path, content] : earlier_)
      if (FileName(path).is_configuration() && !next.contains(path) &&
          assembly.has_module(folder_of(path)))
        out.try_emplace(path_in(folder_of(path), "tfpp-emptied.tf"));
    return out;
  }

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
    if (declares_objects(module.partial()) || !module.partial().outputs().empty()) return false;
    return std::ranges::none_of(files_below(module.path()), [](const std::string& name) {
      const FileName file(name);
      return file.is_configuration() && file.suffixes->is_opentofu;
    });
  }

  PreviewContext context_;
  FileContents earlier_;
  ProjectVersion before_;
  ProjectVersion after_;
  std::list<ProjectVersion> sides_{};
  bool changes_files_ = false;
  /// The roots whose configurations change, and the other files that do.
  std::set<std::string> changed_roots_{};
  std::set<std::string> other_changes_{};
  ByRoot<std::set<std::string>> compared_{};
  std::map<std::string, std::string> damaged_{};
  /// The results of `may_see_other_roots`, by the folder of the module.
  std::map<std::string, bool> sees_other_roots_{};
};

}  // namespace tfpp::detail
