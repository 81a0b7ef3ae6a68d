// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/earlier_moves.hpp>
#include <tfpp/impl/tools/projects/save/merged_moves.hpp>

#include <utility>
#include <vector>

/// Fits the recorded moves of a root or a module to its new version.
namespace tfpp::detail {

/// The statements of a saved version.
struct PastMoves {
  /// Those that were recorded, with those that have expired or come from another branch.
  std::vector<MoveStatement> known{};
  /// The recorded ones that this branch still wants.
  std::vector<MoveStatement> earlier{};
  /// Those that the program wrote itself, and those of the modules that it calls.
  std::vector<MoveStatement> written{};
  /// The earlier addresses that can no longer be moved.
  std::vector<RefusedMove> refused{};
};

/// Updates the recorded `moves`, and adds the new ones of `news`.
/// @param blank Has the folder and the version for a new move.
/// @param known See `PastMoves`.
inline PastMoves carry_over(const RecordedMove& blank, const std::vector<MoveStatement>& known,
                            const Inventory& before, const Inventory& after,
                            const MoveFinder& finder, std::vector<RecordedMove>& moves,
                            MoveSuggestions& news) {
  std::vector<RecordedMove> merged = moves;
  std::erase_if(merged, [](const RecordedMove& move) { return !move.is_merged; });
  std::erase_if(moves, [](const RecordedMove& move) { return move.is_merged; });
  PastMoves past{known, statements_of(moves), without(before.declarations().moves, known)};
  const auto fit = [&](const EarlierMoves& carried) {
    past.refused.insert(past.refused.end(), carried.refused().begin(), carried.refused().end());
    const std::vector<RecordedMove> earlier = std::exchange(moves, {});
    for (const auto& [statement, origin] : carried.moves()) {
      RecordedMove& record = moves.emplace_back(origin < earlier.size() ? earlier[origin] : blank);
      if (origin >= earlier.size()) record.reason = "an earlier address";
      record.from = MoveStatement::text_of_end(statement.from);
      record.to = MoveStatement::text_of_end(statement.to);
    }
  };
  fit({past.earlier, past.written, before, after, finder});
  for (const SuggestedMove& move : news.moves) moves.push_back({move, blank.root, blank.version});
  if (merged.empty()) return past;
  add_merged(merged, after, moves, news);
  // The other branch did not know this version, so Terraform may reject its moves here.
  fit({statements_of(moves), after.declarations().moves, after, after,
       MoveFinder(after, after, {.by_content = false, .implied = MoveGraph::Implied::ignored})});
  break_cycles(after, moves, past.refused);
  return past;
}

}  // namespace tfpp::detail
