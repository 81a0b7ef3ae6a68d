// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/address_fates.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Joins the moves that a merge, a rebase or a cherry-pick has brought with those of this branch.
namespace tfpp::detail {

/// Two branches may have given one object different names, and a state may have either. This leads
/// from the name that was dropped to the one that was chosen.
inline void chain_rivals(const Inventory& after, std::vector<RecordedMove>& moves) {
  std::map<std::string, std::size_t> by_start;
  std::vector<std::pair<std::size_t, std::size_t>> rivals;
  // A whole block and its only instance are written alike, but their moves are no rivals.
  std::map<InstanceAddress, std::size_t> by_source;
  for (const MoveStatement& move : statements_of(moves)) {
    const std::size_t i = by_source.size() + rivals.size();
    by_start.emplace(moves[i].from, i);
    if (const auto [first, is_new] = by_source.emplace(move.from, i); !is_new)
      rivals.emplace_back(first->second, i);
  }
  const auto chain_from = [&](std::size_t first) {
    std::vector<std::size_t> chain{first};
    while (by_start.contains(moves[chain.back()].to) && chain.size() <= moves.size())
      chain.push_back(by_start.at(moves[chain.back()].to));
    return chain;
  };
  const auto arrives = [&](const std::vector<std::size_t>& chain) {
    return after.declarations().may_declare(statement_of(moves[chain.back()]).to);
  };
  std::set<std::string> later;
  for (const auto& [ours, theirs] : rivals) {
    std::vector<std::size_t> chosen = chain_from(ours);
    std::vector<std::size_t> dropped = chain_from(theirs);
    if (arrives(chosen) == arrives(dropped)) continue;
    if (arrives(dropped)) chosen.swap(dropped);
    moves[chosen.front()].from = moves[dropped.back()].to;
    for (const std::size_t i : chosen) later.insert(moves[i].key());
  }
  // Recorded moves are in the order in which they apply.
  std::ranges::stable_sort(moves, [&](const RecordedMove& a, const RecordedMove& b) {
    return !later.contains(a.key()) && later.contains(b.key());
  });
}

/// The moves of two branches may form a cycle, which Terraform rejects. Drops the latest of them.
inline void break_cycles(const Inventory& after, std::vector<RecordedMove>& moves,
                         std::vector<RefusedMove>& refused) {
  const std::size_t first = after.declarations().moves.size();
  std::optional<MoveGraph> graph;
  for (std::size_t i = moves.size(); i-- != 0;) {
    if (!graph) graph.emplace(after.declarations(), all_statements(after, moves));
    if (!graph->is_in_cycle(first + i)) continue;
    refused.push_back({moves[i].from, {moves[i].to}, "it forms a cycle with those of a merge"});
    moves.erase(moves.begin() + static_cast<std::ptrdiff_t>(i));
    graph.reset();
  }
}

/// Adds the moves of another branch to `moves`, which ends with this save's `news`. The folder may
/// still have the files of our branch, so the comparison may have seen the same renames again.
inline void add_merged(const std::vector<RecordedMove>& merged, const Inventory& after,
                       std::vector<RecordedMove>& moves, MoveSuggestions& news) {
  const AddressFates theirs(after, all_statements(after, merged));
  const auto is_repeated = [&](const SuggestedMove& move) {
    return theirs.destination_of(move.from) == move.to;
  };
  const auto first_new = static_cast<std::ptrdiff_t>(moves.size() - news.moves.size());
  moves.erase(std::remove_if(moves.begin() + first_new, moves.end(), is_repeated), moves.end());
  std::erase_if(news.moves, is_repeated);
  moves.insert(moves.begin() + first_new, merged.begin(), merged.end());
  chain_rivals(after, moves);
}

}  // namespace tfpp::detail
