// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/edit_recorder.hpp>
#include <tfpp/impl/project/save/folder_update.hpp>
#include <tfpp/impl/project/save/kept_layout.hpp>
#include <tfpp/impl/project/save/move_recorder.hpp>
#include <tfpp/impl/project/save/state_record.hpp>
#include <tfpp/impl/project/save/unmanaged_roots.hpp>

#include <algorithm>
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
  /// Whether any root reads a file that is kept by hand.
  bool has_hand_written_inputs = false;
  LayoutMarks layout_marks{};
};

/// Returns the files of a project, with a `moved.tf.json` in each root that has `moves`.
inline FileContents rendered_with_moves(Assembly& assembly, const std::vector<RecordedMove>& moves,
                                        const ProjectOptions& options) {
  const std::set<std::string> roots(assembly.order().begin(), assembly.order().end());
  for (const RecordedMove& move : moves)
    if (roots.contains(move.root)) assembly.add_move(move);
  return assembly.render(options.write, options.source_map);
}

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

/// Returns `next` with the moves, states and digests that follow from comparing it with the folder.
inline NextVersion with_history(NextVersion next, Assembly& assembly, ProjectChange& change,
                                const SavedFolder& saved, const ProjectOptions& options) {
  const StateSuccession succession(change.before(), change.after(), saved.history());
  Recorded<MoveRecord> moves =
      MoveRecorder(assembly, next.files, saved, change, succession, options).run();
  next.history.moves = std::move(moves.record.moves);
  next.history.missing_moves = std::move(moves.record.missing_moves);
  next.findings.add({.losses = std::move(moves.findings.losses)});
  next.history.deleted = std::move(moves.record.deleted);
  next.findings.moves = std::move(moves.findings.moves);
  // Whoever edits only hand-written files need not save, so they alone change no record.
  const bool is_idle = saved.is_laid_over() && saved.history().follows_edits &&
                       !change.changes_files() && !saved.has_foreign_files();
  if (options.moves) {
    Recorded states = record_states(change, succession, saved);
    next.history.states = std::move(states.record);
    next.history.follows_edits = true;
    if (!is_idle) next.findings.add(std::move(states.findings));
    for (const std::string& root : succession.taken_over()) next.history.hand_written.erase(root);
  } else {
    next.history.states = record_states_without_moves(change.after(), saved.history().states);
  }
  if (next.history.follows_edits) {
    Recorded blocks =
        EditRecorder(change, saved, next.history.moves, options.moves.has_value()).run(succession);
    next.history.blocks = std::move(blocks.record);
    next.findings.add(std::move(blocks.findings));
    next.history.former_roots = change.after().former_roots();
    warn_of_leftovers(next, saved.history());
  }
  if (is_idle && next.findings.unrecorded.empty()) {
    for (const auto member : {&History::states, &History::hand_written})
      next.history.*member = saved.history().*member;
    next.history.blocks = saved.history().blocks;
    next.history.former_roots = saved.history().former_roots;
  }
  next.has_hand_written_inputs = change.after().files().has_own_files();
  // A `moved.tf.json` of the program itself is rendered again, with the recorded moves.
  for (const RecordedMove& move : next.history.moves) {
    const std::string path = path_in(move.root, moved_file);
    next.files.erase(path);
    next.files.erase(joined({path, source_map_suffix}));
    next.layout_marks.erase(path);
  }
  if (!next.history.moves.empty())
    next.files.merge(
        saved.without_sources(rendered_with_moves(assembly, next.history.moves, options)));
  keep_layouts(next.files, next.layout_marks, assembly, saved, options, next.findings.warnings);
  return next;
}

/// Works out what a save would write and report. Changes nothing in the folder.
/// @param rendered The files of `assembly`, without moves.
/// @throws Error if two roots have one state.
inline NextVersion next_version(Assembly& assembly, FileContents rendered, const SavedFolder& saved,
                                const ProjectOptions& options) {
  const FolderRoots roots(assembly, saved, options.write.target);
  NextVersion next{saved.without_sources(std::move(rendered)),
                   saved.history(),
                   {.warnings = require_own_states(roots.backends(), saved.folder())}};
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
  if (options.refuse_losses && !saved.has_manifest() && std::ranges::any_of(files, exists))
    next.findings.warnings.push_back(
        joined({"there is no earlier version to compare with, because ", manifest_file,
                " is missing, and the recorded moves may be missing too; restore both, or read the "
                "plan"}));
  UnmanagedRoots unmanaged(assembly, roots, files, saved, options);
  next.history.hand_written = unmanaged.result().record;
  next.findings.add(unmanaged.result().findings);
  if (!options.moves && next.history.moves.empty() && !next.history.follows_edits &&
      saved.draft_moves().empty())
    return next;
  return with_history(std::move(next), assembly, unmanaged.change(), saved, options);
}

/// Returns the report of a whole save.
inline SaveReport report_of(const FolderUpdate& update, const SaveFindings& findings,
                            const SavedFolder& saved, bool is_dry_run) {
  SaveReport report = update.report();
  report.unchanged.insert(report.unchanged.end(), saved.spared().begin(), saved.spared().end());
  std::sort(report.unchanged.begin(), report.unchanged.end());
  report.handed_back = saved.handed_back();
  report.moves = findings.moves;
  report.warnings.insert(report.warnings.begin(), findings.warnings.begin(),
                         findings.warnings.end());
  if (is_dry_run && !findings.unrecorded.empty() && !report.has_changes()) {
    report.written.emplace_back(manifest_file);
    report.diff =
        joined({"record what has changed since the last save with moves: ",
                listed(std::vector(findings.unrecorded.begin(), findings.unrecorded.end())), "\n"});
  }
  return report;
}

/// Returns the history that a save commits. The manifest of an earlier release stays as it is while
/// the folder is up to date and there is nothing to report.
inline History history_to_commit(const NextVersion& next, const SavedFolder& saved,
                                 const SaveReport& report) {
  History history = next.history;
  const History& last = saved.history();
  history.is_migrated = last.is_migrated && history.follows_edits == last.follows_edits &&
                        history.hand_written == last.hand_written &&
                        history.deleted == last.deleted &&
                        history.moves.size() == last.moves.size() && report.moves.empty() &&
                        report.warnings.empty() && next.findings.unrecorded.empty();
  if (report.has_changes() || saved.manifest().is_pending || last.follows_edits ||
      !last.hand_written.empty() || next.has_hand_written_inputs || !saved.has_manifest() ||
      saved.is_laid_over())
    return history;
  return {.moves = history.moves, .deleted = history.deleted, .originals = history.originals};
}

}  // namespace tfpp::detail
