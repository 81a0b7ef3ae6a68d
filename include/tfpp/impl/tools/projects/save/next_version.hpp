// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/address_groups.hpp>
#include <tfpp/impl/tools/projects/save/edit_recorder.hpp>
#include <tfpp/impl/tools/projects/save/folder_update.hpp>
#include <tfpp/impl/tools/projects/save/gaining_roots.hpp>
#include <tfpp/impl/tools/projects/save/joined_blocks.hpp>
#include <tfpp/impl/tools/projects/save/kept_layout.hpp>
#include <tfpp/impl/tools/projects/save/module_moves.hpp>
#include <tfpp/impl/tools/projects/save/move_recorder.hpp>
#include <tfpp/impl/tools/projects/save/state_record.hpp>
#include <tfpp/impl/tools/projects/save/unmanaged_roots.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// The steps of `Project::save` between reading the folder and writing it.
namespace tfpp::detail {

/// The version of a project that a save would write.
struct NextVersion {
  FileContents files{};
  History history{};
  SaveFindings findings{};
  /// Whether `history` says nothing new. The manifest of an earlier release then stays as it is.
  bool keeps_history = false;
  LayoutMarks layout_marks{};
  /// By the earlier path of a root: the root that has its state now.
  ByRoot<std::string> successors{};
  /// Filled in only for a long question, whose patterns must cover nothing else.
  std::set<RootAddress> earlier_objects{};
};

/// Warns of the variable files that the project still writes for a root that this save removes.
inline void warn_of_leftovers(NextVersion& next, const History& last) {
  for (const std::string& root : next.history.former_roots) {
    std::vector<std::string> paths;
    for (auto at = next.files.lower_bound(root + '/');
         at != next.files.end() && at->first.starts_with(root + '/'); ++at)
      if (file_kind(at->first) == FileKind::variables) paths.push_back(at->first);
    if (paths.empty() || last.former_roots.contains(root)) continue;
    next.findings.warnings.push_back(joined(
        {"the root ", root, " is gone, but the project still writes ", listed(paths),
         "; remove what it no longer needs from the program, or from the source of its copy"}));
  }
}

/// Returns whether the digests describe the files of the last save.
inline bool has_whole_record(const History& history) {
  return history.follows_edits && !history.is_migrated && !history.blocks.has_empty_digest();
}

/// Limits the comparison of each root to the blocks that may have changed.
inline void leave_out_unchanged(ProjectChange& change, const StateSuccession& succession,
                                const SavedFolder& saved) {
  // A manifest without checksums also lacks the digests of instances, which this save then adds.
  if (saved.is_merged_or_edited() || saved.manifest().is_pending ||
      saved.manifest().checksums.empty() || !has_whole_record(saved.history()))
    return;
  ByRoot<std::set<std::string>> named;
  for (const auto* moves : {&saved.history().moves, &saved.history().missing_moves})
    for (const RecordedMove& move : *moves)
      for (const std::string* end : {&move.from, &move.to})
        if (const std::optional<InstanceAddress> address = InstanceAddress::parse(*end))
          named[move.root].insert(address->steps.front().name);
  for (const auto& [root, state] : change.after().roots())
    if (succession.former_path_of(root) != root) return;
  for (const auto& [root, state] : change.after().roots())
    if (saved.history().states.contains(root)) change.leave_out_unchanged(root, named[root]);
}

/// Notes that the previous save was interrupted.
inline void add_interruption(NextVersion& next, const Assembly& assembly,
                             const SavedFolder& saved) {
  if (saved.has_lost_report())
    next.findings.losses["."].push_back(
        Loss::note("the previous save",
                   "it was complete, but ended before it could report; read the plan with care"));
  if (!saved.has_other_draft(next.files)) return;
  for (const std::string& root : assembly.order())
    next.findings.losses[root].push_back(Loss::note(
        "an interrupted save of another version",
        saved.is_mixed() ? "it left no journal, so moves may be missing; read the plan with care"
                         : "it was discarded; if you applied its files, read the plan with care"));
}

/// Adds the moves, states and digests that follow from comparing `next` with the folder.
/// @param is_idle Whether the save changes no file, apart from those with moves.
inline void add_comparison(NextVersion& next, const Assembly& assembly, UnmanagedRoots& unmanaged,
                           const SavedFolder& saved, const ProjectOptions& options, bool is_idle) {
  const History& last = saved.history();
  ProjectChange& change = unmanaged.change();
  const StateSuccession succession(change.before(), change.after(), last);
  ModuleMoves(assembly, saved, change, succession, options, next.findings).run(next.history.moves);
  unmanaged.run();
  leave_out_unchanged(change, succession, saved);
  MoveRecorder(assembly, saved, change, succession, options, next.history, next.findings).run();
  add_interruption(next, assembly, saved);
  // The manifest has neither the arguments of a block, nor the program's own moves.
  for (const std::string& path :
       saved.merge() ? std::vector<std::string>() : saved.changed_but_missing())
    next.findings.losses[folder_of(path)].push_back(
        {path.substr(path.rfind('/') + 1),
         "the file is missing and the program has changed it, so a loss may go unnoticed; restore "
         "the file and save again, or read the plan"});
  std::set<std::string> roots = change.after().hand_written();
  for (const auto& [root, state] : change.after().roots())
    next.successors[succession.former_path_of(root)] = *roots.insert(root).first;
  for (const std::string& root : is_idle ? std::set<std::string>() : roots)
    JoinedBlocks(change, saved, options, next.history, next.findings).follow(root);
  add_gaining_roots(next.findings.losses, change, succession);

  // Whoever edits only hand-written files need not save, so they alone change no record.
  const bool keeps_record = is_idle && last.follows_edits;
  ByRoot<std::vector<Loss>> unreported;
  next.history.states =
      record_states(change, succession, last, keeps_record ? unreported : next.findings.losses);
  for (const std::string& root : succession.taken_over()) next.history.hand_written.erase(root);
  next.history.blocks =
      EditRecorder(change, saved, next.history.moves, next.findings).run(succession);
  next.history.follows_edits = true;
  next.history.former_roots = change.after().former_roots();
  warn_of_leftovers(next, last);
  if (!keeps_record || !next.findings.unrecorded.empty()) return;
  for (const auto member : {&History::states, &History::hand_written})
    next.history.*member = last.*member;
  next.history.blocks = last.blocks;
  next.history.former_roots = last.former_roots;
  next.keeps_history = last.is_migrated && next.history.deleted == last.deleted &&
                       next.history.moves.size() == last.moves.size() &&
                       next.findings.by_root().empty();
}

/// Returns whether a save that changes no file has nothing to find or to record.
inline bool needs_no_comparison(const Assembly& assembly, const SavedFolder& saved,
                                const ProjectOptions& options) {
  const History& last = saved.history();
  const auto is_recorded = [&](const std::string& root) { return last.states.contains(root); };
  const auto may_be_outdated = [&](const RecordedMove& move) {
    return move.is_merged || move.version < options.moves.drop_before;
  };
  // A hand-written block may have taken an address that a recorded move has left.
  const auto is_hand_written = [&](const std::string& path) { return !saved.is_generated(path); };
  return has_whole_record(last) && !saved.manifest().is_pending && !saved.has_lost_report() &&
         !saved.is_merged_or_edited() && last.missing_moves.empty() &&
         last.states.size() == assembly.order().size() &&
         std::ranges::all_of(assembly.order(), is_recorded) &&
         std::ranges::none_of(last.moves, may_be_outdated) &&
         (last.moves.empty() ||
          std::ranges::none_of(saved.reader().terraform_files(), is_hand_written));
}

/// Adds the recorded moves to the files of `next`.
inline void add_moved_files(NextVersion& next, Assembly& assembly, const SavedFolder& saved,
                            const ProjectOptions& options) {
  const std::set<std::string> folders = assembly.folders_for_moves();
  std::set<std::string> paths;
  for (const RecordedMove& move : next.history.moves) {
    if (!folders.contains(move.root)) continue;
    assembly.add_move(move);
    paths.insert(path_in(move.root, moved_file));
  }
  // A `moved.tf.json` of the program itself is rendered again.
  for (const std::string& path : paths) {
    next.files.erase(joined({path, source_map_suffix}));
    next.layout_marks.erase(path);
    assembly.render_into(next.files, path, options.write, options.source_map);
  }
  keep_layouts(next.files, next.layout_marks, assembly, saved, options, next.findings.warnings);
}

/// Returns whether the question about `findings` may shorten its lists.
inline bool may_be_long(const SaveFindings& findings) {
  std::size_t count = 0;
  for (const auto& [root, losses] : findings.losses) count += losses.size();
  for (const auto& [root, moves] : findings.proposals) count += moves.size();
  return count >= AddressGroups::least_listed;
}

/// Returns the objects that the last save had, with the values that its files give.
inline std::set<RootAddress> earlier_objects(ProjectChange& change) {
  std::set<std::string> roots = change.before().hand_written();
  for (const auto& [root, state] : change.before().roots()) roots.insert(root);
  std::set<RootAddress> out;
  for (const std::string& root : roots) {
    RootVersion version = change.before().root(root);
    version.left_out = nullptr;
    if (!*version.directory) continue;
    const Inventory all(version);
    for (const InventoryItem& item : all.items())
      if (item.has_state) out.insert({root, movable_address(item)});
  }
  return out;
}

/// Works out what a save would write and report, apart from the files with the recorded moves.
/// @param rendered The files of `assembly`, without moves.
/// @throws Error if two roots have one state.
inline NextVersion next_version(const Assembly& assembly, FileContents rendered,
                                const SavedFolder& saved, const ProjectOptions& options) {
  const std::vector<RootBackend> backends = backends_in(saved, assembly, options.write.target);
  for (const std::string& path : saved.spared()) rendered.erase(path);
  NextVersion next{std::move(rendered),
                   saved.history(),
                   {.warnings = require_own_states(backends, saved.folder())}};
  keep_layouts(next.files, next.layout_marks, assembly, saved, options, next.findings.warnings);
  const FileContents files = next.files;
  if (!saved.copied_output().empty())
    next.findings.warnings.push_back("the project copies its own output, such as " +
                                     saved.copied_output() +
                                     "; save it outside the source of the copy");
  for (const std::string& path : saved.handed_back())
    next.findings.unrecorded.insert(path + " is handed back");
  const auto exists = [&](const auto& file) {
    return file.second.is_rendered && saved.has(file.first);
  };
  if (!saved.has_manifest() && std::ranges::any_of(files, exists))
    next.findings.warnings.push_back(
        joined({"there is no earlier version to compare with, because ", manifest_file,
                " is missing, and the recorded moves may be missing too; restore both, or read the "
                "plan"}));
  UnmanagedRoots unmanaged(assembly, backends, files, saved, options, next.history, next.findings);
  const bool is_idle =
      !saved.has_foreign_files() && !saved.is_changed_by(files, saved.files(files));
  if (is_idle && needs_no_comparison(assembly, saved, options)) {
    unmanaged.run();
    next.history.hand_written = saved.history().hand_written;
    next.keeps_history = next.findings.unrecorded.empty();
  } else {
    add_comparison(next, assembly, unmanaged, saved, options, is_idle);
  }
  Answers answers(options);
  for (auto& [root, losses] : next.findings.losses) {
    spare_new_moves(root, next.findings, answers);
    for (Loss& loss : losses) {
      // A save that changes no file causes no loss, unless it drops a move or completes a merge.
      if (is_idle && !loss.is_in_older_state && !saved.is_merged_or_edited())
        loss.needs_answer = false;
      // What a first save adds to hand-written files may decide their instances in any way.
      if (saved.manifest().files.empty() && !loss.is_certain) loss.needs_answer = false;
    }
  }
  if (may_be_long(next.findings)) next.earlier_objects = earlier_objects(unmanaged.change());
  return next;
}

/// Returns the report of a whole save.
inline SaveReport report_of(const FolderUpdate& update, const SaveFindings& findings,
                            const SavedFolder& saved, bool is_dry_run) {
  SaveReport report = update.report();
  report.unchanged.insert(report.unchanged.end(), saved.spared().begin(), saved.spared().end());
  std::ranges::sort(report.unchanged);
  report.handed_back = saved.handed_back();
  report.moves = findings.by_root();
  report.warnings.insert(report.warnings.begin(), findings.warnings.begin(),
                         findings.warnings.end());
  if (is_dry_run && !findings.unrecorded.empty() && !report.has_changes()) {
    report.written.emplace_back(manifest_file);
    report.diff = joined(
        {"record what has changed since the last save: ", listed(findings.unrecorded), "\n"});
  }
  return report;
}

}  // namespace tfpp::detail
