// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What one thing may have in common with another, each with a weight.
using Traits = std::map<std::string, std::size_t>;

/// Pairs old and new things that share more with each other than with any third. Takes linear time.
class BestPairs {
 public:
  /// The arguments must outlive this object.
  BestPairs(const std::vector<Traits>& before, const std::vector<Traits>& after)
      : before_(before), after_(after) {}

  /// Pairs two things for another reason.
  void add(std::size_t before, std::size_t after) {
    before_.is_taken[before] = true;
    after_.is_taken[after] = true;
    pairs_.emplace(before, after);
  }

  /// Returns the index of each new thing by that of its old partner.
  std::map<std::size_t, std::size_t> run() && {
    // A pair can leave only one of two equal choices to a third thing.
    constexpr int most_rounds = 4;
    for (int round = 0; round < most_rounds; ++round) {
      const std::size_t known = pairs_.size();
      for (std::size_t i = 0; i < before_.all.size(); ++i) {
        const auto best = before_.is_taken[i] ? std::nullopt : after_.best_for(before_.all[i]);
        if (best && before_.best_for(after_.all[*best]) == i) add(i, *best);
      }
      if (pairs_.size() == known) break;
    }
    return std::move(pairs_);
  }

 private:
  /// A trait that more things have is not used to find them.
  static constexpr std::size_t most_holders = 32;

  static std::size_t shared_by(const Traits& a, const Traits& b) {
    if (a.size() > b.size()) return shared_by(b, a);
    std::size_t sum = 0;
    for (const auto& [trait, weight] : a) sum += b.contains(trait) ? weight : 0;
    return sum;
  }

  struct Side {
    explicit Side(const std::vector<Traits>& things) : all(things), is_taken(things.size()) {
      for (std::size_t i = 0; i < all.size(); ++i)
        for (const auto& trait : all[i]) holders[trait.first].push_back(i);
    }

    /// Returns the only free thing among those that share the most with `one`.
    [[nodiscard]] std::optional<std::size_t> best_for(const Traits& one) const {
      std::set<std::size_t> compared;
      for (std::size_t i = 0; all.size() <= most_holders && i < all.size(); ++i) compared.insert(i);
      // The most that any of the others can share.
      std::size_t common = 0;
      for (const auto& [trait, weight] : one) {
        const auto found = holders.find(trait);
        if (found == holders.end()) continue;
        if (found->second.size() > most_holders) {
          common += weight;
        } else {
          compared.insert(found->second.begin(), found->second.end());
        }
      }
      std::size_t most = 0;
      std::vector<std::size_t> best;
      for (const std::size_t i : compared) {
        const std::size_t shared = shared_by(one, all[i]);
        if (shared > most) best.clear();
        most = (std::max)(most, shared);
        if (shared == most && !is_taken[i]) best.push_back(i);
      }
      if (best.size() != 1 || (compared.size() != all.size() && most <= common)) return {};
      return best.front();
    }

    const std::vector<Traits>& all;
    std::vector<bool> is_taken;
    std::unordered_map<std::string_view, std::vector<std::size_t>> holders{};
  };

  Side before_;
  Side after_;
  std::map<std::size_t, std::size_t> pairs_{};
};

}  // namespace tfpp::detail
