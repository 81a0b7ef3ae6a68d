// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/write_options.hpp>

#include <map>
#include <string>
#include <vector>

namespace tfpp {

/// Says how long the `moved` blocks that `Project::save` adds are kept. Keep them until every state
/// has been applied.
struct MoveHistory {
  /// Your project's version. New moves are recorded with it.
  unsigned version = 1;
  /// Moves that were recorded with a lower version than this are dropped.
  unsigned drop_before = 0;
};

/// Options for `Project::save` and `Project::is_current`.
///
///     std::cout << project.save("out", {.dry_run = true}).diff;
struct ProjectOptions {
  WriteOptions write{};
  /// Changes nothing, and fills in `SaveReport::diff`.
  bool dry_run = false;
  /// Replaces and removes files even if someone else wrote or changed them.
  bool overwrite_edits = false;
  /// Writes a source map next to each document; see <tfpp/source_map.hpp>.
  bool source_map = false;
  /// Says how long the accepted moves stay in the `moved.tf.json` of a root or module.
  MoveHistory moves{};
  /// Patterns for the old addresses whose proposed moves are recorded: `aws_sqs_queue.old` in any
  /// root, or `dev:aws_sqs_queue.old` in one. The new address takes over the object's data and
  /// secrets.
  std::vector<std::string> accepted_moves{};
  /// Patterns for the objects that may be destroyed, such as `dev:module.tenant` or `*`. An entry
  /// may also name a root or a file. An object that looks renamed usually needs its exact
  /// address; see docs/refactoring.md.
  std::vector<std::string> accepted_losses{};
  /// Updates each existing file as `rewrite` does, so that only the lines of a change differ. A
  /// change of layout by hand is then no edit. New files are written as `write` says.
  bool keep_layout = false;
};

/// What `Project::save` did, or would do. Paths are relative to the project's folder, and sorted.
///
///     const SaveReport report = project.save("out");
///     if (report.has_changes()) std::cout << report;
struct SaveReport {
  std::vector<std::string> written{};
  std::vector<std::string> unchanged{};
  std::vector<std::string> removed{};
  /// The files among `written` and `removed` that someone else wrote or changed.
  std::vector<std::string> edited{};
  /// For each root or module that has any: the new moves, the refused ones, and the objects that
  /// would be destroyed. A recorded move that Terraform no longer accepts is listed as refused.
  std::map<std::string, MoveSuggestions> moves{};
  /// For a dry run, how each file would change.
  std::string diff{};
  /// The states that `copy` left out, by the paths of their sources.
  std::vector<std::string> skipped{};
  /// The roots that may share a state, the hand-written ones that cannot be read, and the objects
  /// that move while their arguments change.
  std::vector<std::string> warnings{};
  /// For a dry run: a line for each move, loss or deletion that would stop the save.
  std::vector<std::string> unaccepted{};
  /// The files that are hand-written from now on; see `Project::hand_back`.
  std::vector<std::string> handed_back{};
  /// What `overwrite_edits` has discarded: how each `edited` file differed, with secrets hidden.
  std::string discarded{};

  /// Returns whether any file is written or removed.
  [[nodiscard]] bool has_changes() const noexcept { return !written.empty() || !removed.empty(); }

  /// Returns the losses, a line for each change, the doubts, and a summary: `1 written, 4
  /// unchanged, 0 removed`.
  [[nodiscard]] std::string text() const;

  /// Prints `text()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const SaveReport& report) {
    return detail::write_text(stream, report.text());
  }
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/projects/report.ipp>
#endif
