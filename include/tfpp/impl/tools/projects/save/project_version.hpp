// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/tools/projects/save/folder_preview.hpp>
#include <tfpp/impl/tools/projects/save/root_outputs.hpp>
#include <tfpp/impl/tools/projects/states/root_state.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The roots of one version of a project: where their states are, and what they read.
class ProjectVersion {
 public:
  struct State {
    StatePlaces places{};
    /// The digests of `places`, and of the states that files outside the roots would select.
    StateDigests digests{};
    /// The files for `-backend-config`, also those that change nothing.
    BackendFiles files{};
    bool has_backend = false;
    bool is_partial = false;
    /// Whether the folder has the file of the default workspace.
    bool has_state_file = false;
    /// The usual directory of the other workspaces, as `StatePlace` has it, unless that exists.
    std::string unused_workspaces{};

    [[nodiscard]] bool has_local_state() const noexcept {
      return has_state_file || unused_workspaces.empty();
    }
    /// Returns whether the folder has a backend or a state, which no module has.
    [[nodiscard]] bool is_evident() const noexcept { return has_backend || has_local_state(); }
  };

  /// @param context Must outlive this object.
  ProjectVersion(PreviewContext& context, const FileContents& generated)
      : context_(context), saved_(context.saved), files_(context, generated) {}

  ProjectVersion(const ProjectVersion&) = delete;
  ProjectVersion& operator=(const ProjectVersion&) = delete;

  [[nodiscard]] FolderPreview& files() noexcept { return files_; }
  [[nodiscard]] const std::map<std::string, State>& roots() const noexcept { return roots_; }

  [[nodiscard]] const std::set<std::string>& hand_written() const noexcept { return hand_written_; }

  /// Returns whether a path of the project is inside any of its roots.
  [[nodiscard]] bool is_in_root(const std::string& path) const {
    return is_in_any(path, hand_written_) || is_in_any(path, roots_);
  }

  /// Names the roots that are not the project's. Call this before `add_root`.
  void set_hand_written(const std::set<std::string>& paths) {
    hand_written_ = paths;
    for (const std::string& path : paths) outputs_.add_root(path, /*is_generated=*/false);
  }

  /// Names a root whose settings do not identify its state. Call this before `add_root`.
  void set_partial_backend(const std::string& path) { partial_backends_.insert(path); }

  void add_root(const std::string& path) {
    roots_.emplace(path, state_of(path));
    outputs_.add_root(path, /*is_generated=*/true);
  }

  /// Works out which folders were roots before `next`. A manifest of an earlier release may not
  /// say.
  void add_roots_before(ProjectVersion& next) {
    for (const std::string& path : files_.folders()) files_.load(path);
    for (const auto& [path, state] : next.roots_) {
      const LoadedDirectory& found = files_.load(path);
      // A folder that holds only hand-written variables or settings has no earlier version.
      if (!found.files().empty() &&
          (saved_.history().states.empty() || saved_.history().states.contains(path) ||
           !files_.is_called(path)) &&
          (files_.folders().contains(path) || state_of(path).has_local_state() ||
           declares_objects(found.partial())))
        add_root(path);
    }

    for (const std::string& path : files_.folders())
      if (!roots_.contains(path) && was_root(path, next)) add_root(path);
    exclude_roots_of(next);
    next.exclude_roots_of(*this);
  }

  /// Gives a side of a merge the roots of the version `before`.
  void add_roots_of(const ProjectVersion& before) {
    set_hand_written(before.hand_written_);
    for (const auto& [path, state] : before.roots_) outputs_.add_root(path, /*is_generated=*/true);
    others_ = before.others_;
  }

  /// Returns whether a folder without generated files may have been used as a root.
  [[nodiscard]] bool was_used_by_hand(const std::string& path) {
    return !files_.folders().contains(path) &&
           (saved_.has(path_in(path, dependency_lock_file)) || has_configuration(path));
  }

  [[nodiscard]] bool has_configuration(const std::string& path) {
    return std::ranges::any_of(files_.load(path).files(), [](const LoadedFile& file) {
      const FileName name(file.path);
      return name.is_configuration() && !name.is_override();
    });
  }

  /// Returns how many steps of an address in `root` a generated file declares.
  [[nodiscard]] std::size_t generated_steps(std::string root, const InstanceAddress& address) {
    std::size_t count = 0;
    for (const InstanceAddress::Step& step : address.steps) {
      const LoadedDirectory& module = files_.load(root);
      count += generated_in(root).contains(step.name) ? 1U : 0U;
      if (step.is_module())
        root = called_folder(root, text_in(module.partial().find(step.name).argument("source")));
    }
    return count;
  }

  /// Returns `root`, and then the folder of each local module on the way to an address in it.
  [[nodiscard]] std::vector<std::string> folders_along(const std::string& root,
                                                       const InstanceAddress& address) {
    std::vector<std::string> out{root};
    for (std::size_t i = 0; i + 1 < address.steps.size(); ++i) {
      const BlockView call = files_.load(out.back()).partial().find(address.steps[i].name);
      if (!is_local_source(text_in(call.argument("source")))) break;
      out.push_back(called_folder(out.back(), text_in(call.argument("source"))));
    }
    return out;
  }

  /// See `FolderPreview::amend`.
  void amend(const FileContents& files) {
    if (files.empty()) return;
    modules_.clear();
    generated_.clear();
    files_.amend(files);
  }

  /// Returns the folders that are no roots of this version, but have variable files and were roots.
  [[nodiscard]] std::set<std::string> former_roots() {
    std::set<std::string> out = others_;
    std::erase_if(out, [&](const std::string& path) {
      files_.fetch_below(path, "*.tfvars*");
      return std::ranges::none_of(
          context_.index->files_in(files_.top() + path),
          [](const std::string& name) { return file_kind(name) == FileKind::variables; });
    });
    return out;
  }

  /// Sets `RootVersion::left_out` for a root.
  void leave_out(const std::string& path, std::vector<bool> blocks) {
    left_out_[path] = std::move(blocks);
  }

  [[nodiscard]] RootVersion root(const std::string& path) {
    const auto left_out = left_out_.find(path);
    std::shared_ptr<const CheckedModule>& module = modules_[path];
    if (module == nullptr && files_.load(path))
      module =
          std::make_shared<const CheckedModule>(checked_module(files_.load(path), context_.target));
    return {
        .directory = &files_.load(path),
        .target = context_.target,
        .top = files_.top(),
        .path_in_project = path,

        .fetch = [this, path](std::string_view file) { files_.fetch(path, file); },
        .fetch_below =
            [this, path](std::string_view start, std::string_view names) {
              files_.fetch_below(start.empty() ? "." : path_in(path, start), std::string(names));
            },
        .shared_files = [this]() -> const std::set<std::string>& { return files_.shared_files(); },
        .shared_values = [this]() -> const SharedValues& { return shared_values(); },
        .remote_output =
            [this, path](std::string_view state, std::string_view name) {
              return outputs_.described(path, state, name);
            },
        .left_out =
            left_out == left_out_.end() || left_out->second.empty() ? nullptr : &left_out->second,
        .module = module,
        .index = context_.index};
  }

  [[nodiscard]] RootDigests digests_of(const std::string& path) {
    return RootDigester::digests_of(root(path), [&](std::string_view state, std::string_view name) {
      return outputs_.digests(path, state, name);
    });
  }

  [[nodiscard]] State state_of(const std::string& path) {
    const auto has = [&](std::string_view name) { return saved_.has(path_in(path, name)); };
    const RootState state(files_.load(path).partial(), context_.target, path);
    const RootVersion version = root(path);
    State out{.files = backend_files_of(state, version),
              .has_backend = state.has_backend(),
              .is_partial = is_partial(state.backend()),
              .has_state_file = has(default_state_file)};
    std::erase_if(out.files.outside,
                  [&](const auto& file) { return is_in_any(file.first, hand_written_); });
    out.places = places_of(state, version, out.files.own, saved_.folder());
    if (partial_backends_.contains(path))
      for (auto& [file, place] : out.places) place.is_exact = false;
    const auto add_digest = [&](const std::string& file, bool is_outside, const StatePlace& place) {
      out.digests.insert({file, is_outside, fingerprint(place.key), fingerprint(place.workspaces)});
    };
    for (const auto& [file, place] : out.places)
      add_digest(file, /*is_outside=*/false,
                 state.place(version, {}, file.empty() ? "" : out.files.own.at(file)));
    for (const auto& [file, place] : places_of(state, version, out.files.outside))
      if (!file.empty()) add_digest(file, /*is_outside=*/true, place);
    if (!has(local_workspaces.fallback))
      out.unused_workspaces =
          RootState({}, context_.target, path).place(version, saved_.folder()).workspaces;
    return out;
  }

 private:
  /// Returns the addresses of the blocks in the generated files of a folder.
  const std::set<std::string>& generated_in(const std::string& folder) {
    const auto [addresses, is_new] = generated_.try_emplace(folder);
    if (!is_new) return addresses->second;
    for (const LoadedFile& file : files_.load(folder).files()) {
      if (file.is_override ||
          !saved_.is_generated(path_in(folder, file.path.substr(file.path.rfind('/') + 1))))
        continue;
      for (const BlockView& block : file.document.blocks())
        addresses->second.insert(address_after({}, block));
    }
    return addresses->second;
  }

  /// Decides about a folder with generated files that is no root in `next`.
  bool was_root(const std::string& path, ProjectVersion& next) {
    const auto& recorded = saved_.history().states;
    if (recorded.contains(path)) return true;
    if (hand_written_.contains(path) || saved_.history().hand_written.contains(path)) return false;
    const bool stays = next.files_.folders().contains(path);
    if (!state_of(path).is_evident())
      return recorded.empty() && !stays && !files_.is_called(path) && !next.files_.is_called(path);
    if (stays && !recorded.empty()) return next.files_.is_called(path) && !files_.is_called(path);
    // A hand-written root may get some of its files from the project.
    return (recorded.empty() && !stays) ||
           std::ranges::none_of(configuration_of(saved_.with_own_files({path}), context_.target),
                                declares_objects);
  }

  /// The variable files of a root that comes or goes are not meant for the others.
  void exclude_roots_of(const ProjectVersion& other) {
    for (const auto& [path, state] : other.roots_)
      if (!roots_.contains(path)) others_.insert(path);
    for (const std::string& path : saved_.history().former_roots)
      if (!roots_.contains(path)) others_.insert(path);
    shared_values_.reset();
  }

  const SharedValues& shared_values() {
    const auto load = [this](const std::string& folder) -> const LoadedDirectory& {
      return files_.load(folder);
    };
    if (shared_values_) return *shared_values_;
    shared_values_ = shared_variable_files(files_.top(), load);
    std::erase_if(*shared_values_,
                  [&](const auto& file) { return is_in_any(file.first, others_); });
    return *shared_values_;
  }

  const PreviewContext& context_;
  const SavedFolder& saved_;
  FolderPreview files_;
  std::optional<SharedValues> shared_values_{};
  std::map<std::string, State> roots_{};
  std::set<std::string> hand_written_{};
  std::set<std::string> partial_backends_{};
  std::map<std::string, std::vector<bool>> left_out_{};
  std::map<std::string, std::shared_ptr<const CheckedModule>> modules_{};
  /// The results of `generated_in`, by folder.
  std::map<std::string, std::set<std::string>> generated_{};
  /// The roots that only the other version has, or that an earlier one had.
  std::set<std::string> others_{};
  RootOutputs outputs_{[this](const std::string& path) { return root(path); }};
};

}  // namespace tfpp::detail
