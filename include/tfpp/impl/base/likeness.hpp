// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

/// Pairs the siblings of a changed sequence with those of the original that they are most like.
namespace tfpp::detail {

/// What a sibling is made of. Only words count, so quotes, spaces and order do not.
class WordHashes {
 public:
  WordHashes() = default;
  /// @param ignored A text whose words do not count. It must outlive this object.
  explicit WordHashes(std::string_view ignored) noexcept : ignored_(ignored) {}

  /// Adds a text, and the name that it has within the sibling, which may be empty.
  void add(std::string_view name, std::string_view text) {
    const std::uint64_t start = hashed(0, name);
    if (!name.empty()) hashes_.push_back(start);
    std::uint64_t whole = start + 1;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
      end = begin;
      while (end < text.size() && is_in_word(text[end])) ++end;
      if (end == begin) continue;
      const std::string_view word = text.substr(begin, end - begin);
      if (is_ignored(word)) continue;
      hashes_.push_back(hashed(start, word));
      whole = hashed(whole, word);
    }
    hashes_.push_back(whole);
  }

  [[nodiscard]] const PlainArray<std::uint64_t>& hashes() const noexcept { return hashes_; }

  /// Returns one hash for all the words.
  [[nodiscard]] std::uint64_t sum() const noexcept {
    std::uint64_t sum = 0;
    for (const std::uint64_t hash : hashes_) sum += hash ^ (hash >> 29U);
    return sum;
  }

 private:
  static bool is_in_word(char c) noexcept {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           static_cast<unsigned char>(c) >= 0x80;
  }

  [[nodiscard]] bool is_ignored(std::string_view word) const noexcept {
    for (std::size_t at = 0; (at = ignored_.find(word, at)) != std::string_view::npos; ++at) {
      const std::size_t end = at + word.size();
      if ((at == 0 || !is_in_word(ignored_[at - 1])) &&
          (end == ignored_.size() || !is_in_word(ignored_[end])))
        return true;
    }
    return false;
  }

  static std::uint64_t hashed(std::uint64_t before, std::string_view text) noexcept {
    return fnv1a(text, 31 * before + fnv_basis);
  }

  std::string_view ignored_{};
  PlainArray<std::uint64_t> hashes_{};
};

/// For each changed sibling, the index of its original. At most one of the two members has it.
struct Pairs {
  /// The pairs that have kept their order.
  Matches in_order{};
  /// Those that have overtaken others.
  Matches moved{};
};

/// The two versions of a sequence.
struct Siblings {
  std::size_t old_count = 0;
  std::size_t new_count = 0;
  /// Takes an old and a new index.
  FunctionRef<bool(std::size_t, std::size_t)> are_same;
  FunctionRef<void(std::size_t, WordHashes&)> describe_old;
  FunctionRef<void(std::size_t, WordHashes&)> describe_new;
};

/// Finds the pairs of siblings that share rare traits; see `pair_by_likeness`.
class AlikePairs {
 public:
  /// A trait with more owners says little. Leaving it out keeps the time near linear.
  static constexpr std::size_t most_owners = 12;

  struct Pair {
    std::uint32_t old_index = 0;
    std::uint32_t new_index = 0;
    /// From 0 to 1.
    double likeness = 0;
  };

  /// @param matches the siblings that need no partner any more
  AlikePairs(const Siblings& siblings, const Matches& matches)
      : old_count_(siblings.old_count), weights_(siblings.old_count + siblings.new_count) {
    const std::vector<bool> is_taken = Alignment::taken(old_count_, matches);
    for (std::size_t i = 0; i < old_count_; ++i)
      if (!is_taken[i]) add_owner(siblings.describe_old, i, i);
    for (std::size_t j = 0; j < matches.size(); ++j)
      if (matches[j] == unmatched) add_owner(siblings.describe_new, j, old_count_ + j);
  }

  /// Returns the pairs, the most alike first.
  [[nodiscard]] PlainArray<Pair> find() && {
    // The sort is stable, so the owners of each trait stay in order.
    sort(owned_, [](const Owned& a, const Owned& b) { return a.trait < b.trait; });
    std::vector<std::size_t> owners;
    for (std::size_t at = 0; at < owned_.size(); ++at) {
      if (owners.empty() || owners.back() != owned_[at].owner) owners.push_back(owned_[at].owner);
      if (at + 1 != owned_.size() && owned_[at + 1].trait == owned_[at].trait) continue;
      share_trait(owners);
      owners.clear();
    }
    PlainArray<Pair> pairs = summed_shares();
    sort(pairs, [](const Pair& a, const Pair& b) {
      if (a.likeness > b.likeness || a.likeness < b.likeness) return a.likeness > b.likeness;
      return distance_of(a) < distance_of(b);
    });
    return pairs;
  }

 private:
  struct Owned {
    std::uint64_t trait;
    /// An old index, or a new one after all of those.
    std::size_t owner;
  };

  static std::uint32_t distance_of(const Pair& pair) noexcept {
    if (pair.old_index < pair.new_index) return pair.new_index - pair.old_index;
    return pair.old_index - pair.new_index;
  }

  void add_owner(FunctionRef<void(std::size_t, WordHashes&)> describe, std::size_t index,
                 std::size_t owner) {
    WordHashes traits;
    describe(index, traits);
    for (const std::uint64_t trait : traits.hashes()) owned_.push_back({trait, owner});
  }

  /// The fewer siblings have a trait, the more it weighs.
  void share_trait(const std::vector<std::size_t>& owners) {
    const double weight = owners.size() == 1 ? 1 : 2 / static_cast<double>(owners.size());
    for (const std::size_t owner : owners) weights_[owner] += weight;
    if (owners.size() > most_owners) return;
    for (const std::size_t old : owners) {
      for (const std::size_t now : owners) {
        if (old >= old_count_ || now < old_count_) continue;
        shares_.push_back({static_cast<std::uint32_t>(old),
                           static_cast<std::uint32_t>(now - old_count_), weight});
      }
    }
  }

  /// The likeness is the product of the parts that the two siblings have in common.
  PlainArray<Pair> summed_shares() {
    sort(shares_, [](const Pair& a, const Pair& b) {
      return a.old_index != b.old_index ? a.old_index < b.old_index : a.new_index < b.new_index;
    });
    PlainArray<Pair> pairs;
    for (const Pair& share : shares_) {
      if (pairs.empty() || pairs.back().old_index != share.old_index ||
          pairs.back().new_index != share.new_index)
        pairs.push_back({share.old_index, share.new_index, 0});
      pairs.back().likeness += share.likeness;
    }
    for (Pair& pair : pairs) {
      const double shared = pair.likeness;
      pair.likeness =
          shared / weights_[pair.old_index] * shared / weights_[old_count_ + pair.new_index];
    }
    return pairs;
  }

  std::size_t old_count_;
  LeanVector<double> weights_;
  PlainArray<Owned> owned_{};
  PlainArray<Pair> shares_{};
};

/// Returns `added` without the pairs that cross one of `fixed`, or more of each other than needed.
inline Matches without_crossings(Matches added, const Matches& fixed) {
  std::uint32_t bound = 0;
  for (std::size_t j = 0; j < added.size(); ++j) {
    if (fixed[j] != unmatched) bound = fixed[j];
    if (added[j] < bound) added[j] = unmatched;
  }
  bound = unmatched;
  for (std::size_t j = added.size(); j-- != 0;) {
    if (fixed[j] != unmatched) bound = fixed[j];
    if (added[j] > bound) added[j] = unmatched;
  }
  const std::vector<bool> stays = Alignment::staying(added);
  for (std::size_t j = 0; j < added.size(); ++j)
    if (!stays[j]) added[j] = unmatched;
  return added;
}

/// Adds the pairs of siblings that are alike to `pairs`, which has those that are the same.
inline void pair_alike(const Siblings& siblings, Pairs& pairs) {
  constexpr double least_to_pair = 0.04;
  constexpr double least_to_move = 0.25;
  Matches alike(siblings.new_count, unmatched);
  std::vector<bool> is_taken(siblings.old_count);
  for (const AlikePairs::Pair& pair : AlikePairs(siblings, pairs.in_order).find()) {
    if (pair.likeness < least_to_pair) break;
    if (is_taken[pair.old_index] || alike[pair.new_index] != unmatched) continue;
    is_taken[pair.old_index] = true;
    alike[pair.new_index] = pair.old_index;
    if (pair.likeness >= least_to_move) pairs.moved[pair.new_index] = pair.old_index;
  }
  alike = without_crossings(alike, pairs.in_order);
  for (std::size_t j = 0; j < alike.size(); ++j) {
    if (alike[j] == unmatched) continue;
    pairs.in_order[j] = alike[j];
    pairs.moved[j] = unmatched;
  }
}

/// Pairs the siblings that are the same, then those that are most alike, and then the rest by
/// position. Takes O(n log n) time in their total size, apart from `Alignment`'s bounded table.
inline Pairs pair_by_likeness(const Siblings& siblings) {
  if (siblings.old_count == 1 && siblings.new_count == 1) return {{0}, {unmatched}};
  Pairs pairs{Alignment::common(siblings.old_count, siblings.new_count, siblings.are_same),
              Matches(siblings.new_count, unmatched)};
  std::size_t count = 0;
  for (const std::uint32_t match : pairs.in_order) count += match == unmatched ? 0 : 1;
  if (count == siblings.old_count || count == siblings.new_count) return pairs;
  pair_alike(siblings, pairs);
  Alignment::pair_by_position(siblings.old_count, pairs.in_order, pairs.moved);
  return pairs;
}

}  // namespace tfpp::detail
