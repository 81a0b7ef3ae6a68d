// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/report/rename_guesser.hpp>
#include <tfpp/impl/tools/moves/outcome.hpp>
#include <tfpp/impl/tools/moves/replaced_words.hpp>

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

/// Returns the index of each new candidate by that of its old one, unless another fits as well.
inline std::map<std::size_t, std::size_t> clear_renames(std::vector<RenameCandidate> all,
                                                        RenameGuesser::AddWords add_words) {
  LeanVector<RenameCandidate*> candidates;
  candidates.reserve(all.size());
  for (RenameCandidate& one : all) candidates.push_back(&one);
  RenameGuesser::pair(std::move(candidates), add_words,
                      [](std::size_t a, std::size_t b) { return a < b; });
  std::map<std::size_t, std::size_t> out;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all[i].is_added && all[i].evidence != RenameCandidate::Evidence::guess)
      out.emplace(all[i].partner, i);
  return out;
}

/// What may have become of an object whose address is gone.
struct LikelyRename {
  std::string from{};
  /// Empty if no new object is clearly the best.
  std::string to{};
  /// In that case, the first few new objects of its type.
  std::vector<std::string> candidates{};
};

/// Pairs each object whose address is gone with the new one of its type that is most like it. The
/// two differ in content, so only the user can say whether they are one.
class LikelyRenames {
 public:
  using Filter = FunctionRef<bool(const InventoryItem&)>;

  /// No answer of the user changes the first guesses, so accepting a loss leads to no new question
  /// about that object.
  /// @param outcome Must outlive this object.
  /// @param is_given_up Says which old items get no partner, whatever they are like.
  /// @param may_be_lost Says which make way for the others, unless they are the best.
  LikelyRenames(const MoveOutcome& outcome, Filter is_given_up, Filter may_be_lost)
      : matching_(outcome.matching()) {
    const ObjectMatching::Side& before = matching_.before();
    const ObjectMatching::Side& after = matching_.after();
    for (std::size_t i = 0; i < before.items.size(); ++i) {
      if (before.items[i].has_state && before.partners[i] == ObjectMatching::none &&
          outcome.fate_of(i).kind == MoveOutcome::Kind::gone)
        gone_.insert(i);
    }
    for (std::size_t i = 0; i < after.items.size() && !gone_.empty(); ++i)
      if (after.items[i].has_state && after.is_open(i)) added_.insert(i);
    guess();
    const std::size_t count = gone_.size() + pairs_.size();
    for (const auto& [item, heir] : pairs_)
      if (is_given_up(before.items[item])) added_.insert(heir);
    std::erase_if(pairs_, [&](const auto& pair) { return added_.contains(pair.second); });
    std::erase_if(gone_, [&](std::size_t item) { return may_be_lost(before.items[item]); });
    if (gone_.size() + pairs_.size() != count) guess();
  }

  /// Returns the index of each new item by that of its old one.
  [[nodiscard]] const std::map<std::size_t, std::size_t>& pairs() const noexcept { return pairs_; }

  /// Returns the renames by the address of the old item, with those that have only candidates.
  [[nodiscard]] std::map<std::string, LikelyRename> by_address() const {
    constexpr std::size_t most_candidates = 5;
    const std::vector<InventoryItem>& olds = matching_.before().items;
    const std::vector<InventoryItem>& news = matching_.after().items;
    std::map<std::string, LikelyRename> out;
    for (const auto& [from, to] : pairs_)
      out[olds[from].address] = {movable_address(olds[from]), movable_address(news[to])};
    std::map<std::string, std::vector<std::string>> by_type;
    for (const std::size_t i : added_) {
      std::vector<std::string>& others = by_type[type_of(news[i])];
      if (others.size() <= most_candidates)
        others.push_back(others.size() == most_candidates ? "another one"
                                                          : movable_address(news[i]));
    }
    for (const std::size_t i : gone_)
      if (const auto others = by_type.find(type_of(olds[i])); others != by_type.end())
        out[olds[i].address] = {movable_address(olds[i]), {}, others->second};
    return out;
  }

  /// Returns the names of the arguments in which an old item differs from its partner.
  static std::set<std::string> changed_arguments(const ObjectMatching& matching, std::size_t item) {
    std::map<std::string, std::pair<std::string, std::string>> arguments;
    const auto add = [&](bool is_added, std::size_t index) {
      for_each_leaf(content_of(matching, is_added, index),
                    [&](const std::vector<std::string_view>& keys, std::string_view value) {
                      auto& both = arguments[std::string(keys.front())];
                      std::string& text = is_added ? both.second : both.first;
                      for (const std::string_view key : keys) (text += key) += '.';
                      (text += value) += '\n';
                    });
    };
    add(/*is_added=*/false, item);
    add(/*is_added=*/true, matching.before().partners[item]);
    std::set<std::string> out;
    for (const auto& [name, both] : arguments)
      if (both.first != both.second && !name.empty()) out.insert(name);
    return out;
  }

 private:
  /// The indexes of some items, by their last keys.
  using Instances = std::map<std::string_view, std::size_t>;

  static std::string type_of(const InventoryItem& item) {
    return item.is_object() ? item.kind : item.kind + " without instances";
  }

  /// Returns the names and keys in an address.
  static std::string name_of(const InstanceAddress& address) {
    std::string out;
    for (const InstanceAddress::Step& step : address.steps)
      out += joined({out.empty() ? "" : ".", step.name.substr(step.name.rfind('.') + 1), step.key});
    return out;
  }

  /// Returns the content of an item, with references that are equal in both versions.
  static std::string content_of(const ObjectMatching& matching, bool is_added, std::size_t index) {
    const ObjectMatching::Side& side = is_added ? matching.after() : matching.before();
    std::string out;
    side.for_each_part(
        side.items[index].content, [&](std::string_view plain) { out += plain; },
        [&](std::size_t used) {
          const std::size_t partner = side.partners[used];
          out += partner == ObjectMatching::none
                     ? side.items[used].kind
                     : matching.after().items[is_added ? used : partner].address;
        });
    return out;
  }

  void guess() {
    if (gone_.empty() || added_.empty()) return;
    // The instances of a renamed block keep their keys, whatever their arguments are.
    pair_up(/*by_block=*/true);
    pair_up(/*by_block=*/false);
    follow_others();
  }

  void pair(std::size_t item, std::size_t heir) {
    pairs_.emplace(item, heir);
    gone_.erase(item);
    added_.erase(heir);
  }

  /// If `cart` has become `basket`, then `cart_password` is `basket_password`, although all
  /// passwords are alike.
  void follow_others() {
    const ObjectMatching::Side& before = matching_.before();
    const ObjectMatching::Side& after = matching_.after();
    WordReplacements words;
    for (std::size_t i = 0; i < before.items.size(); ++i) {
      const std::size_t heir = pairs_.contains(i) ? pairs_.at(i) : before.partners[i];
      if (heir != ObjectMatching::none)
        words.add(before.items[i].address, after.items[heir].address);
    }
    for (const std::size_t item : std::set(gone_)) {
      for (const std::string& address : words.applied_to(before.items[item].address)) {
        const std::size_t heir = after.find(address);
        if (gone_.contains(item) && added_.contains(heir) &&
            after.items[heir].kind == before.items[item].kind)
          pair(item, heir);
      }
    }
  }

  /// Pairs the blocks that have several of the items, or else single items.
  void pair_up(bool by_block) {
    std::vector<RenameCandidate> candidates;
    std::vector<Instances> instances;
    for (const bool is_added : {false, true}) {
      const auto& items = (is_added ? matching_.after() : matching_.before()).items;
      std::map<InstanceAddress, Instances> all;
      for (const std::size_t i : is_added ? added_ : gone_) {
        const InstanceAddress& place = items[i].place;
        all[by_block ? with_last_key(place, "") : place].emplace(
            by_block ? std::string_view(place.steps.back().key) : "", i);
      }
      for (auto& [address, own] : all) {
        if (by_block && own.size() == 1) continue;
        candidates.push_back({is_added, type_of(items[own.begin()->second]), name_of(address)});
        instances.push_back(std::move(own));
      }
    }
    const auto add_words = [&](std::size_t index, WordHashes& words) {
      for (const auto& [key, item] : instances[index]) {
        for_each_leaf(content_of(matching_, candidates[index].is_added, item),
                      [&](const std::vector<std::string_view>& keys, std::string_view value) {
                        std::string_view name;
                        for (const std::string_view one : keys) name = one.empty() ? name : one;
                        words.add(name, value);
                      });
      }
    };
    for (const auto& [from, to] : clear_renames(candidates, add_words)) {
      for (const auto& [key, item] : instances[from]) {
        const auto same = instances[to].find(key);
        if (same != instances[to].end()) pair(item, same->second);
      }
    }
  }

  const ObjectMatching& matching_;
  /// The items of each version that have no partner.
  std::set<std::size_t> gone_{};
  std::set<std::size_t> added_{};
  std::map<std::size_t, std::size_t> pairs_{};
};

}  // namespace tfpp::detail
