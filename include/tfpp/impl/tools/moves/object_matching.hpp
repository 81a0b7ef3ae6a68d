// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/tools/moves/inventory.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Decides which objects of two versions of a configuration are the same.
///
/// An object that keeps its address, or that a `moved` block covers, is paired at once. The others
/// are paired if their contents are equal and no third object has that content. Further evidence
/// breaks ties. Each pair makes the contents that refer to it more specific, so this repeats.
class ObjectMatching {
 public:
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  /// Why two objects are paired. Each kind after `content` includes the earlier ones.
  enum class Evidence : std::uint8_t { address, content, users, key, name };

  /// The objects of one version.
  struct Side {
    explicit Side(const Inventory& inventory)
        : items(inventory.items()),
          partners(items.size(), none),
          is_excluded(items.size()),
          users(items.size()) {
      for (std::size_t i = 0; i < items.size(); ++i) indexes.emplace(items[i].address, i);
      for (std::size_t user = 0; user < items.size(); ++user) {
        std::size_t position = 0;
        for_each_part(
            items[user].content, [](std::string_view) {},
            [&](std::size_t used) { users[used].emplace_back(user, position++); });
      }
    }

    [[nodiscard]] std::size_t find(std::string_view address) const {
      const auto found = indexes.find(address);
      return found == indexes.end() ? none : found->second;
    }
    [[nodiscard]] bool is_open(std::size_t item) const {
      return partners[item] == none && !is_excluded[item];
    }

    /// Splits a content into plain text and the items that it refers to.
    template <class OnText, class OnItem>
    void for_each_part(std::string_view content, const OnText& on_text,
                       const OnItem& on_item) const {
      for (std::size_t begin = 0;
           (begin = content.find(ValueSymbol::object_begin)) != std::string_view::npos;) {
        const std::size_t end =
            (std::min)(content.find(ValueSymbol::object_end, begin), content.size() - 1);
        const std::size_t item = find(content.substr(begin + 1, end - begin - 1));
        on_text(content.substr(0, item == none ? end + 1 : begin));
        if (item != none) on_item(item);
        content.remove_prefix(end + 1);
      }
      on_text(content);
    }

    const std::vector<InventoryItem>& items;
    std::unordered_map<std::string_view, std::size_t> indexes{};
    /// The index of the same object on the other side.
    std::vector<std::size_t> partners;
    /// Whether the object must not get a partner, for example because a `removed` block names it.
    std::vector<bool> is_excluded;
    /// The items that refer to each item, and the number of each reference within its item.
    std::vector<std::vector<std::pair<std::size_t, std::size_t>>> users;
    /// A digest of each open item's content, including the contents of the open items it refers to.
    std::vector<std::string> digests{};
  };

  /// Open objects with equal content.
  struct Group {
    std::vector<std::size_t> before{};
    std::vector<std::size_t> after{};
  };

  /// Another object that has taken part in a change of content at one address.
  struct Exchange {
    /// The new object that has the old content, and the old object that had the new content.
    std::size_t heir = none;
    std::size_t intruder = none;
  };

  /// Pairs the objects by address only.
  /// @param destinations The address of each old item after the moves.
  ObjectMatching(const Inventory& before, const Inventory& after,
                 const std::vector<InstanceAddress>& destinations)
      : before_(before), after_(after), evidence_(before_.items.size()) {
    const DeclaredAddresses& declared = after.declarations();
    for (std::size_t i = 0; i < before_.items.size(); ++i) {
      const InstanceAddress& address = destinations[i];
      const std::size_t partner = after_.find(address.text());
      if (partner != none && after_.is_open(partner)) {
        pair(i, partner, Evidence::address);
      } else {
        before_.is_excluded[i] = declared.removed.has_around(address) ||
                                 declared.forgotten.has_around(address) ||
                                 (!has_key(address, absent_key) && declared.may_hold(address));
      }
    }
    for (std::size_t i = 0; i < after_.items.size(); ++i)
      after_.is_excluded[i] = declared.imported.has_around(after_.items[i].place);
  }

  /// Pairs the remaining objects as far as the evidence allows. Returns the groups that stay open.
  std::vector<Group> pair_by_content() {
    constexpr int most_rounds = 100;
    std::vector<Group> groups = grouped(Evidence::content);
    for (int round = 0; round < most_rounds; ++round) {
      const auto pairs_any = [&](Evidence evidence) {
        bool any = false;
        for (const Group& group : evidence == Evidence::content ? groups : grouped(evidence)) {
          if (group.before.size() != 1 || group.after.size() != 1) continue;
          pair(group.before[0], group.after[0], evidence);
          any = true;
        }
        return any;
      };
      if (!pairs_any(Evidence::content) && !pairs_any(Evidence::users) &&
          !pairs_any(Evidence::key) && !pairs_any(Evidence::name))
        break;
      groups = grouped(Evidence::content);
    }
    return groups;
  }

  /// Returns the old items whose content differs from that of their partners. A content identifies
  /// an object only if no second object has it in either version.
  std::map<std::size_t, Exchange> changes() {
    std::map<std::size_t, Exchange> changed;
    for (Side* side : {&before_, &after_}) side->digests.assign(side->items.size(), {});
    for (std::size_t item = 0; item < before_.items.size(); ++item) {
      const std::size_t partner = before_.partners[item];
      if (partner != none && before_.items[item].has_state &&
          digest(before_, item) != digest(after_, partner))
        changed.try_emplace(item);
    }
    if (changed.empty()) return changed;
    std::unordered_map<std::string, Group> by_digest;
    for (std::size_t item = 0; item < before_.items.size(); ++item)
      by_digest[digest(before_, item)].before.push_back(item);
    for (std::size_t item = 0; item < after_.items.size(); ++item)
      by_digest[digest(after_, item)].after.push_back(item);
    for (const auto& [content, group] : by_digest) {
      if (group.before.size() != 1 || group.after.size() != 1) continue;
      const std::size_t old = group.before[0];
      const std::size_t now = group.after[0];
      const std::size_t ousted = after_.partners[now];
      if (changed.contains(old) && !after_.is_excluded[now]) changed[old].heir = now;
      if (changed.contains(ousted) && !before_.is_excluded[old]) changed[ousted].intruder = old;
    }
    return changed;
  }

  /// Returns whether the `triggers_replace` of an old item differs from that of its partner.
  [[nodiscard]] bool changes_trigger(std::size_t item) const {
    const InventoryItem& old = before_.items[item];
    const InventoryItem& now = after_.items[before_.partners[item]];
    if (!old.trigger || !now.trigger) return false;
    std::string renamed;
    bool is_unknown = false;
    before_.for_each_part(
        *old.trigger, [&](std::string_view plain) { renamed += plain; },
        [&](std::size_t used) {
          is_unknown |= before_.is_excluded[used];
          if (const std::size_t heir = before_.partners[used]; heir != none)
            renamed += ValueSymbol::of_object(after_.items[heir].address).as_string();
        });
    return is_unknown ? old.is_replaced_by(now) : renamed != *now.trigger;
  }

  [[nodiscard]] const Side& before() const noexcept { return before_; }
  [[nodiscard]] const Side& after() const noexcept { return after_; }
  [[nodiscard]] Evidence evidence(std::size_t before) const noexcept { return evidence_[before]; }

 private:
  void pair(std::size_t before, std::size_t after, Evidence evidence) {
    before_.partners[before] = after;
    after_.partners[after] = before;
    evidence_[before] = evidence;
  }

  /// Returns a text that is equal for the two items of a pair.
  [[nodiscard]] std::string identity(const Side& side, std::size_t item) const {
    return '#' + std::to_string(&side == &after_ ? item : side.partners[item]);
  }

  const std::string& digest(Side& side, std::size_t item, int depth = 0) {
    constexpr int deepest = 200;
    if (!side.digests[item].empty()) return side.digests[item];
    // A cycle finds this, and a very long chain keeps it. It equals nothing on the other side.
    side.digests[item] = joined({&side == &after_ ? "+" : "-", side.items[item].address});
    if (depth == deepest) return side.digests[item];
    std::string text = side.items[item].kind;
    side.for_each_part(
        side.items[item].content, [&](std::string_view plain) { text += plain; },
        [&](std::size_t used) {
          text +=
              side.partners[used] != none ? identity(side, used) : digest(side, used, depth + 1);
        });
    return side.digests[item] = fingerprint(text);
  }

  std::string signature(Side& side, std::size_t item, Evidence evidence) {
    std::string text = digest(side, item);
    if (evidence == Evidence::content) return text;
    std::vector<std::string> users;
    for (const auto& [user, position] : side.users[item]) {
      users.push_back(
          joined({side.partners[user] != none ? identity(side, user) : digest(side, user), ":",
                  std::to_string(position)}));
    }
    std::sort(users.begin(), users.end());
    for (const std::string& user : users) text += ' ' + user;
    if (evidence >= Evidence::key) text += keys_in(side.items[item].place);
    return evidence == Evidence::name ? text + side.items[item].name : text;
  }

  static std::string keys_in(const InstanceAddress& address) {
    std::string keys;
    for (const InstanceAddress::Step& step : address.steps) keys += step.key;
    return keys;
  }

  std::vector<Group> grouped(Evidence evidence) {
    std::map<std::string, Group> groups;
    for (Side* side : {&before_, &after_}) {
      side->digests.assign(side->items.size(), {});
      for (std::size_t item = 0; item < side->items.size(); ++item) {
        if (!side->is_open(item) || side->items[item].kind == "output") continue;
        Group& group = groups[signature(*side, item, evidence)];
        (side == &before_ ? group.before : group.after).push_back(item);
      }
    }
    std::vector<Group> both;
    for (auto& [text, group] : groups)
      if (!group.before.empty() && !group.after.empty()) both.push_back(std::move(group));
    return both;
  }

  Side before_;
  Side after_;
  std::vector<Evidence> evidence_;
};

}  // namespace tfpp::detail
