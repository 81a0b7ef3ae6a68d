// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/impl/project/refactor/possible_losses.hpp>
#include <tfpp/impl/project/save/lost_objects.hpp>
#include <tfpp/impl/project/save/move_advice.hpp>
#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/state_record.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// What a save may cost the roots in its folder that are not the project's. They get no moves, but
/// may use its modules, files and outputs.
class UnmanagedLosses {
 public:
  /// @param change Must outlive this object, as must `saved`.
  UnmanagedLosses(ProjectChange& change, const FileContents& next, const SavedFolder& saved)
      : change_(change), before_(change.before()), after_(change.after()), saved_(saved) {
    for (const auto& [path, content] : next)
      lacks_earlier_ =
          lacks_earlier_ || (!change.earlier_files().contains(path) && may_be_deleted(path));
  }

  /// Returns what a root may lose.
  std::vector<Loss> losses_of(const std::string& root) {
    std::vector<Loss> out;
    if (!change_.changes_files() || is_new(root) || !after_.files().load(root)) return out;
    if (changes_state(root))
      out.push_back({std::string(state_address),
                     "its backend settings have changed, so its state may be left behind"});
    std::vector<ProjectVersion*> versions{&before_};
    for (ProjectVersion& side : change_.sides()) versions.push_back(&side);
    std::set<std::string> said;
    for (ProjectVersion* version : versions) {
      if (!version->files().load(root)) continue;
      const LostObjects objects(
          version->root(root), after_.root(root), {},
          version == &before_ ? PossibleLosses::State::single : PossibleLosses::State::merged);
      for (const MoveWarning& object : objects.at_risk) {
        if (!said.insert(object.address).second) continue;
        Loss& loss = out.emplace_back(Loss{object.address, object.reason});
        const auto rename = objects.renames.find(object.address);
        if (rename == objects.renames.end()) continue;
        loss.reason += advice_for(root, rename->second);
        if (!rename->second.to.empty()) loss.exact_address = rename->second.from;
      }
    }
    return out;
  }

  /// Says what the save may cost a root, or returns nothing.
  std::string harm_to(const std::string& root) {
    if (!change_.changes_files() || is_new(root)) return {};
    if (changes_state(root)) return "its state";
    const RootVersion last = before_.root(root);
    const RootVersion next = after_.root(root);
    if (!*next.directory) return {};
    if (!*last.directory) return "objects";
    const std::vector<std::string> blocks = at_risk(last, next);
    if (!blocks.empty()) return listed(blocks);
    // If someone has deleted the earlier files, any object in the new ones may replace a lost one.
    if (lacks_earlier_ && !at_risk(next, last).empty()) return "objects";
    return drops_history(last, next) ? "objects that a dropped moved or removed block kept" : "";
  }

 private:
  bool changes_state(const std::string& root) {
    const ProjectVersion::State earlier = before_.state_of(root);
    const ProjectVersion::State now = after_.state_of(root);
    return !changed_outside_file(earlier.digests, now).empty() ||
           std::ranges::any_of(earlier.places, [&](const auto& one) {
             const auto heir = now.places.find(one.first);
             return heir == now.places.end() || heir->second.key != one.second.key;
           });
  }

  std::string advice_for(const std::string& root, const LikelyRename& rename) {
    const std::optional<MoveInModule> move = MoveInModule::parse(rename.from, rename.to, root);
    if (!move) return advice_to_move(rename.from, "");
    return move->innermost(after_.files()).advice();
  }

  /// Returns whether a file that the save creates may replace one that someone has deleted.
  [[nodiscard]] bool may_be_deleted(const std::string& path) const {
    const std::string folder = folder_of(path);
    return FileName(path).is_configuration() && !saved_.has(path) &&
           !after_.roots().contains(folder) &&
           (saved_.manifest().files.contains(path) || !before_.files().folders().contains(folder));
  }

  /// Returns whether this save brings a root, to a folder that has never had one.
  bool is_new(const std::string& root) {
    return saved_.with_own_files({root}).files.empty() && !before_.was_used_by_hand(root) &&
           !before_.state_of(root).has_local_state() && !saved_.has_generated_in(root);
  }

  static std::vector<std::string> at_risk(const RootVersion& from, const RootVersion& to) {
    const Inventory before(from);
    const Inventory after(to);
    const MoveFinder finder(before, after, {.by_content = false});
    const MoveSuggestions known{.lost = finder.suggestions().lost};
    std::vector<std::string> out;
    out.reserve(known.lost.size());
    for (const MoveWarning& object : known.lost) out.push_back(object.address);
    const PossibleLosses possible(from, to);
    for (const PossibleLosses::Entry* entry : possible.missing_from(known))
      if (entry->risk != PossibleLosses::Risk::forgotten) out.push_back(entry->item.address);
    for (const MoveWarning& file : finder.outcome().skipped_files())
      out.push_back(joined({"objects of ", file.address, " (read only for an OpenTofu target)"}));
    return out;
  }

  static bool drops_history(const RootVersion& from, const RootVersion& to) {
    const Deployment any;
    const Inventory before(from, &any);
    const Inventory after(to, &any);
    const auto lacks_one = []<class T>(const std::vector<T>& earlier, const std::vector<T>& later) {
      const std::set<T> kept(later.begin(), later.end());
      return std::ranges::any_of(earlier, [&](const T& one) { return !kept.contains(one); });
    };
    return lacks_one(before.declarations().moves, after.declarations().moves) ||
           lacks_one(before.declarations().forgets, after.declarations().forgets);
  }

  ProjectChange& change_;
  ProjectVersion& before_;
  ProjectVersion& after_;
  const SavedFolder& saved_;
  /// Whether the save writes a module whose earlier files may have been deleted.
  bool lacks_earlier_ = false;
};

}  // namespace tfpp::detail
