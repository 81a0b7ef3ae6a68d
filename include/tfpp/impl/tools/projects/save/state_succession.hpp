// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/findings.hpp>
#include <tfpp/impl/tools/projects/save/project_version.hpp>
#include <tfpp/impl/tools/projects/states/workspace_index.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Which root had the states of each root before a save, and which states none has after it.
///
/// People move and edit hand-written backends before they save. So a root had both the states that
/// its folder names today and those that the manifest has recorded.
class StateSuccession {
 public:
  /// @param before Must outlive this object, as must `after`.
  StateSuccession(ProjectVersion& before, ProjectVersion& after, const History& history)
      : earlier_version_(before), after_(after.roots()) {
    const ByRoot<StateDigests>& record = history.states;
    const auto gone = states_of_gone(history.hand_written, after.hand_written());
    for (const auto* roots : {&before.roots(), &after_})
      for (const auto& [root, state] : *roots) learn_digests(state);
    for (const auto& [root, state] : before.roots()) {
      const bool was_saved = before.files().folders().contains(root);
      if (!was_saved && !state.is_evident()) continue;
      // `UnmanagedLosses` compares a root that the project hands over with its states.
      if (after.hand_written().contains(root) && after.state_of(root).places == state.places)
        continue;
      const Earlier& earlier = before_[root] = earlier_of(state, entry_of(record, root));
      if (was_saved) index(root, earlier);
    }
    for (const auto& [root, state] : after_) {
      former_[root] = choose_former(root, state.places);
      const std::size_t count = taken_over_.size();
      if (history.hand_written.contains(root)) taken_over_.push_back(root);
      for (const StateDigest& digest : state.digests)
        if (const auto same = gone.find(digest.location); same != gone.end())
          taken_over_.push_back(same->second);
      if (!before.has_configuration(root) &&
          (taken_over_.size() != count ||
           (!record.contains(root) && before.was_used_by_hand(root))))
        adopted_.insert(root);
      for (const auto& [file, place] : state.places)
        if (adopted_.contains(former_[root]) || !had(former_[root], place))
          new_places_.emplace(root, place);
    }
  }
  StateSuccession(const StateSuccession&) = delete;
  StateSuccession& operator=(const StateSuccession&) = delete;

  /// Returns the root that had the state of `root`, or else `root` itself.
  [[nodiscard]] const std::string& former_path_of(const std::string& root) const {
    return former_.at(root);
  }

  /// Returns the hand-written roots whose folders or states a generated root now has.
  [[nodiscard]] const std::vector<std::string>& taken_over() const noexcept { return taken_over_; }

  /// Adds the states that are left behind, or that pass to a root which was compared with another.
  void add_losses(ByRoot<std::vector<Loss>>& out) const {
    // By state: where the roots that use it keep their other workspaces.
    std::map<std::string, std::set<std::string>> in_use;
    std::map<std::string, const StatePlaces*> heirs;
    for (const auto& [root, state] : after_) {
      const std::string& former = former_.at(root);
      if (former == root || !after_.contains(former)) heirs.emplace(former, &state.places);
      for (const auto& [file, place] : state.places)
        in_use[name_of(place, root)].insert(place.workspaces);
      for (const std::string& other : earlier_users_of(state.places)) {
        if (other == former) continue;
        out[root].push_back(
            {std::string(state_address),
             joined({root, " uses it now, but was compared with ", former, "; read the plan"}),
             "the state of " + other});
      }
    }
    for (const auto& [root, place] : new_places_) {
      const std::string owner = by_place_.contains(place.key) ? "" : owner_of(place, root);
      if (owner.empty()) continue;
      // Only the states of the saved roots are known to hold objects that this root lacks.
      out[root].push_back(
          {.address = std::string(state_address),
           .reason = root + " uses its location now; objects there that it did not declare before "
                            "this save get no moves and may be destroyed, so read the plan",
           .subject = owner,
           .needs_answer = !by_workspace_.owners_of(place.key).empty()});
    }
    for (const auto& [root, earlier] : before_) {
      const auto heir = heirs.find(root);
      for (const auto& [file, place] : earlier.places) {
        const StatePlace* const next = heir == heirs.end() ? nullptr : find(*heir->second, file);
        const auto user = in_use.find(name_of(place, root));
        const bool is_swapped = !file.empty() && next != nullptr && next->key != place.key;
        const bool is_kept = user != in_use.end() && !is_swapped;
        if (is_kept &&
            (user->second.contains(place.workspaces) ||
             (place.workspaces == earlier.unused_workspaces && !may_use_workspaces(root))))
          continue;
        // Whoever has edited a backend by hand has decided already.
        const StatePlace* const today = find(earlier_version_.roots().at(root).places, file);
        out[root].emplace_back(left_behind(root, file, is_kept)).needs_answer =
            !after_.contains(root) ||
            (today != nullptr && today->key == place.key && today->workspaces == place.workspaces);
      }
    }
  }

 private:
  using State = ProjectVersion::State;
  struct Earlier {
    /// The states, by the backend file that selects each. A file that was edited by hand has two:
    /// the recorded state and the present one.
    std::multimap<std::string, StatePlace> places{};
    std::string unused_workspaces{};
    /// The keys of the states that only an edit by hand has given the root.
    std::set<std::string> edited{};
  };

  static const StatePlace* find(const StatePlaces& places, const std::string& file) {
    const auto found = places.find(file);
    return found == places.end() ? nullptr : &found->second;
  }

  /// Returns text that is equal only for one state. Two roots with the same partial settings may
  /// still get different ones from `-backend-config`.
  static std::string name_of(const StatePlace& place, const std::string& root) {
    return place.is_exact ? place.key : place.key + root;
  }

  /// Returns text that is equal for roots with equal settings of their own.
  template <class Places>
  static std::string settings_of(const Places& places) {
    std::string out;
    for (const auto& [file, place] : places)
      if (file.empty() || !places.contains("")) out += place.key + '\n';
    return out;
  }

  /// Returns the hand-written roots that are gone, by the digests of their states.
  static std::map<std::string, std::string> states_of_gone(const ByRoot<StateDigests>& recorded,
                                                           const std::set<std::string>& present) {
    std::map<std::string, std::string> out;
    for (const auto& [root, digests] : recorded)
      for (const StateDigest& digest : digests)
        if (!present.contains(root)) out.emplace(digest.location, root);
    return out;
  }

  void learn_digests(const State& state) {
    for (const StateDigest& digest : state.digests) {
      if (digest.is_outside) continue;
      by_location_.emplace(digest.location, state.places.at(digest.file));
      by_workspaces_.emplace(digest.workspaces, state.places.at(digest.file));
    }
  }

  /// A place that neither version names is known only by its digest, which equals no key.
  [[nodiscard]] StatePlace place_of(const StateDigest& digest) const {
    const StatePlace* const same = find(by_location_, digest.location);
    const StatePlace* const others = find(by_workspaces_, digest.workspaces);
    return {same != nullptr ? same->key : digest.location,
            others != nullptr ? others->workspaces : digest.workspaces,
            same != nullptr && same->is_exact};
  }

  [[nodiscard]] Earlier earlier_of(const State& state, const StateDigests& recorded) const {
    Earlier out{.unused_workspaces = state.unused_workspaces};
    // Once a hand-written `backend.tf` has been moved away, the old folder seems to have a local
    // state, which it never used.
    const bool lacks_settings =
        !recorded.empty() &&
        (state.has_backend ? state.is_partial && !recorded.begin()->file.empty()
                           : !state.has_state_file);
    for (const StateDigest& digest : state.digests) {
      if (!digest.is_outside &&
          (recorded.contains(digest) || !digest.file.empty() || !lacks_settings))
        out.places.emplace(digest.file, state.places.at(digest.file));
      if (!digest.is_outside && !recorded.empty() && !recorded.contains(digest))
        out.edited.insert(state.places.at(digest.file).key);
    }
    for (const StateDigest& digest : recorded)
      if (!digest.is_outside && !state.digests.contains(digest))
        out.places.emplace(digest.file, place_of(digest));
    return out;
  }

  void index(const std::string& root, const Earlier& earlier) {
    by_settings_[settings_of(earlier.places)].insert(root);
    for (const auto& [file, place] : earlier.places) {
      if (place.is_exact) by_place_[place.key].emplace(place.workspaces, root);
      by_workspace_.add(place.workspaces, root);
    }
  }

  /// Returns the earlier roots that certainly had one of some states. Roots that differ only in
  /// `workspace_key_prefix` share the default state, so their other workspaces tell them apart.
  /// A root that was pointed at a state by hand does not rule out its earlier user.
  [[nodiscard]] std::set<std::string> earlier_users_of(const StatePlaces& places) const {
    std::set<std::string> out;
    for (const auto& [file, place] : places) {
      const auto users = by_place_.find(place.key);
      if (!place.is_exact || users == by_place_.end()) continue;
      const auto same = users->second.find(place.workspaces);
      const bool has_owner =
          same != users->second.end() && !before_.at(same->second).edited.contains(place.key);
      for (const auto& [workspaces, root] : users->second)
        if (workspaces == place.workspaces || (!has_owner && !keeps(root, place.key, workspaces)))
          out.insert(root);
    }
    return out;
  }

  /// Returns whether a root still has a state, with the same place for its other workspaces.
  [[nodiscard]] bool keeps(const std::string& root, const std::string& key,
                           const std::string& workspaces) const {
    const auto now = after_.find(root);
    return now != after_.end() && std::ranges::any_of(now->second.places, [&](const auto& one) {
             return one.second.key == key && one.second.workspaces == workspaces;
           });
  }

  [[nodiscard]] std::string choose_former(const std::string& root,
                                          const StatePlaces& places) const {
    if (const std::set<std::string> users = earlier_users_of(places); !users.empty())
      return users.contains(root) ? root : *users.begin();
    const auto alike = by_settings_.find(settings_of(places));
    if (alike == by_settings_.end() || alike->second.contains(root)) return root;
    std::set<std::string> gone = alike->second;
    std::erase_if(gone, [&](const std::string& other) { return after_.contains(other); });
    return gone.size() == 1 ? *gone.begin() : root;
  }

  /// Describes a state that may be at a place which no earlier root had, or returns nothing.
  [[nodiscard]] std::string owner_of(const StatePlace& place, const std::string& root) const {
    if (const auto owners = by_workspace_.owners_of(place.key); !owners.empty())
      return "the state of a workspace of " + owners.front();
    const bool is_adopted = adopted_.contains(former_.at(root));
    const bool is_new = is_adopted || !before_.contains(former_.at(root));
    if (place.exists || (is_new && after_.at(root).has_local_state()))
      return "an existing local state that no earlier root had";
    return is_adopted ? "the state of a hand-written root" : "";
  }

  /// The local states of other workspaces may be in another checkout.
  [[nodiscard]] bool may_use_workspaces(const std::string& root) const {
    RootVersion version = earlier_version_.root(root);
    version.left_out = nullptr;
    return !*version.directory || Inventory(version).reads_workspace();
  }

  [[nodiscard]] bool had(const std::string& root, const StatePlace& place) const {
    const auto earlier = before_.find(root);
    return earlier != before_.end() &&
           std::ranges::any_of(earlier->second.places,
                               [&](const auto& entry) { return entry.second.key == place.key; });
  }

  [[nodiscard]] Loss left_behind(const std::string& root, const std::string& file,
                                 bool only_workspaces) const {
    const auto heir = after_.find(root);
    const std::string_view cause = heir == after_.end() ? "no root is known to use it now"
                                   : file.empty() || heir->second.files.own.contains(file)
                                       ? "its backend settings have changed"
                                       : "that file is missing here, and may have been removed";
    return {std::string(state_address),
            joined({cause,
                    ", so it may be left behind with its objects; read the plan, and if it is, "
                    "move it or destroy them with the previous version"}),
            joined({"the state of ", only_workspaces ? "any other workspace of " : "", root,
                    file.empty() ? "" : " with ", file})};
  }

  ProjectVersion& earlier_version_;
  const std::map<std::string, State>& after_;
  std::map<std::string, Earlier> before_{};
  /// The new roots whose folders were in use. Blocks may have been deleted before the save.
  std::set<std::string> adopted_{};
  std::vector<std::string> taken_over_{};
  /// The places of both versions, by each of their two digests.
  StatePlaces by_location_{};
  StatePlaces by_workspaces_{};
  /// The generated roots of the earlier version: by state, by backend settings and by workspace.
  std::map<std::string, std::multimap<std::string, std::string>> by_place_{};
  std::map<std::string, std::set<std::string>> by_settings_{};
  WorkspaceIndex<std::string> by_workspace_{};
  std::map<std::string, std::string> former_{};
  /// By root: the states that it did not have before this save.
  std::multimap<std::string, StatePlace> new_places_{};
};

}  // namespace tfpp::detail
