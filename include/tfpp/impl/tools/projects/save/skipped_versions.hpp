// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/carried_moves.hpp>
#include <tfpp/impl/tools/projects/save/findings.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds what is safe for a state that has the previous version, but not for an older one.
class SkippedVersions {
 public:
  /// @param added The moves that the save adds to `after`.
  SkippedVersions(const RootVersion& last, const RootVersion& next, const Inventory& before,
                  const Inventory& after, const PastMoves& past, const Deletions& deleted,
                  std::vector<MoveStatement> added) {
    for (const RefusedMove& move : past.refused)
      if (said_.insert(move.from).second) losses.push_back(loss_of(move, is_current(move, before)));
    const std::vector<MoveStatement>& own = after.declarations().moves;
    std::vector<MoveStatement> dropped = without(past.written, own);
    if (!dropped.empty()) add_removed_moves(before, past.written, after, added);
    // Narrower moves cover only the keys that the files give.
    dropped.append_range(without(past.earlier, added));
    if (!dropped.empty()) {
      const Deployment any;
      add_removed_moves(Inventory(last, &any), concatenated(past.written, past.earlier),
                        Inventory(next, &any), added);
    }
    added.insert(added.end(), own.begin(), own.end());
    added = without(without(std::move(added), past.known), past.written);
    add_removed_forgets(before.declarations(), after.declarations(), added, dropped);
    for (const Loss& loss : losses)
      if (!loss.exact_address.contains("->")) stranded.emplace_back(loss.exact_address);
    add_reused_addresses(deleted, added);
  }

  /// Returns whether the refused move is one that this save makes.
  static bool is_current(const RefusedMove& move, const Inventory& before) {
    return std::ranges::contains(before.items(), move.from, &InventoryItem::address);
  }

  /// @param call Goes before both addresses, for a move inside a module.
  static Loss loss_of(const RefusedMove& move, bool is_current, const std::string& call = {}) {
    const std::string to = call + move.candidates.front();
    return loss_at(call + move.from,
                   joined({"its move to ", to, " is dropped, because ", move.reason}),
                   is_current ? to : "");
  }

  std::vector<Loss> losses{};
  /// The addresses from which no move leads on any more.
  std::vector<std::string> stranded{};

 private:
  /// Only the user knows which states lag behind, so no pattern answers this.
  /// @param to Is given for a move that the save makes. Its entry then has both ends, because the
  /// old address alone would cancel the move, and the new one may be left in the options from a
  /// deletion.
  static Loss loss_at(const std::string& address, const std::string& cause, const std::string& to) {
    return {.address = address,
            .reason = cause + ", so a state that skips versions may lose it",
            .exact_address = to.empty() ? exact_entry_for(address) : joined({address, "->", to}),
            .is_in_older_state = true};
  }

  void add(const std::string& address, const std::string& cause, const std::string& to = {}) {
    if (said_.insert(address).second) losses.push_back(loss_at(address, cause, to));
  }

  /// Adds each earlier address from which only a `moved` block that is gone has led.
  /// Inventories of a deployment are searched only for the objects whose keys it decides.
  /// @param written The statements in `before` that may be gone.
  void add_removed_moves(const Inventory& before, std::vector<MoveStatement> written,
                         const Inventory& after, const std::vector<MoveStatement>& added) {
    const MoveGraph then(before.declarations(), std::move(written));
    const MoveGraph now(after.declarations(), concatenated(added, after.declarations().moves));
    const std::vector<InstanceAddress> state = before.state();
    const std::vector<InstanceAddress> targets = now.apply(state);
    // Each of these states has at most one address of an object.
    std::vector<std::vector<InstanceAddress>> older;
    std::vector<std::vector<std::size_t>> objects;
    for (std::size_t i = 0; i < state.size(); ++i) {
      const InventoryItem& item = before.items()[i];
      if (!item.is_object() || (before.is_open() && item.unknowns.empty()) ||
          !(after.declarations().may_declare(targets[i]) ||
            after.declarations().may_hold(targets[i])))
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
        if (reached[i] == targets[objects[age][i]]) continue;
        InstanceAddress from = older[age][i];
        InstanceAddress to = state[objects[age][i]];
        // A module that stays behind is named once, and so with what another branch adds to it.
        for (std::size_t size = older[age][i].steps.size() - 1; size != 0; --size) {
          const InstanceAddress module = prefix_of(older[age][i], size);
          const InstanceAddress moved = then.destination_of(module);
          if (now.destination_of(module) == now.destination_of(moved)) continue;
          from = module;
          to = moved;
        }
        add(from.text(), joined({"its moved block to ", to.text(), " is gone"}));
      }
    }
    // A remote module hides the objects that have moved into it.
    for (const MoveStatement& move : without(then.statements(), now.statements())) {
      const InstanceAddress module = prefix_of(move.to, move.to.steps.size() - 1);
      if (before.declarations().unread.has_around(module) &&
          after.declarations().unread.has_around(now.destination_of(module)) &&
          now.destination_of(move.from) != now.destination_of(move.to))
        add(MoveStatement::text_of_end(move.from),
            joined({"its moved block to ", MoveStatement::text_of_end(move.to), " is gone"}));
    }
  }

  /// Adds each object that a `removed` block no longer keeps from being destroyed: because the
  /// block is gone, a new move takes the object away from it, or the move that led there is gone.
  void add_removed_forgets(const DeclaredAddresses& before, const DeclaredAddresses& after,
                           const std::vector<MoveStatement>& news,
                           const std::vector<MoveStatement>& dropped) {
    const std::string cause = "a removed block no longer keeps it from being destroyed";
    AddressTree moved;
    AddressTree targets;
    for (std::size_t i = 0; i < news.size(); ++i) {
      moved.add(news[i].from);
      targets.add(news[i].to, i);
    }
    // A module takes its own blocks along.
    AddressTree carried;
    for (const InstanceAddress& pattern : after.forgets)
      targets.for_each_around(pattern,
                              [&](std::size_t i) { carried.add(news[i].undone(pattern)); });
    for (const InstanceAddress& pattern : before.forgets) {
      if (!carried.has_around(pattern) &&
          (!after.forgotten.has_around(pattern) || moved.has_around(pattern)))
        add(pattern.without_keys().text(), cause);
    }
    for (const MoveStatement& move : dropped) {
      if (after.forgotten.has_around(move.to) || after.forgotten.has_within(move.to))
        add(move.from.without_keys().text(), cause);
    }
  }

  /// Adds each new move to an address at which an older state may still have another object.
  void add_reused_addresses(Deletions deleted, const std::vector<MoveStatement>& news) {
    for (const std::string& address : stranded) deleted.emplace(address, 0);
    AddressTree taken;
    for (const auto& [address, version] : deleted)
      if (const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address))
        taken.add(*parsed);
    for (const MoveStatement& move : news) {
      if (!taken.has_around(move.to) && !taken.has_within(move.to)) continue;
      const std::string to = MoveStatement::text_of_end(move.to);
      add(MoveStatement::text_of_end(move.from),
          joined({"an earlier version had another object at ", to}), to);
    }
  }

  std::set<std::string> said_{};
};

}  // namespace tfpp::detail
