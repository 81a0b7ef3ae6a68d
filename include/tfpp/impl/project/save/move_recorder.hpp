// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/earlier_moves.hpp>
#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/impl/project/refactor/skipped_versions.hpp>
#include <tfpp/impl/project/save/address_fates.hpp>
#include <tfpp/impl/project/save/answers.hpp>
#include <tfpp/impl/project/save/branch_links.hpp>
#include <tfpp/impl/project/save/lost_objects.hpp>
#include <tfpp/impl/project/save/merged_moves.hpp>
#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/state_succession.hpp>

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

/// The moves and deletions after a save.
struct MoveRecord {
  std::vector<RecordedMove> moves{};
  std::vector<RecordedMove> missing_moves{};
  ByRoot<Deletions> deleted{};
};

/// Keeps the `moved` blocks that saving adds to the roots of a project.
class MoveRecorder {
 public:
  /// @param files What the assembly renders, without moves.
  MoveRecorder(const Assembly& assembly, const FileContents& files, const SavedFolder& saved,
               ProjectChange& change, const StateSuccession& states, const ProjectOptions& options)
      : assembly_(assembly),
        saved_(saved),
        manifest_(saved.manifest()),
        options_(options),
        change_(change),
        before_(change.before()),
        after_(change.after()),
        states_(states) {
    if (saved.has_lost_report())
      found_["."].unknown.push_back(
          {"the previous save",
           "it was complete, but ended before it could report; read the plan with care"});
    if (!saved.has_other_draft(files)) return;
    for (const std::string& root : assembly.order())
      found_[root].unknown.push_back(
          {"an interrupted save of another version",
           saved.is_mixed()
               ? "it left no journal, so moves may be missing; read the plan with care"
               : "it was discarded; if you applied its files, read the plan with care"});
  }

  /// Returns the moves to keep, and reports those that are new and the objects that may be lost.
  Recorded<MoveRecord> run() && {
    std::map<std::string, std::vector<RecordedMove>> recorded;
    for (const RecordedMove& move : manifest_.history.moves) recorded[move.root].push_back(move);
    std::map<std::string, std::vector<RecordedMove>> unused = recorded;
    std::vector<RecordedMove> all;
    for (const std::string& root : assembly_.order()) {
      const std::string& former = states_.former_path_of(root);
      std::vector<RecordedMove> moves = recorded[former];
      for (RecordedMove& move : moves) move.root = root;
      unused.erase(root);
      unused.erase(former);
      report(root, update(root, former, moves));
      keep_hand_written(root, moves);
      all.insert(all.end(), moves.begin(), moves.end());
    }
    // The state of a root outlives its files, and the root may come back.
    for (auto& [root, moves] : unused) {
      drop_expired(moves);
      all.insert(all.end(), moves.begin(), moves.end());
      if (moves.empty() || !manifest_.files.contains(path_in(root, moved_file))) continue;
      found_[root].unknown.push_back(
          {path_in(root, moved_file),
           "the root is no longer in the project, and its recorded moves apply only at this path; "
           "if its state lives on elsewhere, apply the previous version to it first"});
    }
    if (!manifest_.history.follows_edits) report_edited_files();
    return {{std::move(all), std::move(missing_), std::move(deleted_)},
            {.moves = std::move(found_),
             .warnings = std::move(warnings_),
             .losses = std::move(losses_),
             .proposals = std::move(proposals_)}};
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
    const auto recorded = manifest_.history.blocks.all().find(former);
    const RootDigests now = after_.digests_of(root);
    return recorded != manifest_.history.blocks.all().end() &&
           std::ranges::all_of(*recorded->second, [&](const auto& block) {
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
      found_[root].unknown.push_back(
          {path, "it has errors, so a move that only it has cannot be kept; read the plan"});
    if (!manifest_.files.contains(path))
      moves.insert(moves.begin(), file.moves.begin(), file.moves.end());
  }

  void report_edited_files() {
    FileContents found = saved_.files();
    for (const auto& [path, fingerprints] : manifest_.files) {
      if (!FileName(path).is_configuration() || path.ends_with(moved_file) ||
          manifest_.is_pending ||
          (found.contains(path) && manifest_.restore_generated(path, found[path].text)))
        continue;
      found_[folder_of(path)].unknown.push_back(
          {path,
           "it was edited or deleted after the last save, so moves may be missing; read the "
           "plan with care"});
    }
  }

  void report(const std::string& root, MoveSuggestions news) {
    if (news.text().empty()) return;
    MoveSuggestions& all = found_[root];
    news.unknown.insert(news.unknown.end(), all.unknown.begin(), all.unknown.end());
    all = std::move(news);
  }

  void drop_expired(std::vector<RecordedMove>& moves) const {
    const unsigned oldest = options_.moves.drop_before;
    std::erase_if(moves, [&](const RecordedMove& move) { return move.version < oldest; });
  }

  static std::vector<MoveStatement> without(std::vector<MoveStatement> moves,
                                            const std::vector<MoveStatement>& others) {
    const std::set<MoveStatement> known(others.begin(), others.end());
    std::erase_if(moves, [&](const MoveStatement& move) { return known.contains(move); });
    return moves;
  }

  /// Compares a root with its saved version at the path `former`, and updates its `moves`.
  MoveSuggestions update(const std::string& root, const std::string& former,
                         std::vector<RecordedMove>& moves) {
    const std::vector<MoveStatement> known = statements_of(moves);
    drop_expired(moves);
    const RootVersion next = after_.root(root);
    RootVersion last = before_.root(former);
    // The variable files of a renamed root may have been moved to its new folder already.
    if (former != root && has_recorded_blocks(root, former))
      last.borrow_values(*next.directory, /*over_defaults=*/true);
    if (!*next.directory) {
      MoveSuggestions failed{.diagnostics = after_.files().located(errors_of(*next.directory))};
      if (change_.may_change(root))
        failed.unknown.push_back(
            {"the root " + root,
             "it has errors, so this save records no moves; if blocks have moved, restore the "
             "directory, repair the errors and save again, or add moved blocks"});
      for (const MoveWarning& one : failed.unknown)
        losses_[root].push_back({{}, one.reason + first_error(failed.diagnostics)});
      return failed;
    }
    const LoadedDirectory& previous = *last.directory;
    const bool has_earlier = previous && !previous.partial().empty();
    MoveSuggestions news;
    if (has_earlier || !moves.empty() || !missing_.empty() || saved_.has_foreign_files())
      news = compare(root, former, has_earlier ? &last : nullptr, next, known, moves);
    // Before the first save, a hand-written override file has nothing to override.
    if (!previous && !previous.files().empty() && !manifest_.files.empty())
      news.diagnostics = before_.files().located(errors_of(previous));
    // `EditRecorder` compares such a version by its digests, if it has any.
    if (news.diagnostics.has_errors() && !manifest_.history.follows_edits &&
        change_.may_change(root))
      losses_[root].push_back({{},
                               "its earlier version has errors, so it cannot be compared" +
                                   first_error(news.diagnostics)});
    return news;
  }

  static std::string first_error(const Diagnostics& diagnostics) {
    for (const Diagnostic& one : diagnostics)
      if (one.severity == Severity::error)
        return joined({". The first error is in ", one.range.file, ":",
                       std::to_string(one.range.start.line), ": ", one.summary});
    return {};
  }

  /// @param last Null if there is no earlier version that loads.
  /// @param known The recorded moves, with those that have expired.
  MoveSuggestions compare(const std::string& root, const std::string& former,
                          const RootVersion* last, const RootVersion& next,
                          const std::vector<MoveStatement>& known,
                          std::vector<RecordedMove>& moves) {
    const std::vector<MoveStatement> expired = without(known, statements_of(moves));
    const Inventory after(next);
    std::optional<Inventory> old;
    if (last != nullptr) old.emplace(*last);
    const Inventory& before = old ? *old : after;
    // Terraform implies a move only from the latest address, and only if no block names it.
    const MoveFinder finder(before, after,
                            {.implied = MoveGraph::Implied::ignored,
                             .by_likeness = true,
                             .given_up = accepted_.exact_in(root),
                             .may_be_lost = [&](const std::string& address) {
                               return accepted_.covers(root, address);
                             }});
    MoveSuggestions news = old ? finder.suggestions() : MoveSuggestions();
    const Statements past = carry_over(root, known, before, after, finder, moves, news);
    propose(root, finder, news);
    const bool is_merge = saved_.has_foreign_files();
    if (is_merge) link_branches(root, former, expired, before, after, moves, news);
    if (is_merge || past.has_merged) {
      const AddressFates fates(after, all_statements(after, moves));
      std::erase_if(news.lost, [&](const MoveWarning& one) { return fates.is_moved(one.address); });
      std::erase_if(news.refused,
                    [&](const RefusedMove& one) { return is_merge && fates.is_moved(one.from); });
    }
    if (last != nullptr) {
      const auto state = is_merge ? PossibleLosses::State::merged : PossibleLosses::State::single;
      const PossibleLosses losses(*last, next, statements_of(moves), state);
      losses.add_to(news);
      report_skipped_versions(*last, next, before, after, past, deleted_in(root, former), moves,
                              news);
      record_deletions(root, losses, after, news);
      for (const MoveWarning& object :
           at_risk(losses, *last, next, statements_of(moves), state, news))
        losses_[root].push_back({object.address, object.reason});
    }
    add_losses(root, former, AddressFates(after, all_statements(after, moves)),
               RenameAdvice(finder.likely_renames().by_address(), advice_in(root)), news);
    std::set<std::string_view> swapped;
    for (std::size_t i = 0; i < before.items().size(); ++i)
      if (finder.outcome().only_swaps_arguments(i)) swapped.insert(before.items()[i].address);
    std::erase_if(losses_[root], [&](const Loss& loss) { return swapped.contains(loss.address); });
    for (ProjectVersion& side : change_.sides())
      report_side(root, side.root(former), next, moves, news);
    add_advice(proposals_[root], advice_in(root));
    return news;
  }

  /// Notes the new moves that need the user's consent. Those of a merged branch have it already.
  void propose(const std::string& root, const MoveFinder& finder, const MoveSuggestions& news) {
    std::set<std::string_view> starts;
    for (const SuggestedMove& move : news.moves) starts.insert(move.from);
    for (ProposedMove& move : proposals_of(finder))
      if (starts.contains(move.from)) proposals_[root].push_back(std::move(move));
    for (std::string& warning : changed_with_moves(root, finder.outcome()))
      warnings_.push_back(std::move(warning));
  }

  /// Notes the lost objects, with the `Moved` line for each that looks renamed.
  void add_losses(const std::string& root, const std::string& former, const AddressFates& fates,
                  const RenameAdvice& renames, MoveSuggestions& news) {
    std::vector<Loss>& losses = losses_[root];
    for (Loss& object : losses) object = renames.loss_of(object.warning());
    for (MoveWarning& object : news.lost) {
      object = losses.emplace_back(renames.loss_of(object)).warning();
      losses.back().is_certain = true;
    }
    std::erase_if(losses, [&](const Loss& object) { return fates.is_removed(object.address); });
    std::erase_if(missing_, [&](const RecordedMove& move) {
      return move.root == former &&
             (move.version < new_version() || fates.is_kept(move.from) ||
              fates.is_removed(move.from) || accepted_.covers(root, move.from));
    });
    for (RecordedMove& move : missing_) {
      if (move.root != former) continue;
      move.root = root;
      move.to = fates.destination_of(move.to);
      news.lost.push_back(
          {move.from,
           joined({"an earlier save dropped its address", renames.for_move(move.from, move.to),
                   ", and otherwise list it in accepted_losses or raise the version"})});
    }
  }

  /// Keeps the moves that only the files of a merged branch have.
  void link_branches(const std::string& root, const std::string& former,
                     const std::vector<MoveStatement>& expired, const Inventory& before,
                     const Inventory& after, std::vector<RecordedMove>& moves,
                     MoveSuggestions& news) {
    const std::set<MoveStatement> unwanted(expired.begin(), expired.end());
    BranchLinks links(after, accepted_.exact_in(root));
    links.add(before, unwanted);
    for (ProjectVersion& side : change_.sides())
      if (const RootVersion version = side.root(former); *version.directory)
        links.add(Inventory(version), unwanted);
    links.connect(moves, {{}, root, new_version()}, news, proposals_[root]);
  }

  RenameAdvice::MoveAdvice advice_in(const std::string& root) {
    return [this, root](const std::string& from, const std::string& to) {
      return advice_in_project(assembly_, after_.files(), root, from, to);
    };
  }

  /// Reports what a state loses that has one side of a merge.
  void report_side(const std::string& root, const RootVersion& side, const RootVersion& next,
                   const std::vector<RecordedMove>& moves, MoveSuggestions& news) {
    if (!*side.directory) {
      return news.unknown.push_back({"a side of the merge",
                                     "its generated files have errors, so moves may be missing; "
                                     "read the plan of each branch's state"});
    }
    const LostObjects objects(side, next, statements_of(moves), PossibleLosses::State::merged);
    const RenameAdvice renames(objects.renames, advice_in(root));
    std::set<std::string> said;
    for (const auto* list : {&news.lost, &news.unknown})
      for (const MoveWarning& object : *list) said.insert(object.address);
    const Deletions accepted = entry_of(manifest_.history.deleted, root);
    for (MoveWarning object : objects.found.lost) {
      if (accepted.contains(object.address) ||
          accepted.contains(block_address_of(object.address)) || said.contains(object.address))
        continue;
      object.reason = joined({"a merged branch has it, but ", object.reason, accept_again});
      news.lost.push_back(losses_[root].emplace_back(renames.loss_of(object)).warning());
      if (InstanceAddress::parse(object.address)) deleted_[root][object.address] = new_version();
    }
    for (const MoveWarning& object : objects.found.unknown)
      if (!said.contains(object.address)) news.unknown.push_back(object);
  }

  /// The statements of the saved version of a root.
  struct Statements {
    /// Those that were recorded, with those that have expired or come from another branch.
    std::vector<MoveStatement> known{};
    /// The recorded ones that this branch still wants.
    std::vector<MoveStatement> earlier{};
    /// Those that the program wrote itself.
    std::vector<MoveStatement> written{};
    /// Whether any recorded one comes from another branch.
    bool has_merged = false;
  };

  /// Fits the recorded `moves` to the new version, and adds the new ones.
  Statements carry_over(const std::string& root, const std::vector<MoveStatement>& known,
                        const Inventory& before, const Inventory& after, const MoveFinder& finder,
                        std::vector<RecordedMove>& moves, MoveSuggestions& news) const {
    std::vector<RecordedMove> merged = moves;
    std::erase_if(merged, [](const RecordedMove& move) { return !move.is_merged; });
    std::erase_if(moves, [](const RecordedMove& move) { return move.is_merged; });
    Statements past{known, statements_of(moves), without(before.declarations().moves, known),
                    !merged.empty()};
    const auto fit = [&](const EarlierMoves& carried, const std::vector<SuggestedMove>& added) {
      news.refused.insert(news.refused.end(), carried.refused().begin(), carried.refused().end());
      moves = records_of(root, moves, carried, added);
    };
    fit({past.earlier, past.written, before, after, finder}, news.moves);
    if (merged.empty()) return past;
    add_merged(merged, after, moves, news);
    // The other branch did not know this version, so Terraform may reject its moves here.
    fit({statements_of(moves), after.declarations().moves, after, after,
         MoveFinder(after, after, {.by_content = false, .implied = MoveGraph::Implied::ignored})},
        {});
    return past;
  }

  /// Reports what is safe only for a state that has the previous version.
  static void report_skipped_versions(const RootVersion& last, const RootVersion& next,
                                      const Inventory& before, const Inventory& after,
                                      const Statements& past, const Deletions& deleted,
                                      const std::vector<RecordedMove>& moves,
                                      MoveSuggestions& news) {
    const std::vector<MoveStatement>& own = after.declarations().moves;
    std::vector<MoveStatement> added = statements_of(moves);
    std::vector<MoveStatement> dropped = without(past.written, own);
    if (!dropped.empty()) report_removed_moves(before, past.written, after, added, news);
    // Narrower moves cover only the keys that the files give.
    for (const MoveStatement& move : without(past.earlier, added)) dropped.push_back(move);
    if (!dropped.empty()) {
      const Deployment any;
      std::vector<MoveStatement> all = past.written;
      all.insert(all.end(), past.earlier.begin(), past.earlier.end());
      report_removed_moves(Inventory(last, &any), std::move(all), Inventory(next, &any), added,
                           news);
    }
    added.insert(added.end(), own.begin(), own.end());
    added = without(without(std::move(added), past.known), past.written);
    report_removed_forgets(before.declarations(), after.declarations(), added, dropped, news);
    report_reused_addresses(deleted, added, news);
  }

  /// Returns those of the `possible` losses that need an answer. A changed call of a remote module
  /// needs none, even if its outputs decide instances.
  static std::vector<MoveWarning> at_risk(const PossibleLosses& possible, RootVersion last,
                                          RootVersion next, const std::vector<MoveStatement>& moves,
                                          PossibleLosses::State state,
                                          const MoveSuggestions& news) {
    const auto of = [&](const PossibleLosses& losses) {
      std::vector<MoveWarning> out;
      for (const PossibleLosses::Entry* entry : losses.missing_from({.lost = news.lost}))
        if (entry->may_be_lost()) out.push_back({entry->item.address, entry->reason()});
      return out;
    };
    if (of(possible).empty()) return {};
    last.ignores_remote_inputs = next.ignores_remote_inputs = true;
    return of(PossibleLosses(last, next, moves, state));
  }

  Deletions& deleted_in(const std::string& root, const std::string& former) {
    Deletions& deleted = deleted_[root];
    if (former != root) deleted = entry_of(manifest_.history.deleted, former);
    if (!after_.roots().contains(former)) deleted_.erase(former);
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
    Deletions& deleted = deleted_[root];
    const Deletions earlier = deleted;
    for (const MoveWarning& object : news.lost)
      if (InstanceAddress::parse(object.address)) deleted[object.address] = new_version();
    for (const auto& [address, entry] : losses.entries()) {
      if (entry.risk == PossibleLosses::Risk::gone || entry.risk == PossibleLosses::Risk::forgotten)
        deleted[entry.item.place.without_keys().text()] = new_version();
    }
    for (const std::string& call : calls)
      if (!earlier.contains(call)) deleted.erase(call);
    std::erase_if(deleted_, [](const auto& entry) { return entry.second.empty(); });
  }

  [[nodiscard]] unsigned new_version() const { return version_of_new_moves(options_); }

  [[nodiscard]] std::vector<RecordedMove> records_of(const std::string& root,
                                                     const std::vector<RecordedMove>& earlier,
                                                     const EarlierMoves& carried,
                                                     const std::vector<SuggestedMove>& news) const {
    const unsigned version = new_version();
    std::vector<RecordedMove> records;
    records.reserve(carried.moves().size() + news.size());
    for (const auto& [statement, origin] : carried.moves()) {
      RecordedMove& record = records.emplace_back(
          origin < earlier.size() ? earlier[origin]
                                  : RecordedMove{{{}, {}, "an earlier address"}, root, version});
      record.from = MoveStatement::text_of_end(statement.from);
      record.to = MoveStatement::text_of_end(statement.to);
    }
    for (const SuggestedMove& move : news) records.push_back({move, root, version});
    return records;
  }

  const Assembly& assembly_;
  const SavedFolder& saved_;
  const Manifest& manifest_;
  const ProjectOptions& options_;
  ByRoot<Deletions> deleted_ = manifest_.history.deleted;
  std::vector<RecordedMove> missing_ = manifest_.history.missing_moves;
  AcceptedList accepted_{options_.accepted_losses};
  ByRoot<std::vector<Loss>> losses_{};
  ByRoot<std::vector<ProposedMove>> proposals_{};
  std::vector<std::string> warnings_{};
  ProjectChange& change_;
  ProjectVersion& before_;
  ProjectVersion& after_;
  const StateSuccession& states_;
  std::map<std::string, MoveSuggestions> found_{};
};

}  // namespace tfpp::detail
