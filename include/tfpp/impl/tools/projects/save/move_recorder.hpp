// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/branch_links.hpp>
#include <tfpp/impl/tools/projects/save/lost_objects.hpp>
#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/root_comparison.hpp>
#include <tfpp/impl/tools/projects/save/skipped_versions.hpp>
#include <tfpp/impl/tools/projects/save/state_succession.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Keeps the `moved` blocks that saving adds to the roots of a project, and finds what they lose.
class MoveRecorder {
 public:
  /// The arguments must outlive this object.
  /// @param history Gets the moves and the deletions after this save.
  MoveRecorder(const Assembly& assembly, const SavedFolder& saved, ProjectChange& change,
               const StateSuccession& states, const ProjectOptions& options, History& history,
               SaveFindings& findings)
      : assembly_(assembly),
        saved_(saved),
        manifest_(saved.manifest()),
        options_(options),
        history_(history),
        findings_(findings),
        change_(change),
        before_(change.before()),
        after_(change.after()),
        states_(states) {}

  void run() && {
    std::map<std::string, std::vector<RecordedMove>> recorded;
    for (const RecordedMove& move : std::exchange(history_.moves, {}))
      recorded[move.root].push_back(move);
    std::map<std::string, std::vector<RecordedMove>> unused = recorded;
    std::vector<RecordedMove>& all = history_.moves;
    for (const std::string& root : assembly_.order()) {
      const std::string& former = states_.former_path_of(root);
      std::vector<RecordedMove> moves = recorded[former];
      for (RecordedMove& move : moves) move.root = root;
      unused.erase(root);
      unused.erase(former);
      update(root, former, moves);
      keep_hand_written(root, moves);
      all.insert(all.end(), moves.begin(), moves.end());
    }
    // The state of a root outlives its files, and the root may come back.
    for (auto& [root, moves] : unused) {
      drop_expired(moves, options_);
      all.insert(all.end(), moves.begin(), moves.end());
      if (moves.empty() || !manifest_.files.contains(path_in(root, moved_file)) ||
          !before_.roots().contains(root))
        continue;
      findings_.losses[root].push_back(
          {std::string(state_address),
           "the root is no longer in the project, and its recorded moves apply only at this path; "
           "if its state lives on elsewhere, apply the previous version to it first",
           path_in(root, moved_file)});
    }
    if (!manifest_.history.follows_edits) report_edited_files();
    std::erase_if(history_.deleted, [](const auto& entry) { return entry.second.empty(); });
  }

 private:
  /// Returns the diagnostics of a root, without the excerpts that schemas call sensitive.
  [[nodiscard]] Diagnostics errors_of(const LoadedDirectory& root) const {
    const Schemas* const schemas = assembly_.schemas_for(options_.write.schemas.get());
    if (schemas == nullptr) return root.diagnostics();
    return with_schemas(root, {.target = options_.write.target, .schemas = schemas}).diagnostics();
  }
  /// Returns whether `root` has all the blocks that were recorded for `former`, unchanged.
  bool has_recorded_blocks(const std::string& root, const std::string& former) {
    const SharedDigests recorded = entry_of(manifest_.history.blocks.all(), former);
    const RootDigests now = after_.digests_of(root);
    return recorded != nullptr && std::ranges::all_of(*recorded, [&](const auto& block) {
             return now.has(block.first, block.second);
           });
  }

  /// A root's first recorded move replaces a hand-written `moved.tf.json`, so its moves are
  /// recorded too.
  void keep_hand_written(const std::string& root, std::vector<RecordedMove>& moves) {
    const std::string path = path_in(root, moved_file);
    if (manifest_.is_pending || (moves.empty() && !manifest_.files.contains(path))) return;
    std::optional<FileText> text = saved_.text(path);
    if (!text || manifest_.restore_generated(path, *text)) return;
    const MovedFile file(root, text->str(), new_version());
    if (file.has_errors)
      findings_.losses[root].push_back(
          {{}, "it has errors, so a move that only it has cannot be kept; read the plan", path});
    if (!manifest_.files.contains(path))
      moves.insert(moves.begin(), file.moves.begin(), file.moves.end());
  }

  void report_edited_files() {
    FileContents found = saved_.files();
    for (const auto& [path, fingerprints] : manifest_.files) {
      if (!FileName(path).is_configuration() || is_moved_file(path) || manifest_.is_pending ||
          (found.contains(path) && manifest_.restore_generated(path, found[path].text)))
        continue;
      findings_.losses[folder_of(path)].push_back(
          {{},
           "it was edited or deleted after the last save, so moves may be missing; read the "
           "plan with care",
           path});
    }
  }

  /// Compares a root with its saved version at the path `former`, and updates its `moves`.
  void update(const std::string& root, const std::string& former,
              std::vector<RecordedMove>& moves) {
    const std::vector<MoveStatement> known = statements_of(moves);
    drop_expired(moves, options_);
    const RootVersion next = after_.root(root);
    RootVersion last = before_.root(former);
    Diagnostics& errors = findings_.moves[root].diagnostics;
    // The variable files of a renamed root may have been moved to its new folder already.
    if (former != root && has_recorded_blocks(root, former))
      last.borrow_values(*next.directory, /*over_defaults=*/true);
    if (!*next.directory) {
      errors = after_.files().located(errors_of(*next.directory));
      if (change_.may_change(root))
        findings_.losses[root].push_back(
            {{},
             "it has errors, so this save records no moves; if blocks have moved, restore the "
             "directory, repair the errors and save again, or add moved blocks" +
                 first_error(errors)});
      return;
    }
    const LoadedDirectory& previous = *last.directory;
    const bool has_earlier = previous && !previous.partial().empty();
    if (has_earlier || !moves.empty() || !history_.missing_moves.empty() ||
        saved_.has_foreign_files())
      compare(root, former, has_earlier ? last : next, next, known, moves);
    // Before the first save, a hand-written override file has nothing to override.
    if (!previous && !previous.files().empty() && !manifest_.files.empty())
      errors = before_.files().located(errors_of(previous));
    // `EditRecorder` compares such a version by its digests, if it has any.
    if (errors.has_errors() && !manifest_.history.follows_edits && change_.may_change(root))
      findings_.losses[root].push_back(
          {{}, "its earlier version has errors, so it cannot be compared" + first_error(errors)});
  }

  static std::string first_error(const Diagnostics& diagnostics) {
    for (const Diagnostic& one : diagnostics)
      if (one.severity == Severity::error)
        return joined({". The first error is in ", one.range.file, ":",
                       std::to_string(one.range.start.line), ": ", one.summary});
    return {};
  }

  /// @param last Is `next` if there is no earlier version that loads.
  /// @param known The recorded moves, with those that have expired.
  void compare(const std::string& root, const std::string& former, RootVersion last,
               RootVersion next, const std::vector<MoveStatement>& known,
               std::vector<RecordedMove>& moves) {
    const bool has_earlier = last.directory != next.directory;
    const std::vector<MoveStatement> expired = without(known, statements_of(moves));
    std::optional<RootComparison> found(std::in_place, last, next, root, answers_);
    if (found->needs_unchanged_blocks && next.left_out != nullptr) {
      last.left_out = next.left_out = nullptr;
      change_.compare_all(root);
      found.emplace(last, next, root, answers_);
    }
    const Inventory& before = found->before;
    const Inventory& after = found->after;
    const MoveFinder& finder = found->finder();
    MoveSuggestions news = has_earlier ? finder.suggestions() : MoveSuggestions();
    const bool has_merged_moves = std::ranges::any_of(moves, &RecordedMove::is_merged);
    PastMoves past =
        carry_over({{}, root, new_version()}, known, before, after, finder, moves, news);
    if (saved_.is_merged_or_edited()) add_known_of_modules(past.known, after);
    propose(root, finder, news);
    const bool is_merge = saved_.has_foreign_files();
    if (is_merge) {
      link_branches(root, former, expired, *found, moves, news);
      break_cycles(after, moves, past.refused);
    }
    const AddressFates fates(after, all_statements(after, moves));
    if (is_merge || has_merged_moves) {
      std::erase_if(news.lost, [&](const MoveWarning& one) { return fates.is_moved(one.address); });
      for (std::vector<RefusedMove>* refused : {&news.refused, &past.refused})
        std::erase_if(*refused,
                      [&](const RefusedMove& one) { return is_merge && fates.is_moved(one.from); });
    }
    const RenameAdvice renames(finder.likely_renames().by_address());
    std::vector<Loss>& losses = findings_.losses[root];
    const SkippedVersions older(last, next, before, after, past, deleted_in(root, former),
                                statements_of(moves));
    if (has_earlier) {
      const auto state = is_merge ? PossibleLosses::State::merged : PossibleLosses::State::single;
      const PossibleLosses possible(last, next, statements_of(moves), state);
      for (const Loss& loss : all_losses(news, possible, last, next, statements_of(moves), state)) {
        losses.push_back(loss.needs_answer ? renames.advised(loss) : loss);
        if (fates.is_removed(loss.address)) losses.back().needs_answer = false;
      }
      protect_possible_renames(losses, last, next, before, after);
      record_deletions(root, possible, after, news);
    }
    losses.insert(losses.end(), older.losses.begin(), older.losses.end());
    for (const std::string& address : older.stranded)
      history_.deleted[root][address] = new_version();
    add_missing_moves(root, former, fates);
    for (ProjectVersion& side : change_.sides())
      report_side(root, side.root(former), next, moves, fates);
    add_advice(findings_.proposals[root]);
    news.refused.insert(news.refused.end(), past.refused.begin(), past.refused.end());
    findings_.moves[root] = {std::move(news.moves), std::move(news.refused)};
  }

  /// Adds the moves that a branch has recorded in a module, and so has answered for.
  void add_known_of_modules(std::vector<MoveStatement>& known, const Inventory& after) const {
    std::set<std::pair<std::string, std::string>> recorded;
    for (const RecordedMove& move : manifest_.history.moves)
      if (assembly_.has_module(move.root)) recorded.emplace(move.from, move.to);
    for (const MoveStatement& move : after.declarations().moves) {
      if (move.depth != 0 &&
          recorded.contains({MoveStatement::text_of_end(suffix_of(move.from, move.depth)),
                             MoveStatement::text_of_end(suffix_of(move.to, move.depth))}))
        known.push_back(move);
    }
  }

  /// Notes the new moves that need the user's consent. Those of a merged branch have it already.
  void propose(const std::string& root, const MoveFinder& finder, const MoveSuggestions& news) {
    findings_.warnings.append_range(changed_with_moves(root, finder.outcome()));
    std::set<std::string_view> starts;
    for (const SuggestedMove& move : news.moves) starts.insert(move.from);
    for (ProposedMove& move : proposals_of(finder))
      if (starts.contains(move.from)) findings_.proposals[root].push_back(std::move(move));
  }

  /// Repeats the losses that an earlier release let pass, although the objects looked renamed.
  void add_missing_moves(const std::string& root, const std::string& former,
                         const AddressFates& fates) {
    std::erase_if(history_.missing_moves, [&](const RecordedMove& move) {
      return move.root == former &&
             (move.version < new_version() || fates.is_kept(move.from) ||
              fates.is_removed(move.from) || answers_.losses.covers(root, move.from));
    });
    for (RecordedMove& move : history_.missing_moves) {
      if (move.root != former) continue;
      move.root = root;
      move.to = fates.destination_of(move.to);
      findings_.losses[root].push_back({.address = move.from,
                                        .reason = "an earlier save dropped its address",
                                        .heir = move.to,
                                        .move_advice = advice_to_move(move.from, move.to),
                                        .is_certain = true});
    }
  }

  /// Keeps the moves that only the files of a merged branch have.
  void link_branches(const std::string& root, const std::string& former,
                     const std::vector<MoveStatement>& expired, const RootComparison& found,
                     std::vector<RecordedMove>& moves, MoveSuggestions& news) {
    const std::set<MoveStatement> unwanted(expired.begin(), expired.end());
    BranchLinks links(found.after, found.given_up);
    links.add(found.before, unwanted);
    for (ProjectVersion& side : change_.sides())
      if (const RootVersion version = side.root(former); *version.directory)
        links.add(Inventory(version), unwanted);
    std::vector<ProposedMove> guesses;
    links.connect(moves, {{}, root, new_version()}, news, guesses);
    findings_.proposals[root].append_range(guesses);
    add_blocked_moves(root, guesses, found.after, moves);
  }

  /// Terraform does not move a whole resource while the state has another one at its target. This
  /// adds the moves whose targets may still hold an object that one of the `guesses` takes away.
  void add_blocked_moves(const std::string& root, const std::vector<ProposedMove>& guesses,
                         const Inventory& after, const std::vector<RecordedMove>& moves) {
    AddressTree starts;
    for (const ProposedMove& move : guesses)
      if (block_address_of(move.from) != block_address_of(move.to))
        starts.add(InstanceAddress::parse(move.from).value());
    for (const MoveStatement& move : all_statements(after, moves)) {
      if (move.to.is_module() || !starts.has_within(move.to)) continue;
      const RefusedMove blocked{move.from.without_keys().text(),
                                {move.to.without_keys().text()},
                                "a merged branch may have another object there"};
      if (move.is_whole() && after.declarations().may_declare(move.to))
        findings_.losses[root].push_back(SkippedVersions::loss_of(blocked, /*is_current=*/true));
    }
  }

  /// Reports what a state loses that has one side of a merge.
  void report_side(const std::string& root, const RootVersion& side, const RootVersion& next,
                   const std::vector<RecordedMove>& moves, const AddressFates& fates) {
    std::vector<Loss>& losses = findings_.losses[root];
    // A side also has lines of the other branch. The digests in the record of a merge are exact.
    const bool has_digests = saved_.merge().has_value();
    if (!*side.directory && has_digests) return;
    if (!*side.directory) {
      return losses.push_back({{},
                               "its generated files have errors, so moves may be missing; "
                               "read the plan of each branch's state",
                               "a side of the merge"});
    }
    const LostObjects objects(side, next, statements_of(moves), PossibleLosses::State::merged);
    const RenameAdvice renames(objects.renames);
    std::set<std::string> said;
    for (const Loss& loss : losses) said.insert(loss.address);
    const Deletions accepted = entry_of(manifest_.history.deleted, root);
    for (Loss loss : objects.losses) {
      // A declared address may have another object than the one whose loss was accepted.
      if (said.contains(loss.address) || (has_digests && !loss.is_certain) ||
          (!fates.is_kept(loss.address) &&
           (accepted.contains(loss.address) || accepted.contains(block_address_of(loss.address)))))
        continue;
      if (loss.is_certain) {
        loss.reason = "a merged branch has it, but " + loss.reason;
        // The other branch may have another object there, whose move its address would cancel.
        if (fates.is_moved(loss.address)) {
          loss.exact_address = joined({loss.address, "->", fates.destination_of(loss.address)});
          loss.is_covered_by_star = true;
        }
        if (InstanceAddress::parse(loss.address))
          history_.deleted[root][loss.address] = new_version();
      }
      losses.push_back(renames.advised(loss));
    }
  }

  Deletions& deleted_in(const std::string& root, const std::string& former) {
    Deletions& deleted = history_.deleted[root];
    if (former != root) deleted = entry_of(manifest_.history.deleted, former);
    if (!after_.roots().contains(former)) history_.deleted.erase(former);
    std::erase_if(deleted,
                  [&](const auto& entry) { return entry.second < options_.moves.drop_before; });
    return deleted;
  }

  void record_deletions(const std::string& root, const PossibleLosses& losses,
                        const Inventory& after, const MoveSuggestions& news) {
    // An unreadable module counts as one object. Once it is readable, that object must not be
    // reported as lost.
    std::set<std::string> calls;
    for (const InventoryItem& item : after.items())
      for (std::size_t size = 1; size < item.place.steps.size(); ++size)
        calls.insert(prefix_of(item.place, size).without_keys().text());
    Deletions& deleted = history_.deleted[root];
    const Deletions earlier = deleted;
    for (const MoveWarning& object : news.lost)
      if (InstanceAddress::parse(object.address)) deleted[object.address] = new_version();
    for (const auto& [address, entry] : losses.entries()) {
      if (entry.risk == PossibleLosses::Risk::gone || entry.risk == PossibleLosses::Risk::forgotten)
        deleted[entry.item.place.without_keys().text()] = new_version();
    }
    for (const std::string& call : calls)
      if (!earlier.contains(call)) deleted.erase(call);
  }

  [[nodiscard]] unsigned new_version() const { return version_of_new_moves(options_); }

  const Assembly& assembly_;
  const SavedFolder& saved_;
  const Manifest& manifest_;
  const ProjectOptions& options_;
  Answers answers_{options_};
  History& history_;
  SaveFindings& findings_;
  ProjectChange& change_;
  ProjectVersion& before_;
  ProjectVersion& after_;
  const StateSuccession& states_;
};

}  // namespace tfpp::detail
