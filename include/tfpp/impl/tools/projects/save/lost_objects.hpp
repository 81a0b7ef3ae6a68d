// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/possible_losses.hpp>
#include <tfpp/impl/tools/projects/save/address_fates.hpp>
#include <tfpp/impl/tools/projects/save/findings.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Lists what an earlier version of a root loses.
namespace tfpp::detail {

/// Returns the losses with the values that the files give, and then those with any others.
/// @param found What a comparison with the values of the files has found.
/// @param possible Compares `last` and `next` with `moves` and `state`.
inline std::vector<Loss> all_losses(MoveSuggestions found, const PossibleLosses& possible,
                                    RootVersion last, RootVersion next,
                                    const std::vector<MoveStatement>& moves,
                                    PossibleLosses::State state) {
  std::vector<Loss> out;
  out.reserve(found.lost.size());
  for (const MoveWarning& object : found.lost)
    out.push_back({.address = object.address, .reason = object.reason, .is_certain = true});
  const MoveSuggestions certain{.lost = found.lost};
  std::set<std::string> blocks;
  if (std::ranges::any_of(possible.missing_from(certain), &PossibleLosses::Entry::may_be_lost)) {
    // A changed call of a remote module needs no answer, even if its outputs decide instances.
    last.ignores_remote_inputs = next.ignores_remote_inputs = true;
    const PossibleLosses own(last, next, moves, state);
    for (const PossibleLosses::Entry* entry : own.missing_from(certain)) {
      if (!entry->may_be_lost()) continue;
      out.push_back({entry->item.address, entry->reason()});
      blocks.insert(block_address_of(entry->item.address));
    }
  }
  for (Loss& loss : out)
    if (const auto own = possible.entries().find(loss.address); own != possible.entries().end())
      loss.module = own->second.module;
  // `PossibleLosses` has cleared the rest, as far as the files of the two versions can tell.
  possible.add_to(found);
  for (MoveWarning& part : found.unknown)
    if (!blocks.contains(block_address_of(part.address)))
      out.push_back({.address = part.address, .reason = part.reason, .needs_answer = false});
  return out;
}

/// What an earlier version of a root loses, if no moves are added but some given ones.
struct LostObjects {
  /// @param added The statements that `next` does not have yet.
  LostObjects(const RootVersion& last, const RootVersion& next,
              const std::vector<MoveStatement>& added, PossibleLosses::State state) {
    const Inventory before(last);
    const Inventory after(next);
    const std::vector<MoveStatement> all = concatenated(after.declarations().moves, added);
    const MoveGraph own(after.declarations(), after.declarations().moves);
    const MoveOutcome outcome(before, after, MoveGraph(after.declarations(), all));
    const AddressFates fates(after, all);
    const auto none = [](const InventoryItem&) { return false; };
    renames = LikelyRenames(outcome, none, none).by_address();
    std::map<std::string, std::size_t> arrivals;
    for (const InventoryItem& item : before.items()) ++arrivals[fates.destination_of(item.address)];
    MoveSuggestions found;
    for (std::size_t i = 0; i < before.items().size(); ++i) {
      const InventoryItem& item = before.items()[i];
      if (!item.is_object()) continue;
      const MoveOutcome::Fate fate = outcome.fate_of(i);
      // A side of a merge can have one object under both names, and the second then seems to block
      // the move of the first.
      const bool is_gone =
          fate.kind == MoveOutcome::Kind::gone &&
          (state == PossibleLosses::State::single || !fates.is_moved(item.address) ||
           arrivals[fates.destination_of(item.address)] == 1);
      if (is_gone || fate.kind == MoveOutcome::Kind::replaced)
        found.lost.push_back({item.address, fate.reason});
      if (is_gone && fate.heir != ObjectMatching::none)
        renames[item.address] = {movable_address(item), movable_address(after.items()[fate.heir])};
    }
    losses = all_losses(found, PossibleLosses(last, next, added, state), last, next, added, state);
    std::erase_if(losses, [&](const Loss& loss) { return fates.is_removed(loss.address); });
    // Terraform takes only one move to an address, so a new one must lead to the start of a chain.
    for (auto& [address, rename] : renames) {
      const std::optional<InstanceAddress> to = InstanceAddress::parse(rename.to);
      if (to && own.destination_of(own.origins_of(*to).back()) == *to)
        rename.to = own.origins_of(*to).back().text();
    }
  }

  std::vector<Loss> losses{};
  std::map<std::string, LikelyRename> renames{};
};

}  // namespace tfpp::detail
