// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/impl/project/save/accepted_losses.hpp>
#include <tfpp/impl/project/save/history.hpp>
#include <tfpp/impl/project/save/rename_advice.hpp>

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Remembers the objects that were renamed and changed at once, and so got no move.
namespace tfpp::detail {

/// @throws Error if a move is not valid.
inline std::vector<MoveStatement> statements_of(const std::vector<RecordedMove>& moves) {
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

/// Returns the statements of a root itself, followed by the recorded ones.
inline std::vector<MoveStatement> all_statements(const Inventory& after,
                                                 const std::vector<RecordedMove>& moves) {
  std::vector<MoveStatement> all = after.declarations().moves;
  for (MoveStatement& one : statements_of(moves)) all.push_back(std::move(one));
  return all;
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
    return parsed ? graph_.destination_of(*parsed).text() : address;
  }

  /// Returns whether the object ends up at a declared address.
  [[nodiscard]] bool is_kept(const std::string& address) const {
    return addresses_.contains(destination_of(address));
  }

  /// Returns whether the moves take the object to another address that is declared.
  [[nodiscard]] bool is_moved(const std::string& address) const {
    return destination_of(address) != address && is_kept(address);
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
  ByRoot<std::vector<Loss>> by_root{};

  /// Adds the `Moved` line to each loss that looks like a rename, and repeats those of earlier
  /// saves.
  /// @param former The path of `root` before this save.
  /// @param moves All statements of `after`, with the recorded ones.
  void update(const std::string& root, const std::string& former, const Inventory& after,
              std::vector<MoveStatement> moves, const RenameAdvice& renames,
              MoveSuggestions& news) {
    std::vector<Loss>& losses = by_root[root];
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
      const LikelyRename* const further = renames.find(move.to);
      move.to = further != nullptr ? further->to : fates.destination_of(move.to);
      earlier.push_back(
          {move.from,
           joined({"an earlier save dropped its address", renames.for_move(move.from, move.to),
                   ", and otherwise list it in accepted_losses or raise the version"})});
    }
    for (Loss& object : losses) object = renames.loss_of(object.warning());
    for (MoveWarning& object : news.lost) {
      object = losses.emplace_back(renames.loss_of(object)).warning();
      if (const LikelyRename* const rename = renames.find(object.address))
        missing_moves.push_back(
            {{rename->from, rename->to, "same type"}, root, version_of_new_moves(options)});
    }
    for (const MoveWarning& object : earlier) {
      news.lost.push_back(object);
      losses.push_back({object.address, object.reason});
    }
    std::erase_if(losses, [&](const Loss& object) { return fates.is_removed(object.address); });
  }
};

}  // namespace tfpp::detail
