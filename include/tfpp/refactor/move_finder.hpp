// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/refactor/object_matching.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Turns pairs of objects into as few moves as possible: one for a whole module or resource if all
/// of its instances went the same way.
class MoveFinder {
 public:
  MoveFinder(const Inventory& before, const Inventory& after)
      : matching_(before, after),
        ties_(matching_.pair_by_content()),
        old_(contents_of(before)),
        new_(contents_of(after)) {}

  [[nodiscard]] MoveSuggestions run() {
    MoveSuggestions out;
    const auto& items = matching_.before().items;
    std::vector<bool> is_moved(items.size());
    for (std::size_t item = 0; item < items.size(); ++item) {
      const std::size_t partner = matching_.before().partners[item];
      if (is_moved[item] || !items[item].has_state || partner == ObjectMatching::none ||
          matching_.evidence(item) == Evidence::address)
        continue;
      const std::string& target = matching_.after().items[partner].address;
      std::optional<SuggestedMove> move = widest_move(items[item].address, target);
      if (!move) {
        out.refused.push_back({items[item].address, {target}, "its instance keys are unknown"});
        continue;
      }
      is_moved[item] = true;
      if (move->from != items[item].address || new_.find(move->from) == new_.end())
        for (const std::size_t inner : old_.at(move->from)) is_moved[inner] = true;
      move->reason = reason_for(matching_.evidence(item));
      out.moves.push_back(*std::move(move));
    }
    for (const ObjectMatching::Group& tie : ties_) refuse(tie, is_moved, out.refused);
    std::sort(out.refused.begin(), out.refused.end(),
              [](const auto& a, const auto& b) { return a.from < b.from; });
    return out;
  }

 private:
  using Evidence = ObjectMatching::Evidence;
  /// The items inside each address that a `moved` block can name.
  using Contents = std::map<std::string, std::vector<std::size_t>, std::less<>>;

  static Contents contents_of(const Inventory& inventory) {
    Contents contents;
    for (const std::string& module : inventory.modules()) contents.try_emplace(module);
    for (std::size_t item = 0; item < inventory.items().size(); ++item) {
      const std::string& address = inventory.items()[item].address;
      for (const std::size_t end : address_steps(address))
        contents[address.substr(0, end)].push_back(item);
    }
    return contents;
  }

  std::optional<SuggestedMove> widest_move(const std::string& from, const std::string& to) {
    const std::vector<std::size_t> targets = address_steps(to);
    for (const std::size_t end : address_steps(from)) {
      const std::string_view rest = std::string_view(from).substr(end);
      if (!to.ends_with(rest) ||
          std::find(targets.begin(), targets.end(), to.size() - rest.size()) == targets.end())
        continue;
      SuggestedMove move{from.substr(0, end), to.substr(0, to.size() - rest.size())};
      if (has_unknown_key(move.from) || has_unknown_key(move.to)) break;
      if (rest.empty() || moves_whole(move.from, move.to)) return move;
    }
    return std::nullopt;
  }

  static bool has_unknown_key(std::string_view address) {
    const std::vector<std::size_t> ends = address_steps(address);
    return std::any_of(ends.begin(), ends.end(),
                       [&](std::size_t end) { return address.substr(0, end).ends_with("[*]"); });
  }

  /// Returns whether `from` is gone, `to` is new, and no pair contradicts the move.
  bool moves_whole(const std::string& from, const std::string& to) {
    if (new_.contains(from) || old_.contains(to)) return false;
    const auto [verdict, is_new] = verdicts_.try_emplace({from, to}, false);
    if (is_new) {
      verdict->second = agree(matching_.before(), old_.at(from), from, matching_.after(), to) &&
                        agree(matching_.after(), new_.at(to), to, matching_.before(), from);
    }
    return verdict->second;
  }

  static bool agree(const ObjectMatching::Side& side, const std::vector<std::size_t>& items,
                    std::string_view prefix, const ObjectMatching::Side& other,
                    std::string_view other_prefix) {
    return std::all_of(items.begin(), items.end(), [&](std::size_t item) {
      const std::string_view rest =
          std::string_view(side.items[item].address).substr(prefix.size());
      return !side.items[item].has_state || side.is_open(item) ||
             (!side.is_excluded[item] &&
              other.items[side.partners[item]].address == joined({other_prefix, rest}));
    });
  }

  static std::string reason_for(Evidence evidence) {
    constexpr std::string_view reasons[] = {
        "", "same content", "same content, and used in the same places",
        "same content and instance key", "same content and name"};
    return std::string(reasons[static_cast<std::size_t>(evidence)]);
  }

  void refuse(const ObjectMatching::Group& tie, const std::vector<bool>& is_moved,
              std::vector<RefusedMove>& out) const {
    constexpr std::size_t most_candidates = 10;
    std::vector<std::string> candidates;
    for (std::size_t i = 0; i < tie.after.size() && i < most_candidates; ++i)
      candidates.push_back(matching_.after().items[tie.after[i]].address);
    for (const std::size_t item : tie.before) {
      if (is_moved[item] || !matching_.before().items[item].has_state) continue;
      out.push_back({matching_.before().items[item].address, candidates,
                     tie.after.size() > 1 ? "several new objects have its content"
                                          : "several old objects have that content"});
    }
  }

  ObjectMatching matching_;
  std::vector<ObjectMatching::Group> ties_;
  Contents old_;
  Contents new_;
  std::map<std::pair<std::string, std::string>, bool> verdicts_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
