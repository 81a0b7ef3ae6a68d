// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/project/refactor/best_pairs.hpp>
#include <tfpp/impl/project/refactor/outcome.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns an item's address as a `moved` block can name it: without keys if any is open.
inline std::string movable_address(const InventoryItem& item) {
  return item.is_object() && !has_key(item.place, unknown_key) ? item.address
                                                               : item.place.without_keys().text();
}

/// What may have become of an object whose address is gone.
struct LikelyRename {
  std::string from{};
  /// Empty if no new object is clearly the best.
  std::string to{};
  /// In that case, the first few new objects of its type.
  std::vector<std::string> candidates{};
};

/// Pairs each object whose address is gone with the new one of its type that shares the most
/// arguments. The two differ in content, so only the user can say whether they are one.
class LikelyRenames {
 public:
  /// @param is_deleted Says which addresses the user has given up.
  /// @return The renames, by the address of the old item.
  static std::map<std::string, LikelyRename> of(const MoveOutcome& outcome,
                                                FunctionRef<bool(const std::string&)> is_deleted) {
    const Side& before = outcome.matching().before();
    const Side& after = outcome.matching().after();
    std::map<std::pair<std::string_view, bool>, std::pair<Objects, Objects>> kinds;
    for (std::size_t i = 0; i < after.items.size(); ++i) {
      const InventoryItem& item = after.items[i];
      if (item.has_state && after.partners[i] == ObjectMatching::none)
        kinds[{item.kind, item.is_object()}].second.add(item, traits_of(after, item, false));
    }
    for (std::size_t i = 0; i < before.items.size(); ++i) {
      const InventoryItem& item = before.items[i];
      const auto kind = kinds.find({item.kind, item.is_object()});
      if (kind != kinds.end() && before.partners[i] == ObjectMatching::none &&
          outcome.fate_of(i).kind == MoveOutcome::Kind::gone && !is_deleted(item.address))
        kind->second.first.add(item, traits_of(before, item, true));
    }
    std::map<std::string, LikelyRename> out;
    for (const auto& kind : kinds) pair_up(kind.second.first, kind.second.second, out);
    return out;
  }

 private:
  using Side = ObjectMatching::Side;

  /// Names and keys only decide between objects that share as many arguments.
  static constexpr std::size_t argument_weight = 1000;
  static constexpr std::size_t most_candidates = 5;

  struct Objects {
    std::vector<const InventoryItem*> items{};
    std::vector<Traits> traits{};

    void add(const InventoryItem& item, Traits own) {
      items.push_back(&item);
      traits.push_back(std::move(own));
    }
  };

  /// The blocks that have several of some objects.
  struct Blocks {
    explicit Blocks(const Objects& objects) {
      std::map<InstanceAddress, std::map<std::string_view, std::size_t>> all;
      for (std::size_t i = 0; i < objects.items.size(); ++i) {
        const InstanceAddress& place = objects.items[i]->place;
        all[with_last_key(place, "")].emplace(place.steps.back().key, i);
      }
      for (auto& [block, by_key] : all) {
        if (by_key.size() == 1) continue;
        Traits& own = traits.emplace_back();
        for (const auto& [key, i] : by_key) own.merge(Traits(objects.traits[i]));
        instances.push_back(std::move(by_key));
      }
    }

    std::vector<std::map<std::string_view, std::size_t>> instances{};
    std::vector<Traits> traits{};
  };

  /// Returns each value in the arguments with its path, and the parts of the address.
  static Traits traits_of(const Side& side, const InventoryItem& item, bool is_old) {
    std::string content;
    side.for_each_part(
        item.content, [&](std::string_view plain) { content += plain; },
        [&](std::size_t used) {
          const std::size_t partner = side.partners[used];
          content += partner == ObjectMatching::none ? side.items[used].kind
                                                     : std::to_string(is_old ? partner : used);
        });
    Traits out;
    for_each_leaf(content, [&](const std::string& leaf) { out.emplace(leaf, argument_weight); });
    for (const InstanceAddress::Step& step : item.place.steps) {
      out.emplace(step.key, 1);
      // A block keeps the end of its name if its scope is renamed.
      for (std::size_t at = 0; (at = step.name.find_first_of("._", at + 1)) != std::string::npos;)
        out.emplace('_' + step.name.substr(at + 1), 1);
    }
    return out;
  }

  static void pair_up(const Objects& before, const Objects& after,
                      std::map<std::string, LikelyRename>& out) {
    BestPairs objects(before.traits, after.traits);
    // The instances of a renamed block keep their keys, whatever their arguments are.
    const Blocks old_blocks(before);
    const Blocks new_blocks(after);
    for (const auto& [from, to] : BestPairs(old_blocks.traits, new_blocks.traits).run()) {
      for (const auto& [key, i] : old_blocks.instances[from])
        if (new_blocks.instances[to].contains(key))
          objects.add(i, new_blocks.instances[to].at(key));
    }
    const std::map<std::size_t, std::size_t> pairs = std::move(objects).run();
    std::set<std::size_t> taken;
    for (const auto& pair : pairs) taken.insert(pair.second);
    std::vector<std::string> others;
    for (std::size_t i = 0; i < after.items.size() && others.size() <= most_candidates; ++i) {
      if (!taken.contains(i))
        others.push_back(others.size() == most_candidates ? "another one"
                                                          : movable_address(*after.items[i]));
    }
    for (std::size_t i = 0; i < before.items.size(); ++i) {
      const InventoryItem& item = *before.items[i];
      if (const auto pair = pairs.find(i); pair != pairs.end()) {
        out[item.address] = {movable_address(item), movable_address(*after.items[pair->second])};
      } else if (!others.empty()) {
        out[item.address] = {movable_address(item), {}, others};
      }
    }
  }
};

}  // namespace tfpp::detail
