// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/project_version.hpp>
#include <tfpp/impl/project/workspace_index.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Which root had the states of each root before a save, and which states none has after it.
///
/// People move and edit hand-written backends before they save. So a root had both the states that
/// its folder names today and those that the manifest has recorded.
class StateSuccession {
 public:
  using Record = std::map<std::string, std::map<std::string, std::string>>;

  /// @param before Must outlive this object, as must `after`.
  StateSuccession(ProjectVersion& before, ProjectVersion& after, const Manifest& manifest)
      : earlier_version_(before), after_(after.roots()) {
    const Record& record = manifest.states;
    const auto gone = states_of_gone(manifest.hand_written, after.hand_written());
    for (const auto* roots : {&before.roots(), &after_})
      for (const auto& [root, state] : *roots) learn_digests(state);
    roots_ = after.hand_written();
    for (const auto& [root, state] : after_) roots_.insert(root);
    for (const auto& [root, state] : before.roots()) {
      const bool was_saved = before.files().folders().contains(root);
      if (!was_saved && !state.is_evident()) continue;
      // `HandWrittenRoots` compares a root that the project hands over with its states.
      if (after.hand_written().contains(root) && after.state_of(root).places == state.places)
        continue;
      const auto recorded = record.find(root);
      Earlier& earlier = before_[root];
      earlier =
          recorded == record.end() ? earlier_of(state, {}) : earlier_of(state, recorded->second);
      earlier_roots_.insert(root);
      if (was_saved) index(root, earlier);
    }
    for (const auto& [root, state] : after_) {
      former_[root] = choose_former(root, state.places);
      const std::size_t count = taken_over_.size();
      if (manifest.hand_written.contains(root)) taken_over_.push_back(root);
      for (const auto& [file, digest] : state.digests)
        if (const auto same = gone.find(halves_of(digest).first); same != gone.end())
          taken_over_.push_back(same->second);
      if (taken_over_.size() != count || (!record.contains(root) && before.was_used_by_hand(root)))
        adopted_.insert(root);
      for (const auto& [file, place] : state.places)
        if (!is_shared(file) && (adopted_.contains(former_[root]) || !had(former_[root], place)))
          new_places_.emplace(root, place);
    }
  }
  StateSuccession(const StateSuccession&) = delete;
  StateSuccession& operator=(const StateSuccession&) = delete;

  /// Adds a digest to an entry of a `Record`, which has a line for each place that a save has used.
  static void add_digest(std::string& entry, const std::string& digest) {
    if (entry.find(digest) == std::string::npos) entry += entry.empty() ? digest : '\n' + digest;
  }

  /// Returns the root that had the state of `root`, or else `root` itself.
  [[nodiscard]] const std::string& former_path_of(const std::string& root) const {
    return former_.at(root);
  }

  /// Returns the hand-written roots whose folders or states a generated root now has.
  [[nodiscard]] const std::vector<std::string>& taken_over() const noexcept { return taken_over_; }

  /// Adds the states that no comparison of a root with its former self covers.
  void report(std::map<std::string, MoveSuggestions>& found) const {
    std::map<std::string, std::string> in_use;
    std::map<std::string, const StatePlaces*> heirs;
    for (const auto& [root, state] : after_) {
      const std::string& former = former_.at(root);
      if (former == root || !after_.contains(former)) heirs.emplace(former, &state.places);
      // A complete backend is hardly meant for a file beside the root, nor any for what another
      // root has left.
      for (const auto& [file, place] : state.places)
        if (!is_shared(file) || (state.is_partial && !is_in_any(shown_file(file), earlier_roots_)))
          in_use.emplace(name_of(place, root), place.workspaces);
      for (const std::string& other : earlier_users_of(state.places)) {
        if (other == former) continue;
        found[root].unknown.push_back(
            {"the state of " + other,
             joined({root, " uses it now, but was compared with ", former, "; read the plan"})});
      }
    }
    for (const auto& [root, place] : new_places_) {
      const std::string owner = by_place_.contains(place.key) ? "" : owner_of(place, root);
      if (owner.empty()) continue;
      found[root].unknown.push_back(
          {owner, joined({root,
                          " uses its location now; objects there that no file declared before this "
                          "save get no moves and may be destroyed, so read the plan"})});
    }
    for (const auto& [root, earlier] : before_) {
      const auto heir = heirs.find(root);
      for (const auto& [file, place] : earlier.places) {
        const StatePlace* const next = heir == heirs.end() ? nullptr : find(*heir->second, file);
        const bool is_unchanged = next != nullptr && next->key == place.key;
        if (is_shared(file) && !earlier.is_partial && (is_unchanged || heir == heirs.end()))
          continue;
        const auto user = in_use.find(name_of(place, root));
        const bool is_swapped = !file.empty() && next != nullptr && next->key != place.key;
        const bool is_kept = user != in_use.end() && !is_swapped;
        if (is_kept &&
            (user->second == place.workspaces ||
             (place.workspaces == earlier.unused_workspaces && !may_use_workspaces(root))))
          continue;
        found[root].unknown.push_back(left_behind(root, file, is_kept));
      }
    }
  }

 private:
  using State = ProjectVersion::State;
  struct Earlier {
    /// By the file that selects it. A file that was edited by hand has two.
    std::multimap<std::string, StatePlace> places{};
    bool is_partial = false;
    std::string unused_workspaces{};
  };

  static bool is_shared(const std::string& file) { return file.starts_with('/'); }

  static const StatePlace* find(const StatePlaces& places, const std::string& file) {
    const auto found = places.find(file);
    return found == places.end() ? nullptr : &found->second;
  }

  /// What completes the settings of one root need not complete those of another.
  static std::string name_of(const StatePlace& place, const std::string& root) {
    return place.is_exact ? place.key : place.key + root;
  }

  /// Returns text that is equal for roots with equal settings of their own.
  template <class Places>
  static std::string settings_of(const Places& places) {
    std::string out;
    for (const auto& [file, place] : places)
      if (file.empty() || (!is_shared(file) && !places.contains(""))) out += place.key + '\n';
    return out;
  }

  static std::pair<std::string, std::string> halves_of(const std::string& digest) {
    const std::size_t space = (std::min)(digest.find(' '), digest.size());
    return {digest.substr(0, space), digest.substr(space)};
  }

  /// Returns the hand-written roots that are gone, by the digests of their states.
  static std::map<std::string, std::string> states_of_gone(const Record& recorded,
                                                           const std::set<std::string>& present) {
    std::map<std::string, std::string> out;
    for (const auto& [root, digests] : recorded)
      for (const auto& [file, digest] : digests)
        if (!present.contains(root)) out.emplace(halves_of(digest).first, root);
    return out;
  }

  void learn_digests(const State& state) {
    for (const auto& [file, digest] : state.digests) {
      const auto [key, workspaces] = halves_of(digest);
      by_digest_.emplace(key, state.places.at(file));
      by_digest_.emplace(workspaces, state.places.at(file));
    }
  }

  /// A place that neither version names is known only by its digest, which equals no key.
  [[nodiscard]] StatePlace place_of(const std::string& digest) const {
    const auto [key, workspaces] = halves_of(digest);
    const StatePlace* const same = find(by_digest_, key);
    const StatePlace* const others = find(by_digest_, workspaces);
    return {same != nullptr ? same->key : key, others != nullptr ? others->workspaces : workspaces,
            same != nullptr && same->is_exact};
  }

  [[nodiscard]] Earlier earlier_of(const State& state,
                                   const std::map<std::string, std::string>& recorded) const {
    Earlier out{{}, state.is_partial, state.unused_workspaces};
    for (const auto& [file, place] : state.places) {
      // Without its hand-written settings, a folder names a state that it has never had.
      const bool lacks_settings =
          state.has_backend ? state.is_partial && !recorded.contains("") : !state.has_state_file;
      const auto digest = recorded.find(file);
      const bool is_recorded = digest != recorded.end() &&
                               digest->second.find(state.digests.at(file)) != std::string::npos;
      if (is_recorded || !file.empty() || recorded.empty() || !lacks_settings)
        out.places.emplace(file, place);
    }
    for (const auto& [file, entry] : recorded) {
      const auto today = state.digests.find(file);
      std::istringstream lines(entry);
      for (std::string digest; std::getline(lines, digest);)
        if (today == state.digests.end() || today->second != digest)
          out.places.emplace(file, place_of(digest));
    }
    // A file that the roots shared may now belong to a new one.
    std::erase_if(out.places, [&](const auto& entry) {
      return is_shared(entry.first) && is_in_any(shown_file(entry.first), roots_);
    });
    return out;
  }

  void index(const std::string& root, const Earlier& earlier) {
    by_settings_[settings_of(earlier.places)].insert(root);
    for (const auto& [file, place] : earlier.places) {
      if (is_shared(file)) continue;
      if (place.is_exact) by_place_.emplace(place.key, root);
      by_workspace_.add(place.workspaces, root);
    }
  }

  /// Returns the earlier roots that certainly had one of some states.
  [[nodiscard]] std::set<std::string> earlier_users_of(const StatePlaces& places) const {
    std::set<std::string> out;
    for (const auto& [file, place] : places) {
      if (!place.is_exact || is_shared(file)) continue;
      for (auto [at, end] = by_place_.equal_range(place.key); at != end; ++at)
        out.insert(at->second);
    }
    return out;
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
    const RootVersion version = earlier_version_.root(root);
    return !*version.directory || Inventory(version).reads_workspace();
  }

  [[nodiscard]] bool had(const std::string& root, const StatePlace& place) const {
    const auto earlier = before_.find(root);
    return earlier != before_.end() &&
           std::ranges::any_of(earlier->second.places,
                               [&](const auto& entry) { return entry.second.key == place.key; });
  }

  [[nodiscard]] MoveWarning left_behind(const std::string& root, const std::string& file,
                                        bool only_workspaces) const {
    const auto heir = after_.find(root);
    const std::string_view cause = heir == after_.end() ? "no root is known to use it now"
                                   : file.empty() || heir->second.files.contains(file)
                                       ? "its backend settings have changed"
                                       : "that file is missing here, and may have been removed";
    return {joined({"the state of ", only_workspaces ? "any other workspace of " : "", root,
                    file.empty() ? "" : " with ", shown_file(file)}),
            joined({cause,
                    ", so it may be left behind with its objects; read the plan, and if it is, "
                    "move it or destroy them with the previous version"})};
  }

  ProjectVersion& earlier_version_;
  const std::map<std::string, State>& after_;
  std::set<std::string> roots_{};
  std::set<std::string> earlier_roots_{};
  std::map<std::string, Earlier> before_{};
  /// The new roots whose folders were in use. Blocks may have been deleted before the save.
  std::set<std::string> adopted_{};
  std::vector<std::string> taken_over_{};
  /// The places of both versions, by each half of their digests.
  StatePlaces by_digest_{};
  /// These three have the earlier roots that a save has written.
  std::multimap<std::string, std::string> by_place_{};
  std::map<std::string, std::set<std::string>> by_settings_{};
  WorkspaceIndex<std::string> by_workspace_{};
  std::map<std::string, std::string> former_{};
  /// By root: the states that its former self did not have.
  std::multimap<std::string, StatePlace> new_places_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
