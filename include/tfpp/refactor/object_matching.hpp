// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/refactor/addresses.hpp>
#include <tfpp/refactor/inventory.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
           (begin = content.find(Inventory::mark_begin)) != std::string_view::npos;) {
        const std::size_t end =
            std::min(content.find(Inventory::mark_end, begin), content.size() - 1);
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
    /// Whether a `removed` or `import` block says that the object has no partner.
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

  /// Pairs the objects by address only.
  ObjectMatching(const Inventory& before, const Inventory& after)
      : before_(before), after_(after), evidence_(before_.items.size()) {
    const MoveChains chains(after.statements());
    for (std::size_t i = 0; i < before_.items.size(); ++i) {
      const std::optional<std::string> address = chains.destination(before_.items[i].address);
      before_.is_excluded[i] = !address;
      const std::size_t partner = address ? find_instance(*address) : none;
      if (partner != none && after_.is_open(partner)) pair(i, partner, Evidence::address);
    }
    for (const auto& [from, to] : after.statements())
      if (from.empty() && after_.find(to) != none) after_.is_excluded[after_.find(to)] = true;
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

  [[nodiscard]] const Side& before() const noexcept { return before_; }
  [[nodiscard]] const Side& after() const noexcept { return after_; }
  [[nodiscard]] Evidence evidence(std::size_t before) const noexcept { return evidence_[before]; }

 private:
  /// Terraform moves a resource to `[0]` and back by itself when `count` is added or removed.
  [[nodiscard]] std::size_t find_instance(const std::string& address) const {
    const std::string_view stem = std::string_view(address).substr(
        0, address.ends_with(']') ? address.rfind('[') : address.size());
    const bool is_first = stem.size() == address.size() || address.ends_with("[0]");
    for (const std::string& candidate :
         {address, joined({stem, "[*]"}), joined({stem, is_first ? "[0]" : "[*]"}),
          is_first ? std::string(stem) : address}) {
      const std::size_t found = after_.find(candidate);
      if (found != none &&
          (candidate == address || !after_.items[found].kind.starts_with("module ")))
        return found;
    }
    return none;
  }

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
    if (evidence >= Evidence::key) text += keys_in(side.items[item].address);
    return evidence == Evidence::name ? text + side.items[item].name : text;
  }

  static std::string keys_in(std::string_view address) {
    std::string keys;
    std::size_t begin = 0;
    for (const std::size_t end : address_steps(address)) {
      if (address[begin] == '[') keys += address.substr(begin, end - begin);
      begin = end;
    }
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
