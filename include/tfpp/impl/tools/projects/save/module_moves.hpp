// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/carried_moves.hpp>
#include <tfpp/impl/tools/projects/save/module_callers.hpp>
#include <tfpp/impl/tools/projects/save/skipped_versions.hpp>
#include <tfpp/impl/tools/projects/save/state_succession.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Records the renames inside generated modules in those modules, where they also serve the callers
/// that another branch or a variable file adds.
///
/// A move is recorded there if all callers would make it. The user still accepts it for each root:
///
///     proposed    prod:module.db.terraform_data.a -> module.db.terraform_data.b
///     recorded    terraform_data.a -> terraform_data.b        in modules/db/moved.tf.json
///
/// The roots are compared afterwards, and treat these moves like any that a module declares.
class ModuleMoves {
 public:
  /// The arguments must outlive this object.
  ModuleMoves(const Assembly& assembly, const SavedFolder& saved, ProjectChange& change,
              const StateSuccession& states, const ProjectOptions& options, SaveFindings& findings)
      : assembly_(assembly),
        saved_(saved),
        change_(change),
        states_(states),
        options_(options),
        findings_(findings) {}

  /// Updates the recorded moves of the modules, and adds them to the later version of the change.
  void run(std::vector<RecordedMove>& all) && {
    // A module that calls others must see their new moves, so it comes after them.
    std::set<std::pair<std::size_t, std::string>> modules;
    for (const std::string& path : assembly_.folders_for_moves())
      if (assembly_.has_module(path)) modules.emplace(assembly_.with_called({path}).size(), path);
    FileContents pending;
    for (const auto& [size, module] : modules) {
      const std::string former = former_path_of(module);
      const auto own = std::ranges::stable_partition(
          all, [&](const RecordedMove& move) { return move.root != former; });
      std::vector<RecordedMove> moves(own.begin(), own.end());
      all.erase(own.begin(), own.end());
      for (RecordedMove& move : moves) move.root = module;
      const std::vector<MoveStatement> known = statements_of(moves);
      drop_expired(moves, options_);
      if (moves.size() != known.size()) forget(former, without(known, statements_of(moves)));
      if (saved_.is_merged_or_edited() || std::ranges::any_of(moves, &RecordedMove::is_merged) ||
          change_.changes_any(assembly_.with_called({module}))) {
        change_.after().amend(std::exchange(pending, {}));
        update(module, former, known, moves);
      }
      Document blocks;
      for (const RecordedMove& move : moves) blocks.add(block_of(all.emplace_back(move)));
      // The program may have a `moved.tf.json` of its own.
      if (!moves.empty())
        pending[path_in(module, "tfpp-recorded.tf.json")].text = FileText(to_json(blocks));
    }
    change_.after().amend(pending);
  }

 private:
  /// Returns the folder that the calls of a new module named before, if that has left the project.
  std::string former_path_of(const std::string& module) {
    if (saved_.has_generated_in(module)) return module;
    std::set<std::string> formers;
    for (const std::string& caller : change_.before().files().folders()) {
      for (const BlockView& call : change_.before().files().load(caller).partial().modules()) {
        const InstanceAddress inside{{{call.address()}, {}}};
        const std::string former = change_.before().folders_along(caller, inside).back();
        if (former != caller && !assembly_.has_module(former) && saved_.has_generated_in(former) &&
            change_.after().folders_along(caller, inside).back() == module)
          formers.insert(former);
      }
    }
    return formers.size() == 1 ? *formers.begin() : module;
  }

  /// Takes the moves below `drop_before` out of the earlier version, so that no root misses them.
  void forget(const std::string& module, const std::vector<MoveStatement>& expired) {
    const std::string path = path_in(module, moved_file);
    const auto file = change_.earlier_files().find(path);
    if (file == change_.earlier_files().end()) return;
    Document blocks = load(file->second.text.str()).partial();
    erase_where(blocks, [&](const BlockView& block) {
      return std::ranges::any_of(expired, [&](const MoveStatement& move) {
        return text_in(block.argument("from")) == MoveStatement::text_of_end(move.from);
      });
    });
    change_.before().amend({{path, {FileText(to_json(blocks))}}});
  }

  void update(const std::string& module, const std::string& former,
              const std::vector<MoveStatement>& known, std::vector<RecordedMove>& moves) {
    RootVersion last = change_.before().root(former);
    RootVersion next = change_.after().root(module);
    if (!*next.directory) return;
    if (!*last.directory) last = next;
    last.is_called = next.is_called = true;
    const RootComparison alone(last, next, module, answers_);
    ModuleCallers callers(change_, module, former);
    const auto stays = [&](const InventoryItem& item) {
      return !item.has_state || alone.after.declarations().instances.has_within(item.place);
    };
    if (!std::ranges::all_of(alone.before.items(), stays)) {
      for (const auto& [root, state] : change_.after().roots()) {
        if (!assembly_.with_called({root}).contains(module)) continue;
        const std::string& earlier = states_.former_path_of(root);
        callers.add_root(root, earlier, answers_);
        if (!saved_.is_merged_or_edited()) continue;
        if (const SharedDigests blocks = entry_of(saved_.history().blocks.all(), earlier))
          callers.add_recorded(root, earlier, *blocks, answers_);
      }
      for (const std::string& root : change_.after().hand_written())
        callers.add_root(root, root, answers_);
    }
    MoveFinder::Options options{.by_content = false, .implied = MoveGraph::Implied::ignored};
    for (std::size_t i = 0; i < alone.before.items().size(); ++i)
      options.decided.push_back(
          agreed(alone.before.items()[i].place, alone.finder().destination_of(i), callers));
    const MoveFinder finder(alone.before, alone.after, std::move(options));
    MoveSuggestions news{.moves = finder.moves()};
    const PastMoves past = carry_over({{}, module, version_of_new_moves(options_)}, known,
                                      alone.before, alone.after, finder, moves, news);
    for (const ProposedMove& move : proposals_of(finder))
      if (std::ranges::contains(news.moves, move.from, &SuggestedMove::from))
        propose(module, move, callers);
    // The roots notice a move that is gone, but not a new one that an older state blocks.
    for (const RefusedMove& move : past.refused) {
      const std::optional<InstanceAddress> from = InstanceAddress::parse(move.from);
      if (!from || !SkippedVersions::is_current(move, alone.before)) continue;
      std::set<std::pair<std::string, std::string>> calls;
      for (const ModuleCallers::Object* object : callers.objects_within(*from))
        calls.emplace(object->root, object->call());
      for (const auto& [root, call] : calls)
        findings_.losses[root].push_back(SkippedVersions::loss_of(move, /*is_current=*/true, call));
    }
    findings_.moves[module].moves = std::move(news.moves);
  }

  /// Returns where all callers take the objects at `place`, or `place` if they disagree.
  /// @param own What the module alone suggests. It counts if no caller knows better.
  static MoveFinder::Destination agreed(const InstanceAddress& place, MoveFinder::Destination own,
                                        const ModuleCallers& callers) {
    InstanceAddress pattern = place;
    for (InstanceAddress::Step& step : pattern.steps)
      if (step.key == unknown_key) step.key = any_key;
    std::set<InstanceAddress> targets;
    for (const ModuleCallers::Object* object : callers.objects_within(pattern)) {
      if (!object->to.address) continue;
      // A key that the callers decide must stay as it is.
      InstanceAddress to = *object->to.address;
      for (std::size_t i = 0; i < place.steps.size(); ++i) {
        const std::size_t at = i + 1 == place.steps.size() ? to.steps.size() - 1 : i;
        if (place.steps[i].key != unknown_key) continue;
        if (at >= to.steps.size() || to.steps[at].key != object->place.steps[i].key) {
          to = place;
          break;
        }
        to.steps[at].key = unknown_key;
      }
      targets.insert(to);
      if (!object->to.reason.empty()) own.reason = object->to.reason;
    }
    if (!targets.empty()) own.address = targets.size() == 1 ? *targets.begin() : place;
    if (own.address && !own.reason.empty() && callers.conflicts(place, *own.address))
      return {place};
    return own;
  }

  /// Proposes a move once for each call of the module, or else for the module itself.
  void propose(const std::string& module, ProposedMove move, const ModuleCallers& callers) {
    move.advice = joined({advice_to_move(move.from, move.to), " to ", module});
    std::map<std::pair<std::string, std::string>, ProposedMove> by_call;
    for (const ModuleCallers::Object* object : callers.objects_within(statement_of(move).from)) {
      const std::string call = object->call();
      const ProposedMove fresh{{call + move.from, call + move.to, move.reason},
                               {},
                               {},
                               move.advice,
                               move.only_follows_count};
      ProposedMove& own = by_call.try_emplace({object->root, call}, fresh).first->second;
      own.objects.push_back(object->address);
      own.changes.insert(object->changes.begin(), object->changes.end());
    }
    if (by_call.empty()) findings_.proposals[module].push_back(std::move(move));
    for (auto& [call, own] : by_call) findings_.proposals[call.first].push_back(std::move(own));
  }

  const Assembly& assembly_;
  const SavedFolder& saved_;
  ProjectChange& change_;
  const StateSuccession& states_;
  const ProjectOptions& options_;
  SaveFindings& findings_;
  Answers answers_{options_};
};

}  // namespace tfpp::detail
