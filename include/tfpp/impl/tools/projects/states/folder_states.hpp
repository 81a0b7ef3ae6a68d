// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/tools/projects/states/root_state.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Compares the states of all roots in a folder, each with the files for `-backend-config` that it
/// contains. Any such file may be out of use, so this only warns.
class FolderStates {
 public:
  explicit FolderStates(std::string folder) : folder_(std::move(folder)) {}

  /// Add the generated roots first.
  /// @param backend Must outlive this object.
  void add_root(const RootBackend& backend, bool is_own) {
    by_path_.emplace(backend.root().path, &backend);
    roots_.push_back(&backend);
    if (is_own) generated_.insert(&backend);
  }
  /// Adds a root that is compared only with those that `add_root` gets.
  void add_uncovered_root(const RootBackend& backend) {
    add_root(backend, /*is_own=*/false);
    uncovered_.insert(&backend);
  }
  void add_file(const std::string& path, const std::string& text) { settings_.emplace(path, text); }

  [[nodiscard]] bool has_root(const std::string& path) const { return by_path_.contains(path); }

  /// Returns a sentence for each state that two roots may share.
  std::vector<std::string> warnings() {
    auto selected = selected_states();
    std::vector<StateLocation> all;
    for (const RootBackend* root : roots_) {
      StateLocation usual(BackendSettings(*root), {folder_});
      if (usual.is_comparable() || selected[root].empty()) all.push_back(std::move(usual));
      all.insert(all.end(), selected[root].begin(), selected[root].end());
    }
    const auto matters = [&](const StateLocation& a, const StateLocation& b) {
      if (uncovered_.contains(&a.backend()) && uncovered_.contains(&b.backend())) return false;
      if (!generated_.contains(&a.backend())) return a.is_comparable() && a.key() == b.key();
      // The files of one root may be meant to complete each other.
      if (&a.backend() == &b.backend()) return a.key() == b.key();
      // `require_own_states` has compared the others.
      return !generated_.contains(&b.backend()) || !a.settings_file().empty() ||
             !b.settings_file().empty();
    };
    const SharedStates shared(std::move(all), matters);
    std::vector<std::string> out;
    for (const SharedState& state : shared.found()) out.push_back("the " + state.text());
    return out;
  }

  /// Returns the files in which `warnings` has found errors.
  [[nodiscard]] const std::set<std::string>& unread() const noexcept { return unread_; }

 private:
  using SelectedStates = std::map<const RootBackend*, std::vector<StateLocation>>;

  /// Returns the nearest root above a file, or null.
  [[nodiscard]] const RootBackend* root_above(std::string path) const {
    while (path != ".") {
      path = folder_of(path);
      if (const auto root = by_path_.find(path); root != by_path_.end()) return root->second;
    }
    return nullptr;
  }

  /// Returns the states that the files of each root select.
  SelectedStates selected_states() {
    SelectedStates out;
    for (const auto& [path, text] : settings_)
      if (const RootBackend* const root = root_above(path); root != nullptr && root->takes_files())
        select(out, *root, path);
    return out;
  }

  void select(SelectedStates& states, const RootBackend& root, const std::string& path) {
    BackendSettings settings(root);
    const StateContext context{.folder = folder_, .settings_file = path};
    const std::string usual = StateLocation(settings, context).key();
    if (!settings.override_with_file(path, settings_.at(path)).empty()) {
      // Other programs use the other suffixes too.
      if (path.contains(backend_file_suffix)) unread_.insert(path);
    } else if (StateLocation location(settings, context); location.key() != usual) {
      states[&root].push_back(std::move(location));
    }
  }

  std::string folder_;
  std::vector<const RootBackend*> roots_{};
  std::set<const RootBackend*> generated_{};
  std::set<const RootBackend*> uncovered_{};
  std::map<std::string, const RootBackend*> by_path_{};
  /// The text of each file, by its path.
  std::map<std::string, std::string> settings_{};
  std::set<std::string> unread_{};
};

}  // namespace tfpp::detail
