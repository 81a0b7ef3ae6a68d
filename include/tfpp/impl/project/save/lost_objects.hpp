// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/possible_losses.hpp>
#include <tfpp/impl/project/save/address_fates.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What an earlier version of a root loses, if no moves are added but some given ones.
struct LostObjects {
  /// @param added The statements that `next` does not have yet.
  LostObjects(const RootVersion& last, const RootVersion& next,
              const std::vector<MoveStatement>& added, PossibleLosses::State state) {
    const Inventory before(last);
    const Inventory after(next);
    std::vector<MoveStatement> all = after.declarations().moves;
    const MoveGraph own(after.declarations(), all);
    all.insert(all.end(), added.begin(), added.end());
    const MoveOutcome outcome(before, after, MoveGraph(after.declarations(), all));
    const AddressFates fates(after, all);
    const auto none = [](const InventoryItem&) { return false; };
    renames = LikelyRenames(outcome, none, none).by_address();
    for (std::size_t i = 0; i < before.items().size(); ++i) {
      const InventoryItem& item = before.items()[i];
      if (!item.is_object()) continue;
      const MoveOutcome::Fate fate = outcome.fate_of(i);
      // A side of a merge can have one object under both names, and the second then seems to block
      // the move of the first.
      const bool is_single = state == PossibleLosses::State::single;
      const bool is_gone =
          fate.kind == MoveOutcome::Kind::gone && (is_single || !fates.is_moved(item.address));
      if (is_gone || (is_single && fate.kind == MoveOutcome::Kind::replaced)) {
        found.lost.push_back({item.address, fate.reason});
        if (!outcome.only_swaps_arguments(i)) at_risk.push_back(found.lost.back());
      }
      if (is_gone && fate.heir != ObjectMatching::none)
        renames[item.address] = {movable_address(item), movable_address(after.items()[fate.heir])};
    }
    const PossibleLosses possible(last, next, added, state);
    for (const PossibleLosses::Entry* entry : possible.missing_from(found)) {
      if (entry->risk == PossibleLosses::Risk::forgotten || fates.is_removed(entry->item.address))
        continue;
      (entry->risk == PossibleLosses::Risk::gone ? found.lost : found.unknown)
          .push_back({entry->item.address, entry->reason()});
      if (entry->may_be_lost()) at_risk.push_back({entry->item.address, entry->reason()});
    }
    // Terraform takes only one move to an address, so a new one must lead to the start of a chain.
    for (auto& [address, rename] : renames) {
      const std::optional<InstanceAddress> to = InstanceAddress::parse(rename.to);
      if (to && own.destination_of(own.origins_of(*to).back()) == *to)
        rename.to = own.origins_of(*to).back().text();
    }
  }

  /// Has only `lost` and `unknown` objects.
  MoveSuggestions found{};
  /// Those of them that a save asks about.
  std::vector<MoveWarning> at_risk{};
  std::map<std::string, LikelyRename> renames{};
};

}  // namespace tfpp::detail
