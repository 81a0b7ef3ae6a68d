// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/likely_renames.hpp>
#include <tfpp/impl/tools/projects/save/answers.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the type of a resource, or `module`.
inline std::string type_of(const InstanceAddress::Step& step) {
  return step.name.substr(0, step.name.rfind('.'));
}

/// Keeps a standing pattern from accepting what may be a rename, although no move is proposed: a
/// module loses an object and gains a block of its type, or all keys of a block give way to others.
inline void protect_possible_renames(std::vector<Loss>& losses, const RootVersion& last,
                                     const RootVersion& next, const Inventory& before,
                                     const Inventory& after) {
  if (losses.empty()) return;
  const auto kind_of = [](InstanceAddress place) {
    place.steps.back().name = type_of(place.steps.back());
    return place.without_keys().text();
  };
  const Deployment any;
  std::set<InstanceAddress> blocks;
  for (const InstanceAddress& place : Inventory(last, &any).state())
    blocks.insert(place.without_keys());
  std::set<std::string> gained;
  for (const InstanceAddress& place : Inventory(next, &any).state())
    if (place.steps.size() > 1 && !blocks.contains(place.without_keys()))
      gained.insert(kind_of(place));
  // For each block that has keys in both versions: whether any of them stays.
  std::map<InstanceAddress, bool> keeps_key;
  for (const InstanceAddress& place : before.state()) {
    for (std::size_t size = 1; size <= place.steps.size(); ++size) {
      const InstanceAddress own = prefix_of(place, size);
      const AddressTree& declared = after.declarations().instances;
      if (declared.has_within(with_last_key(own, any_key)) &&
          !declared.has_within(with_last_key(own, absent_key)))
        keeps_key[with_last_key(own, "")] |= after.declarations().may_declare(own);
    }
  }
  // The exact address of a known instance also speaks for those that only a deployment has.
  std::set<std::string> with_known;
  for (const Loss& loss : losses)
    if (loss.is_certain) with_known.insert(block_address_of(loss.address));
  for (Loss& loss : losses) {
    if (loss.address.contains(unknown_key) && with_known.contains(block_address_of(loss.address)))
      continue;
    const std::optional<InstanceAddress> place =
        InstanceAddress::parse(exact_entry_for(loss.address));
    if (!place || !loss.exact_address.empty()) continue;
    bool may_be_renamed = loss.module.empty() && gained.contains(kind_of(*place));
    for (std::size_t size = 1; size <= place->steps.size(); ++size)
      if (const auto own = keeps_key.find(with_last_key(prefix_of(*place, size), ""));
          own != keeps_key.end())
        may_be_renamed |= !own->second;
    if (may_be_renamed) loss.require_exact_or_star();
  }
}

/// Decides which objects that look renamed a pattern in `accepted_losses` gives up.
///
/// With the pattern `module.tenant`, one tenant may leave while another joins:
///
///     module.tenant["bolt"] -> module.tenant["corn"]        module.tenant["acme"] stays
///
/// Several such changes at once, or one without a tenant that stays, may be a new way of naming all
/// tenants. A change of any other step is a rename inside the tenant. Both need an exact answer.
class StandingAnswers {
 public:
  /// The arguments must outlive this object.
  StandingAnswers(Answers& answers, const std::string& root) : answers_(answers), root_(root) {}

  /// Notes the new address of an object that seems to have moved.
  void add(const InventoryItem& item, const InstanceAddress& to) {
    const InstanceAddress& from = item.place;
    const auto [old, now] = std::ranges::mismatch(from.steps, to.steps);
    if (!item.is_object() || old == from.steps.end() || now == to.steps.end() ||
        !std::equal(old + 1, from.steps.end(), now + 1, to.steps.end()) ||
        (old->name != now->name && old->key != now->key))
      return;
    const auto depth = static_cast<std::size_t>(old - from.steps.begin());
    const InstanceAddress leaver = prefix_of(from, depth + 1);
    for (const AcceptedEntry* entry : answers_.losses.covering(root_, item.address)) {
      if (!entry->names_block_of(leaver) || !entry->names_block_of(prefix_of(to, depth + 1)) ||
          (depth != 0 && entry->names_block_of(prefix_of(from, depth))))
        continue;
      Change& change = changes_[{entry, type_of(*old)}][leaver];
      change.is_of_key = old->name == now->name;
      // Between two patterns, the move wins.
      if (!answers_.moves.covers(root_, item.address)) change.objects.insert(movable_address(item));
    }
  }

  /// Returns whether `given_up` depends on which other objects stay.
  [[nodiscard]] bool has_candidates() const noexcept { return !changes_.empty(); }

  /// Returns the `movable_address` of each object that must get no move.
  [[nodiscard]] std::set<std::string> given_up(const Inventory& before,
                                               const Inventory& after) const {
    std::set<std::string> out;
    for (const auto& [kind, all] : changes_) {
      const auto& [leaver, change] = *all.begin();
      const std::size_t size = leaver.steps.size();
      const auto stays = [&](const InventoryItem& item) {
        if (!item.is_object() || item.place.steps.size() < size) return false;
        const InstanceAddress other = prefix_of(item.place, size);
        const InstanceAddress::Step& last = other.steps.back();
        return other != leaver && covers(prefix_of(leaver, size - 1), other) &&
               (change.is_of_key ? last.name == leaver.steps.back().name
                                 : type_of(last) == kind.second) &&
               kind.first->names_block_of(other) &&
               after.declarations().instances.has_within(other);
      };
      if (all.size() == 1 && std::ranges::any_of(before.items(), stays))
        out.insert(change.objects.begin(), change.objects.end());
    }
    return out;
  }

 private:
  struct Change {
    bool is_of_key = false;
    std::set<std::string> objects{};
  };

  Answers& answers_;
  const std::string& root_;
  /// By pattern and type, and then by the entry that leaves.
  std::map<std::pair<const AcceptedEntry*, std::string>, std::map<InstanceAddress, Change>>
      changes_{};
};

}  // namespace tfpp::detail
