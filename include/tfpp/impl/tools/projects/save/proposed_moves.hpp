// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/tools/moves/move_finder.hpp>
#include <tfpp/impl/tools/projects/save/answers.hpp>
#include <tfpp/impl/tools/projects/save/findings.hpp>
#include <tfpp/impl/tools/projects/save/rename_advice.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Prepares the moves of a save for the user's decision.
namespace tfpp::detail {

/// Says that some arguments of a moved object change, or returns nothing.
inline std::string changes_text(const std::set<std::string>& names) {
  if (names.empty()) return {};
  return joined({listed(names), names.size() == 1 ? " also changes" : " also change",
                 ", which may replace it"});
}

/// Returns the arguments that change in an old item, if it is kept at another address.
inline std::set<std::string> changes_with_move(const MoveOutcome& outcome, std::size_t item) {
  const InventoryItem& own = outcome.matching().before().items[item];
  if (!own.is_object() || outcome.destinations()[item] == own.place ||
      outcome.matching().before().partners[item] == ObjectMatching::none ||
      outcome.needs_move(item))
    return {};
  return LikelyRenames::changed_arguments(outcome.matching(), item);
}

/// Returns the moves of `finder` that Terraform does not make by itself.
inline std::vector<ProposedMove> proposals_of(const MoveFinder& finder) {
  const std::vector<std::vector<std::size_t>> items = finder.moved_items();
  std::vector<SuggestedMove> moves = finder.moves();
  std::vector<ProposedMove> out;
  for (std::size_t i = 0; i < moves.size(); ++i) {
    if (items[i].empty()) continue;
    ProposedMove& move = out.emplace_back(ProposedMove{std::move(moves[i])});
    move.only_follows_count = true;
    for (const std::size_t item : items[i]) {
      const InventoryItem& own = finder.outcome().matching().before().items[item];
      move.objects.push_back(movable_address(own));
      move.only_follows_count &= std::ranges::equal(
          own.place.steps, finder.outcome().destinations()[item].steps,
          [](const auto& a, const auto& b) {
            return a == b || (a.name == b.name && is_first_key(a.key) && is_first_key(b.key));
          });
      move.changes.merge(changes_with_move(finder.outcome(), item));
    }
  }
  return out;
}

/// Tells each proposal how to write it in the program. One of a module has its advice already.
inline void add_advice(std::vector<ProposedMove>& moves) {
  std::map<std::string, LikelyRename> renames;
  for (const ProposedMove& move : moves) renames[move.from] = {move.from, move.to};
  const RenameAdvice all(std::move(renames));
  for (ProposedMove& move : moves) {
    const Loss own = all.advised({move.from});
    if (move.advice.empty() || !own.scope_advice.empty()) move.advice = own.warning().reason;
  }
}

/// Returns the starts of the moves that take the object at an address, the narrowest last. A move
/// in a module names no instance of that module.
inline std::vector<std::string> starts_for(const std::optional<InstanceAddress>& address) {
  if (!address) return {};
  const std::string block = address->without_keys().text();
  return {block, block + address->steps.back().key, address->text()};
}

/// The address of an object among the accepted losses cancels its move. So a possible loss at the
/// start of a new move gets an entry with both ends, which leaves the move alone.
inline void spare_new_moves(const std::string& root, SaveFindings& findings, Answers& answers) {
  std::map<std::string, std::string> targets;
  std::set<std::string> objects;
  for (const SuggestedMove& move : entry_of(findings.moves, root).moves)
    targets.emplace(move.from, move.to);
  for (const ProposedMove& move : entry_of(findings.proposals, root)) {
    targets.emplace(move.from, move.to);
    objects.insert_range(move.objects);
  }
  for (Loss& loss : findings.losses[root]) {
    // The answer to a proposal also stands for a doubt about one of its objects.
    if (targets.empty() || loss.is_certain || answers.accepts(root, loss) ||
        (!loss.is_in_older_state && objects.contains(loss.address)))
      continue;
    const std::string entry = loss.exact_address.empty() ? loss.address : loss.exact_address;
    for (const std::string& start : starts_for(InstanceAddress::parse(entry))) {
      if (!targets.contains(start)) continue;
      loss.is_covered_by_star = loss.is_covered_by_star || loss.exact_address.empty();
      loss.exact_address = joined({entry, "->", targets.at(start)});
    }
  }
}

/// Returns a warning for each set of arguments that change in objects which move, whoever wrote the
/// move.
inline std::vector<std::string> changed_with_moves(const std::string& root,
                                                   const MoveOutcome& outcome) {
  const std::vector<InventoryItem>& items = outcome.matching().before().items;
  std::map<std::set<std::string>, std::vector<std::size_t>> by_changes;
  for (std::size_t i = 0; i < items.size(); ++i)
    if (std::set<std::string> changes = changes_with_move(outcome, i); !changes.empty())
      by_changes[std::move(changes)].push_back(i);
  std::vector<std::string> out;
  out.reserve(by_changes.size());
  for (const auto& [changes, all] : by_changes) {
    out.push_back(without_passwords(joined(
        {root, ":", items[all.front()].address, " moves to ",
         outcome.destinations()[all.front()].text(), ", but ", changes_text(changes),
         all.size() == 1 ? ""
                         : joined({" (and ", std::to_string(all.size() - 1), " more objects)"})})));
  }
  return out;
}

}  // namespace tfpp::detail
