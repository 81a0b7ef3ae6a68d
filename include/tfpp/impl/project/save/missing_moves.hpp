// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/impl/project/save/accepted_losses.hpp>
#include <tfpp/impl/project/save/history.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Finds the objects that were renamed and changed at once, and so got no move.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns advice with the C++ line for a move.
inline std::string advice_to_move(const SuggestedMove& move) {
  const auto literal = [](const std::string& address) {
    return address.find('"') == std::string::npos ? joined({"\"", address, "\""})
                                                  : joined({"R\"(", address, ")\""});
  };
  return joined(
      {"; if it was renamed, add Moved(", literal(move.from), ", ", literal(move.to), ")"});
}

/// Returns an item's address as a `moved` block can name it: without keys if any is open.
inline std::string movable_address(const InventoryItem& item) {
  return item.is_object() && !has_key(item.place, unknown_key) ? item.address
                                                               : item.place.without_keys().text();
}

/// Pairs each object whose address is gone with a new one of its type, preferably one with its key,
/// and otherwise in order. The two differ in content, so only the user can say whether they are
/// one.
/// @return The moves, by the address of the old item.
inline std::map<std::string, SuggestedMove> likely_renames(const MoveOutcome& outcome) {
  const ObjectMatching::Side& before = outcome.matching().before();
  const ObjectMatching::Side& after = outcome.matching().after();
  std::map<std::string, SuggestedMove> out;
  std::set<std::size_t> taken;
  for (const bool needs_key : {true, false}) {
    const auto group_of = [&](const InventoryItem& item) {
      return item.kind + (needs_key ? item.place.steps.back().key : "");
    };
    std::multimap<std::string, std::size_t> added;
    for (std::size_t i = 0; i < after.items.size(); ++i)
      if (after.items[i].has_state && after.partners[i] == ObjectMatching::none &&
          !taken.contains(i))
        added.emplace(group_of(after.items[i]), i);
    for (std::size_t i = 0; i < before.items.size() && !added.empty(); ++i) {
      const InventoryItem& item = before.items[i];
      const auto heir = added.lower_bound(group_of(item));
      if (heir == added.end() || heir->first != group_of(item) ||
          before.partners[i] != ObjectMatching::none || out.contains(item.address) ||
          item.is_object() != after.items[heir->second].is_object() ||
          outcome.fate_of(i).kind != MoveOutcome::Kind::gone)
        continue;
      out[item.address] = {movable_address(item), movable_address(after.items[heir->second])};
      taken.insert(added.extract(heir).mapped());
    }
  }
  return out;
}

/// Says what becomes of an earlier address in a version of a root, with all its moves.
class AddressFates {
 public:
  /// @param after Must outlive this object.
  AddressFates(const Inventory& after, std::vector<MoveStatement> moves)
      : declared_(after.declarations()), graph_(declared_, std::move(moves)) {
    for (const InventoryItem& item : after.items()) addresses_.insert(movable_address(item));
  }

  /// Returns the address to which the moves take an object.
  [[nodiscard]] std::string destination_of(const std::string& address) const {
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
    return parsed ? graph_.apply({*parsed}).front().text() : address;
  }

  /// Returns whether the object ends up at a declared address.
  [[nodiscard]] bool is_kept(const std::string& address) const {
    return addresses_.contains(destination_of(address));
  }

  /// Returns whether a `removed` block says what becomes of the object.
  [[nodiscard]] bool is_removed(const std::string& address) const {
    const std::optional<InstanceAddress> last =
        InstanceAddress::parse(block_address_of(destination_of(address)));
    return last && (declared_.removed.has_around(*last) || declared_.forgotten.has_around(*last));
  }

 private:
  const DeclaredAddresses& declared_;
  MoveGraph graph_;
  std::set<std::string> addresses_{};
};

/// Returns the version for a new move. Below `drop_before`, the next save would drop the move
/// before any state has applied it.
inline unsigned version_of_new_moves(const ProjectOptions& options) {
  const MoveHistory history = options.moves.value_or(MoveHistory());
  return (std::max)(history.version, history.drop_before);
}

/// The objects that the roots of a project lose in a save.
struct LossRecord {
  const ProjectOptions& options;
  /// See `History::missing_moves`.
  std::vector<RecordedMove> missing_moves{};
  /// See `SaveFindings::losses`.
  ByRoot<std::vector<MoveWarning>> by_root{};

  /// Adds the `Moved` line to each loss that looks like a rename, and repeats those of earlier
  /// saves.
  /// @param former The path of `root` before this save.
  /// @param moves All statements of `after`, with the recorded ones.
  void update(const std::string& root, const std::string& former, const Inventory& after,
              std::vector<MoveStatement> moves, const std::map<std::string, SuggestedMove>& renames,
              MoveSuggestions& news) {
    std::vector<MoveWarning>& losses = by_root[root];
    if (news.lost.empty() && missing_moves.empty() && losses.empty()) return;
    const AddressFates fates(after, std::move(moves));
    std::erase_if(missing_moves, [&](const RecordedMove& move) {
      return move.root == former &&
             (move.version < version_of_new_moves(options) || fates.is_kept(move.from) ||
              fates.is_removed(move.from) || accepts_loss(options, root, move.from));
    });
    std::vector<MoveWarning> earlier;
    for (RecordedMove& move : missing_moves) {
      if (move.root != former) continue;
      move.root = root;
      move.to = renames.contains(move.to) ? renames.at(move.to).to : fates.destination_of(move.to);
      earlier.push_back(
          {move.from, joined({"an earlier save dropped its address", advice_to_move(move),
                              ", and otherwise list it in accepted_losses or raise the version"})});
    }
    for (MoveWarning& object : news.lost) {
      const auto rename = renames.find(object.address);
      if (rename == renames.end() || accepts_loss(options, root, object.address)) continue;
      object.reason += advice_to_move(rename->second);
      missing_moves.push_back({{rename->second.from, rename->second.to, "same type"},
                               root,
                               version_of_new_moves(options)});
    }
    news.lost.insert(news.lost.end(), earlier.begin(), earlier.end());
    losses.insert(losses.end(), news.lost.begin(), news.lost.end());
    std::erase_if(losses,
                  [&](const MoveWarning& object) { return fates.is_removed(object.address); });
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
