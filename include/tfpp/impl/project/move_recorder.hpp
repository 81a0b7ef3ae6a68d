// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/other_edits.hpp>
#include <tfpp/impl/project/refactor/earlier_moves.hpp>
#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/impl/project/refactor/skipped_versions.hpp>
#include <tfpp/impl/project/state_succession.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Keeps the `moved` blocks that saving adds to the roots of a project.
class MoveRecorder {
 public:
  /// @param files What the assembly renders, without moves.
  MoveRecorder(Assembly& assembly, const FileContents& files, SavedFolder& saved,
               ProjectChange& change, const ProjectOptions& options)
      : assembly_(assembly),
        saved_(saved),
        manifest_(saved.manifest()),
        options_(options),
        change_(change),
        before_(change.before()),
        after_(change.after()),
        states_(before_, after_, manifest_) {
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

  /// Updates the moves in the manifest and adds their files to the assembly. Returns what is new.
  std::map<std::string, MoveSuggestions> run() {
    std::map<std::string, std::vector<RecordedMove>> recorded;
    for (const RecordedMove& move : manifest_.moves) recorded[move.root].push_back(move);
    std::map<std::string, std::vector<RecordedMove>> unused = recorded;
    std::vector<RecordedMove> all;
    for (const std::string& root : assembly_.order()) {
      const std::string& former = states_.former_path_of(root);
      std::vector<RecordedMove> moves = recorded[former];
      for (RecordedMove& move : moves) move.root = root;
      unused.erase(root);
      unused.erase(former);
      if (options_.moves || !moves.empty()) report(root, update(root, former, moves));
      report_unrecorded(root, recorded[former], moves);
      add_file(root, moves);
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
    if (options_.moves) {
      states_.report(found_);
      record_states();
      report_other_edits();
    } else {
      report_discarded(all);
      if (!manifest_.addresses.empty()) record_passage();
    }
    manifest_.moves = std::move(all);
    return std::move(found_);
  }

  /// Returns whether `run` has needed a file that no save writes.
  [[nodiscard]] bool has_own_files() noexcept { return after_.files().has_own_files(); }

  /// Returns what `run` has to say besides the moves.
  [[nodiscard]] const std::vector<std::string>& warnings() const noexcept { return warnings_; }

  /// Returns the changes that `run` has found, and that only recording them settles.
  [[nodiscard]] const std::set<std::string>& unrecorded() const noexcept { return unrecorded_; }

 private:
  /// Returns the diagnostics of a root, without the excerpts that schemas call sensitive.
  [[nodiscard]] Diagnostics errors_of(const LoadedDirectory& root) const {
    const Schemas* const schemas = assembly_.schemas_for(options_.write.schemas.get());
    if (schemas == nullptr) return root.diagnostics();
    return with_schemas(root, {.target = options_.write.target, .schemas = schemas}).diagnostics();
  }
  using Deletions = std::map<std::string, unsigned>;

  /// A state may keep the version of a save without moves, even if a later save undoes it.
  void record_passage() {
    for (const auto& [root, state] : after_.roots()) {
      auto& addresses = manifest_.addresses[root];
      const AddressRecord earlier(addresses);
      const AddressRecord now(after_.root(root));
      addresses = earlier.passed_through(now);
      now.warn_of_doubts(earlier, root, warnings_);
      if (manifest_.states.empty() || !after_.files().load(root)) continue;
      for (const auto& [file, digest] : state.digests)
        StateSuccession::add_digest(manifest_.states[root][file], digest);
    }
  }

  void record_states() {
    auto saved = std::exchange(manifest_.states, {});
    const bool has_record = !saved.empty();
    for (const std::string& root : states_.taken_over()) manifest_.hand_written.erase(root);
    for (const auto& [root, state] : after_.roots()) {
      std::map<std::string, std::string>& recorded = saved[states_.former_path_of(root)];
      const auto& now = manifest_.states[root] =
          after_.files().load(root) || recorded.empty() ? state.digests : recorded;
      // A checkout without someone's own file is still current.
      const bool lacks_file =
          std::ranges::any_of(recorded, [&files = state.files](const auto& entry) {
            return !entry.first.empty() && !files.contains(entry.first);
          });
      const bool has_news = std::ranges::any_of(now, [&](const auto& entry) {
        const auto earlier = recorded.find(entry.first);
        return earlier != recorded.end() ? earlier->second != entry.second : !entry.first.empty();
      });
      if (has_record && (lacks_file ? has_news : now != recorded))
        unrecorded_.insert("the states of " + root);
    }
  }

  void report_other_edits() {
    auto saved = std::exchange(manifest_.addresses, {});
    const bool has_record = !saved.empty();
    if (!has_record) report_edited_files();
    // A project without roots needs a sign that it has been saved with moves.
    if (assembly_.order().empty()) manifest_.addresses.try_emplace(".");
    std::set<std::string> inherited;
    for (const std::string& root : assembly_.order()) {
      const std::string& former = states_.former_path_of(root);
      inherited.insert(former);
      const OtherEdits edits(change_, former, root, AddressRecord(saved[former]), warnings_);
      manifest_.addresses[root] = edits.digests();
      for (const auto& [block, text] : edits.additions())
        if (has_record) unrecorded_.insert(text);
      for (const OtherEdits::Edit& edit : edits.all()) {
        if (!edit.lacks_file) unrecorded_.insert(joined({edit.warning.address, " in ", root}));
        found_[root].unknown.push_back(edit.warning);
      }
    }
    for (const auto& [root, digests] : saved) {
      if (digests.empty() || inherited.contains(root) || before_.roots().contains(root)) continue;
      unrecorded_.insert("the end of the root " + root);
      found_[root].unknown.push_back(
          {"the root " + root,
           "it was renamed or removed outside a save with moves; read the plan of its state"});
    }
  }

  /// A merge or a lost manifest can leave moves in the file that the next save would drop.
  void report_unrecorded(const std::string& root, const std::vector<RecordedMove>& earlier,
                         const std::vector<RecordedMove>& moves) {
    const std::string path = path_in(root, moved_file);
    if (manifest_.is_pending || (moves.empty() && !manifest_.files.contains(path))) return;
    std::set<std::pair<std::string, std::string>> known;
    for (const std::vector<RecordedMove>* all : {&earlier, &moves})
      for (const RecordedMove& move : *all) known.emplace(move.from, move.to);
    std::optional<std::string> text = read_existing(saved_.path_of(path));
    if (!text || manifest_.restore_generated(path, *text)) return;
    const Loaded file = load(*std::move(text), {.name = path});
    if (!file)
      found_[root].unknown.push_back(
          {path, "it has errors, so saving drops any move that only it has; read the plan"});
    for (const BlockView& block : file->blocks(grammar::moved_block.name)) {
      const std::string from(text_in(block.get("from")));
      const std::string to(text_in(block.get("to")));
      if (from.empty() || to.empty() || known.contains({from, to})) continue;
      found_[root].unknown.push_back(
          {from, joined({"its move to ", to, " is in ", path,
                         " but not in the manifest, so saving drops it; add it to the program"})});
    }
  }

  void report_discarded(const std::vector<RecordedMove>& kept) {
    std::set<std::string> lost = saved_.draft_moves();
    for (const RecordedMove& move : kept) lost.erase(move.key());
    if (lost.empty()) return;
    found_["."].unknown.push_back({"an interrupted save",
                                   "its new moves were discarded, and a save without moves finds "
                                   "none; add moved blocks, and read the plan"});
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
    const unsigned oldest = options_.moves.value_or(MoveHistory()).drop_before;
    std::erase_if(moves, [&](const RecordedMove& move) { return move.version < oldest; });
  }

  static std::vector<MoveStatement> statements_of(const std::vector<RecordedMove>& moves) {
    std::vector<MoveStatement> statements;
    statements.reserve(moves.size());
    for (const RecordedMove& move : moves) {
      const auto from = InstanceAddress::parse(move.from);
      const auto to = InstanceAddress::parse(move.to);
      if (!from || !to || from->is_module() != to->is_module()) {
        fail({"cannot read the manifest ", manifest_file, ": the move from \"",
              text::printable(move.from), "\" to \"", text::printable(move.to),
              "\" is not valid. Restore the file, or delete this entry."});
      }
      statements.push_back(MoveStatement::written(*from, *to));
    }
    return statements;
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
    if (const auto recorded = manifest_.addresses.find(former);
        former != root && recorded != manifest_.addresses.end() &&
        AddressRecord(recorded->second).changed_in(AddressRecord(next)).empty())
      last.borrow_values(*next.directory, /*over_defaults=*/true);
    if (!*next.directory) {
      MoveSuggestions failed{.diagnostics = after_.files().located(errors_of(*next.directory))};
      if (options_.moves && change_.rewrites_configuration())
        failed.unknown.push_back(
            {"the root " + root,
             "it has errors, so this save records no moves; if blocks have moved, restore the "
             "folder, repair the errors and save again, or add moved blocks"});
      return failed;
    }
    const LoadedDirectory& previous = *last.directory;
    const Inventory after(next);
    std::optional<Inventory> old;
    if (previous && !previous->empty()) old.emplace(last);
    const Inventory& before = old ? *old : after;
    // Terraform implies a move only from the latest address, and only if no block names it.
    const MoveFinder finder(before, after,
                            {options_.moves.has_value(), MoveGraph::Implied::ignored});
    MoveSuggestions news =
        options_.moves && old ? finder.suggestions() : MoveSuggestions{.moves = finder.moves()};
    // Before the first save, a hand-written override file has nothing to override.
    if (options_.moves && !previous && !previous.files().empty() && !manifest_.files.empty())
      news.diagnostics = before_.files().located(errors_of(previous));

    const std::vector<MoveStatement> written = without(before.declarations().moves, known);
    const std::vector<MoveStatement> earlier = statements_of(moves);
    const EarlierMoves carried(earlier, written, before, after, finder);
    news.refused.insert(news.refused.end(), carried.refused().begin(), carried.refused().end());
    moves = records_of(root, moves, carried, news.moves);
    if (!options_.moves || !old) return news;
    const PossibleLosses losses(last, next, statements_of(moves));
    losses.add_to(news);

    const std::vector<MoveStatement>& own = after.declarations().moves;
    std::vector<MoveStatement> added = statements_of(moves);
    std::vector<MoveStatement> dropped = without(written, own);
    if (!dropped.empty()) report_removed_moves(before, written, after, added, news);
    // Narrower moves cover only the keys that the files give.
    for (const MoveStatement& move : without(earlier, added)) dropped.push_back(move);
    if (!dropped.empty()) {
      const Deployment any;
      std::vector<MoveStatement> all = written;
      all.insert(all.end(), earlier.begin(), earlier.end());
      report_removed_moves(Inventory(last, &any), std::move(all), Inventory(next, &any), added,
                           news);
    }
    added.insert(added.end(), own.begin(), own.end());
    added = without(without(std::move(added), known), written);
    report_removed_forgets(before.declarations(), after.declarations(), added, dropped, news);
    report_reused_addresses(deleted_in(root, former), added, news);
    record_deletions(root, losses, after, news);
    return news;
  }

  Deletions& deleted_in(const std::string& root, const std::string& former) {
    Deletions& deleted = manifest_.deleted[root];
    if (const auto earlier = deleted_before_.find(former); former != root)
      deleted = earlier == deleted_before_.end() ? Deletions() : earlier->second;
    if (!after_.roots().contains(former)) manifest_.deleted.erase(former);
    std::erase_if(deleted,
                  [&](const auto& entry) { return entry.second < options_.moves->drop_before; });
    return deleted;
  }

  void record_deletions(const std::string& root, const PossibleLosses& losses,
                        const Inventory& after, const MoveSuggestions& news) {
    // A module that could not be read looks like one object, which is gone once it can.
    std::set<std::string> calls;
    for (const InventoryItem& item : after.items())
      for (std::size_t size = 1; size < item.place.steps.size(); ++size)
        calls.insert(prefix_of(item.place, size).without_keys().text());
    Deletions& deleted = manifest_.deleted[root];
    const Deletions earlier = deleted;
    for (const MoveWarning& object : news.lost)
      if (InstanceAddress::parse(object.address)) deleted[object.address] = new_version();
    for (const auto& [address, entry] : losses.entries()) {
      if (entry.risk == PossibleLosses::Risk::gone || entry.risk == PossibleLosses::Risk::forgotten)
        deleted[entry.item.place.without_keys().text()] = new_version();
    }
    for (const std::string& call : calls)
      if (!earlier.contains(call)) deleted.erase(call);
    std::erase_if(manifest_.deleted, [](const auto& entry) { return entry.second.empty(); });
  }

  /// The next save would drop an older one before any state has had it.
  [[nodiscard]] unsigned new_version() const {
    return (std::max)(options_.moves->version, options_.moves->drop_before);
  }

  [[nodiscard]] std::vector<RecordedMove> records_of(const std::string& root,
                                                     const std::vector<RecordedMove>& earlier,
                                                     const EarlierMoves& carried,
                                                     const std::vector<SuggestedMove>& news) const {
    unsigned version = 1;
    for (const RecordedMove& move : earlier) version = (std::max)(version, move.version);
    if (options_.moves) version = new_version();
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

  void add_file(const std::string& root, const std::vector<RecordedMove>& moves) {
    Document document;
    for (const RecordedMove& move : moves) {
      document.add(
          Moved(move.from, move.to, no_location)
              .comment(joined({"Version ", std::to_string(move.version), ": ", move.reason, "."})));
    }
    if (!moves.empty()) assembly_.add_document(path_in(root, moved_file), std::move(document));
  }

  Assembly& assembly_;
  const SavedFolder& saved_;
  Manifest& manifest_;
  const ProjectOptions& options_;
  /// Several roots may inherit from one.
  const std::map<std::string, Deletions> deleted_before_ = manifest_.deleted;
  ProjectChange& change_;
  ProjectVersion& before_;
  ProjectVersion& after_;
  StateSuccession states_;
  std::map<std::string, MoveSuggestions> found_{};
  std::set<std::string> unrecorded_{};
  std::vector<std::string> warnings_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
