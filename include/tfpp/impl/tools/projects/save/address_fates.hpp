// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/tools/moves/move_finder.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Says where the recorded moves take an object.
namespace tfpp::detail {

/// @throws Error if the move is not valid.
inline MoveStatement statement_of(const SuggestedMove& move) {
  const auto from = InstanceAddress::parse(move.from);
  const auto to = InstanceAddress::parse(move.to);
  if (!from || !to || from->is_module() != to->is_module()) {
    fail({"cannot read the manifest ", manifest_file, ": the move from \"",
          text::printable(move.from), "\" to \"", text::printable(move.to),
          "\" is not valid. Restore the file, or delete this entry."});
  }
  return MoveStatement::written(*from, *to);
}

inline std::vector<MoveStatement> statements_of(const std::vector<RecordedMove>& moves) {
  std::vector<MoveStatement> statements;
  statements.reserve(moves.size());
  for (const RecordedMove& move : moves) statements.push_back(statement_of(move));
  return statements;
}

/// Returns those of `moves` that are not among the `others`.
inline std::vector<MoveStatement> without(std::vector<MoveStatement> moves,
                                          const std::vector<MoveStatement>& others) {
  const std::set<MoveStatement> known(others.begin(), others.end());
  std::erase_if(moves, [&](const MoveStatement& move) { return known.contains(move); });
  return moves;
}

/// Returns the statements of a root itself, followed by the recorded ones.
inline std::vector<MoveStatement> all_statements(const Inventory& after,
                                                 const std::vector<RecordedMove>& moves) {
  return concatenated(after.declarations().moves, statements_of(moves));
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
  return (std::max)(options.moves.version, options.moves.drop_before);
}

inline void drop_expired(std::vector<RecordedMove>& moves, const ProjectOptions& options) {
  std::erase_if(moves,
                [&](const RecordedMove& move) { return move.version < options.moves.drop_before; });
}

}  // namespace tfpp::detail
