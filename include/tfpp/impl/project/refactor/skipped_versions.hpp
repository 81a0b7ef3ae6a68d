// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/instances/move_graph.hpp>
#include <tfpp/impl/project/refactor/inventory.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Reports what is safe for a state that has the previous version, but not for an older one.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Warns about each earlier address from which only a `moved` block that is gone has led.
/// @param written The program's own statements in `before`.
/// @param added The statements that the save adds to `after`.
inline void report_removed_moves(const Inventory& before, std::vector<MoveStatement> written,
                                 const Inventory& after, std::vector<MoveStatement> added,
                                 MoveSuggestions& report) {
  const std::vector<MoveStatement>& own = after.declarations().moves;
  const std::set<MoveStatement> kept(own.begin(), own.end());
  if (std::ranges::all_of(written, [&](const MoveStatement& one) { return kept.contains(one); }))
    return;
  added.insert(added.end(), own.begin(), own.end());
  const MoveGraph then(before.declarations(), std::move(written));
  const MoveGraph now(after.declarations(), std::move(added));
  const std::vector<InstanceAddress> state = before.state();
  const std::vector<InstanceAddress> targets = now.apply(state);
  std::set<std::string> said;
  for (const RefusedMove& move : report.refused) said.insert(move.from);
  // Each of these states has at most one address of an object.
  std::vector<std::vector<InstanceAddress>> older;
  std::vector<std::vector<std::size_t>> objects;
  for (std::size_t i = 0; i < state.size(); ++i) {
    if (!before.items()[i].is_object() || !after.declarations().may_declare(targets[i])) continue;
    const std::vector<InstanceAddress> origins = then.origins_of(state[i]);
    older.resize(std::max(older.size(), origins.size()));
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

/// Warns about each `removed` block that kept an object from being destroyed, and no longer does.
inline void report_removed_forgets(const DeclaredAddresses& before, const DeclaredAddresses& after,
                                   MoveSuggestions& report) {
  std::set<std::string> said;
  for (const InstanceAddress& pattern : before.forgets) {
    const std::string address = pattern.without_keys().text();
    if (after.forgotten.has_around(pattern) || after.instances.has_within(pattern) ||
        !said.insert(address).second)
      continue;
    report.unknown.push_back({address,
                              "its removed block no longer keeps it, so a state that still has it "
                              "destroys it; apply the previous version to every state first"});
  }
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
    report.unknown.push_back(
        {move.from.text(), joined({"it moves to ", move.to.text(),
                                   ", where a state that skips versions still has a deleted "
                                   "object; apply the previous version to every state first"})});
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
