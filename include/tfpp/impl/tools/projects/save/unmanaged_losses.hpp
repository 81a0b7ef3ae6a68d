// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/lost_objects.hpp>
#include <tfpp/impl/tools/projects/save/move_advice.hpp>
#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/root_comparison.hpp>
#include <tfpp/impl/tools/projects/save/skipped_versions.hpp>
#include <tfpp/impl/tools/projects/save/state_record.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What a save may cost the roots in its folder that are not the project's. They get no moves of
/// their own, but may use its modules, files and outputs.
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
  /// @param deleted Gets the objects that it loses.
  std::vector<Loss> losses_of(const std::string& root, const ProjectOptions& options,
                              Deletions& deleted) {
    std::vector<Loss> out;
    std::erase_if(deleted, [&](const auto& one) { return one.second < options.moves.drop_before; });
    if (!change_.changes_files() || is_new(root)) return out;
    const RootVersion last = before_.root(root);
    const RootVersion next = after_.root(root);
    if (!*next.directory) return out;
    if (changes_state(root))
      out.push_back({std::string(state_address),
                     "its backend settings have changed, so its state may be left behind"});
    // If someone has deleted the earlier files, any object in the new ones may replace a lost one.
    if (!*last.directory ||
        (lacks_earlier_ &&
         !LostObjects(next, last, {}, PossibleLosses::State::single).losses.empty()))
      out.push_back({{},
                     "its earlier version is incomplete or has errors, so it may lose objects; "
                     "read its plan"});
    if (!*last.directory) return out;
    Answers answers(options);
    const RootComparison found(last, next, root, answers);
    for (const MoveWarning& file : found.finder().outcome().skipped_files())
      out.push_back({{}, file.reason, file.address});
    const PastMoves past{.written = found.before.declarations().moves};
    out.append_range(
        SkippedVersions(last, next, found.before, found.after, past, deleted, {}).losses);
    std::vector<ProjectVersion*> versions{&before_};
    for (ProjectVersion& side : change_.sides()) versions.push_back(&side);
    std::set<std::string> said;
    for (ProjectVersion* version : versions) {
      if (!version->files().load(root)) continue;
      const LostObjects objects(
          version->root(root), next, {},
          version == &before_ ? PossibleLosses::State::single : PossibleLosses::State::merged);
      for (Loss loss : objects.losses) {
        if (!said.insert(loss.address).second) continue;
        if (loss.is_certain) deleted[exact_entry_for(loss.address)] = version_of_new_moves(options);
        const auto rename = objects.renames.find(loss.address);
        if (rename != objects.renames.end() && !found.given_up.contains(rename->second.from))
          add_advice(root, rename->second, loss);
        out.push_back(std::move(loss));
      }
    }
    protect_possible_renames(out, last, next, found.before, found.after);
    return out;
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

  void add_advice(const std::string& root, const LikelyRename& rename, Loss& loss) {
    const std::optional<InstanceAddress> from = InstanceAddress::parse(rename.from);
    const std::optional<InstanceAddress> to = InstanceAddress::parse(rename.to);
    if (!from || !to) return;
    loss.heir = rename.to;
    loss.move_advice = advice_in_module(after_.files(), root, *from, *to);
    loss.exact_address = rename.from;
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

  ProjectChange& change_;
  ProjectVersion& before_;
  ProjectVersion& after_;
  const SavedFolder& saved_;
  /// Whether the save writes a module whose earlier files may have been deleted.
  bool lacks_earlier_ = false;
};

}  // namespace tfpp::detail
