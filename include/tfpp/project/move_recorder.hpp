// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/project/staging.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/refactor/inventory.hpp>

#include <algorithm>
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
  MoveRecorder(Assembly& assembly, Manifest& manifest, const ProjectOptions& options)
      : assembly_(assembly), manifest_(manifest), options_(options) {}

  /// Updates the moves in the manifest and adds their files to the assembly. Returns what is new.
  std::map<std::string, MoveSuggestions> run(const std::string& folder) {
    std::map<std::string, MoveSuggestions> found;
    if (!options_.moves && manifest_.moves.empty()) return found;
    const Staging staging(assembly_, options_.write);
    std::vector<RecordedMove> all;
    for (const std::string& root : assembly_.order()) {
      const LoadedDirectory after = staging.load_folder(root);
      std::vector<RecordedMove> moves = recorded_in(root);
      MoveSuggestions news = suggestions(joined({folder, "/", root}), after);
      for (const SuggestedMove& move : news.moves) {
        // An interrupted save has recorded some of them already.
        if (std::find(moves.begin(), moves.end(), move) == moves.end())
          moves.push_back({move, root, options_.moves.value_or(MoveHistory()).version});
      }
      if (after) repair(moves, after);
      add_file(root, moves);
      all.insert(all.end(), moves.begin(), moves.end());
      if (!news.text().empty()) found.emplace(root, std::move(news));
    }
    manifest_.moves = std::move(all);
    return found;
  }

 private:
  [[nodiscard]] std::vector<RecordedMove> recorded_in(const std::string& root) const {
    std::vector<RecordedMove> moves;
    for (const RecordedMove& move : manifest_.moves)
      if (move.root == root && (!options_.moves || move.version >= options_.moves->drop_before))
        moves.push_back(move);
    return moves;
  }

  [[nodiscard]] MoveSuggestions suggestions(const std::string& saved,
                                            const LoadedDirectory& after) const {
    if (!options_.moves || system::type_of(saved) != system::FileType::directory) return {};
    const std::optional<Target>& target = options_.write.target;
    return suggest_moves(load_directory(saved, {.target = target}), after, target);
  }

  void repair(std::vector<RecordedMove>& moves, const LoadedDirectory& root) const {
    if (moves.empty()) return;
    const Inventory inventory(root, options_.write.target);
    std::set<std::string, std::less<>> instances = inventory.modules();
    std::set<std::string, std::less<>> blocks;
    for (const InventoryItem& item : inventory.items()) {
      instances.insert(item.address);
      for (const std::size_t end : address_steps(item.address))
        blocks.insert(item.address.substr(0, end));
    }
    repair_moves(moves, [&](const RecordedMove& move) {
      // With a key in `to`, a `from` without a key names the single instance and not the block.
      const bool names_block = !move.to.ends_with(']');
      const bool is_written_by_hand =
          std::any_of(inventory.statements().begin(), inventory.statements().end(),
                      [&](const auto& statement) { return statement.first == move.from; });
      return is_written_by_hand || instances.contains(move.from) ||
             (names_block && blocks.contains(move.from));
    });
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
  Manifest& manifest_;
  const ProjectOptions& options_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
