// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/refactor/suggestions.hpp>
#include <tfpp/impl/check/instances/move_graph.hpp>
#include <tfpp/impl/project/refactor/inventory.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Reports what is safe for a state that has the previous version, but not for an older one.
namespace tfpp::detail {

/// Warns about each earlier address from which only a `moved` block that is gone has led.
/// Inventories of a deployment are searched only for the objects whose keys it decides.
/// @param written The statements in `before` that may be gone.
/// @param added The statements that the save adds to `after`.
inline void report_removed_moves(const Inventory& before, std::vector<MoveStatement> written,
                                 const Inventory& after, std::vector<MoveStatement> added,
                                 MoveSuggestions& report) {
  const std::vector<MoveStatement>& own = after.declarations().moves;
  added.insert(added.end(), own.begin(), own.end());
  const MoveGraph then(before.declarations(), std::move(written));
  const MoveGraph now(after.declarations(), std::move(added));
  const std::vector<InstanceAddress> state = before.state();
  const std::vector<InstanceAddress> targets = now.apply(state);
  std::set<std::string> said;
  for (const RefusedMove& move : report.refused) said.insert(move.from);
  for (const MoveWarning& object : report.unknown) said.insert(object.address);
  // Each of these states has at most one address of an object.
  std::vector<std::vector<InstanceAddress>> older;
  std::vector<std::vector<std::size_t>> objects;
  for (std::size_t i = 0; i < state.size(); ++i) {
    const InventoryItem& item = before.items()[i];
    if (!item.is_object() || (before.is_open() && item.unknowns.empty()) ||
        !after.declarations().may_declare(targets[i]))
      continue;
    const std::vector<InstanceAddress> origins = then.origins_of(state[i]);
    older.resize((std::max)(older.size(), origins.size()));
    objects.resize(older.size());
    for (std::size_t age = 1; age < origins.size(); ++age) {
      older[age].push_back(origins[age]);
      objects[age].push_back(i);
    }
  }
  for (std::size_t age = 1; age < older.size(); ++age) {
    const std::vector<InstanceAddress> reached = now.apply(older[age]);
    for (std::size_t i = 0; i < reached.size(); ++i) {
      const std::string origin = older[age][i].text();
      if (reached[i] == targets[objects[age][i]] || !said.insert(origin).second) continue;
      report.unknown.push_back(
          {origin, joined({"its moved block to ", state[objects[age][i]].text(),
                           " is gone, so a state that still has the object there loses it; apply "
                           "the previous version to every state first"})});
    }
  }
}

/// Warns where a `removed` block no longer keeps an object from being destroyed: because the block
/// is gone, a new move takes the object away from it, or the move that led there is gone.
inline void report_removed_forgets(const DeclaredAddresses& before, const DeclaredAddresses& after,
                                   const std::vector<MoveStatement>& news,
                                   const std::vector<MoveStatement>& dropped,
                                   MoveSuggestions& report) {
  std::set<std::string> addresses;
  AddressTree moved;
  AddressTree targets;
  for (std::size_t i = 0; i < news.size(); ++i) {
    moved.add(news[i].from);
    targets.add(news[i].to, i);
  }
  // A module takes its own blocks along.
  AddressTree carried;
  for (const InstanceAddress& pattern : after.forgets)
    targets.for_each_around(pattern, [&](std::size_t i) { carried.add(news[i].undone(pattern)); });
  for (const InstanceAddress& pattern : before.forgets) {
    if (!carried.has_around(pattern) &&
        (!after.forgotten.has_around(pattern) || moved.has_around(pattern)))
      addresses.insert(pattern.without_keys().text());
  }
  for (const MoveStatement& move : dropped) {
    if (after.forgotten.has_around(move.to) || after.forgotten.has_within(move.to))
      addresses.insert(move.from.without_keys().text());
  }
  for (const std::string& address : addresses)
    report.unknown.push_back({address,
                              "a removed block no longer keeps it, so a state that still has it "
                              "destroys it; apply the previous version to every state first"});
}

/// Warns about each new move to an address at which an older state still has a deleted object.
/// @param deleted The version that deleted each address.
inline void report_reused_addresses(const std::map<std::string, unsigned>& deleted,
                                    const std::vector<MoveStatement>& news,
                                    MoveSuggestions& report) {
  AddressTree taken;
  for (const auto& [address, version] : deleted)
    if (const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address))
      taken.add(*parsed);
  for (const MoveStatement& move : news) {
    if (!taken.has_around(move.to) && !taken.has_within(move.to)) continue;
    report.unknown.push_back({move.from.without_keys().text(),
                              joined({"it moves to ", MoveStatement::text_of_end(move.to),
                                      ", where a state that skips versions still has a deleted "
                                      "object; apply the previous version to every state first"})});
  }
}

}  // namespace tfpp::detail
