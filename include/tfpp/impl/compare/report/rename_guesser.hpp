// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/compare/report/common_affixes.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace tfpp::detail {

/// A block, an object or a local value that only one of two versions has.
struct RenameCandidate {
  /// Why two are paired.
  enum class Evidence : std::uint8_t {
    address,      ///< It is the same block in another file.
    moved_block,  ///< A `moved` block says so.
    pattern,      ///< Many names have changed in the same way.
    content,      ///< No other block fits as well.
    guess,        ///< Another block fits as well.
  };

  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  bool is_added = false;
  /// Only candidates of one type are paired.
  std::string type{};
  /// It is empty if the block has no name of its own.
  std::string name{};
  bool has_body = true;
  /// The index of the candidate that this one is paired with.
  std::size_t partner = none;
  /// Only the added candidate of a pair has it.
  Evidence evidence = Evidence::guess;
  /// False if a `moved` block says where it has gone, or if nothing tells which of several is
  /// meant.
  bool may_be_paired = true;
};

/// Guesses which added candidates are removed ones under a new name, for reports and for saves. It
/// uses a change that many names share first, then equal contents, and then similar contents.
class RenameGuesser {
 public:
  /// Adds the words in the contents of the candidate with this index.
  using AddWords = FunctionRef<void(std::size_t, WordHashes&)>;
  /// Says which of two candidates of one version is written first.
  using Order = FunctionRef<bool(std::size_t, std::size_t)>;

  /// Gives partners to those that have none. Takes O(n log n) time in their total size.
  static void pair(LeanVector<RenameCandidate*> all, AddWords add_words, Order comes_before) {
    std::size_t added = 0;
    for (const RenameCandidate* one : all) added += one->is_added ? 1 : 0;
    if (added == 0 || added == all.size()) return;
    RenameGuesser guesser(std::move(all), add_words, comes_before);
    guesser.pair_by_affixes();
    guesser.pair_equal();
    guesser.pair_similar();
    // With fewer blocks left, the words that two of them share are rarer, and weigh more.
    guesser.pair_similar();
  }

 private:
  using Evidence = RenameCandidate::Evidence;
  using Indexes = PlainArray<std::size_t>;

  /// Some blocks of each version, in the order of their documents.
  struct Candidates {
    Indexes olds{};
    Indexes news{};
  };

  RenameGuesser(LeanVector<RenameCandidate*> all, AddWords add_words, Order comes_before)
      : all_(std::move(all)), add_words_(add_words), comes_before_(comes_before) {}

  [[nodiscard]] RenameCandidate& at(std::size_t index) const noexcept { return *all_[index]; }

  [[nodiscard]] bool needs_partner(std::size_t index) const noexcept {
    const RenameCandidate& block = at(index);
    return block.partner == RenameCandidate::none && block.may_be_paired && !block.name.empty();
  }

  [[nodiscard]] bool may_pair(std::size_t old_index, std::size_t new_index) const noexcept {
    return needs_partner(old_index) && needs_partner(new_index) &&
           at(old_index).type == at(new_index).type;
  }

  void link(std::size_t old_index, std::size_t new_index, Evidence evidence) const noexcept {
    at(old_index).partner = new_index;
    at(new_index).partner = old_index;
    at(new_index).evidence = evidence;
  }

  /// Pairs the proposals with the highest score first. If a block has several of one score, its
  /// pair is a guess.
  void pair_by_score(PlainArray<ProposedRename> all) {
    sort(all, [](const ProposedRename& a, const ProposedRename& b) { return a.score > b.score; });
    for (std::size_t first = 0, end = 0; first < all.size(); first = end) {
      LeanMap<std::size_t, LeanSet<std::size_t>> partners;
      for (; end < all.size() && all[end].score == all[first].score; ++end) {
        if (!may_pair(all[end].old_index, all[end].new_index)) continue;
        partners[all[end].old_index].insert(all[end].new_index);
        partners[all[end].new_index].insert(all[end].old_index);
      }
      for (std::size_t i = first; i < end; ++i) {
        const auto [old_index, new_index, score, is_pattern] = all[i];
        if (!may_pair(old_index, new_index)) continue;
        Evidence evidence = is_pattern ? Evidence::pattern : Evidence::content;
        if (partners[old_index].size() + partners[new_index].size() > 2) evidence = Evidence::guess;
        link(old_index, new_index, evidence);
      }
    }
  }

  /// The words include the type of a block, but not its name.
  void describe(std::size_t index, WordHashes& words) const {
    words.add(at(index).type, "");
    add_words_(index, words);
  }

  void pair_by_affixes() {
    CommonAffixes affixes;
    for (std::size_t index = 0; index < all_.size(); ++index) {
      if (!needs_partner(index)) continue;
      const RenameCandidate& block = at(index);
      WordHashes words(block.name);
      describe(index, words);
      affixes.add(index, block.is_added, block.type, block.name, words.sum());
    }
    pair_by_score(affixes.proposals());
  }

  /// Equal values are too common to say that a local value was renamed.
  [[nodiscard]] Indexes unpaired_blocks() const {
    Indexes indexes;
    for (std::size_t index = 0; index < all_.size(); ++index)
      if (needs_partner(index) && at(index).has_body) indexes.push_back(index);
    return indexes;
  }

  [[nodiscard]] Candidates by_version(const Indexes& indexes) const {
    Candidates out;
    for (const std::size_t index : indexes)
      if (needs_partner(index)) (at(index).is_added ? out.news : out.olds).push_back(index);
    return out;
  }

  /// Returns the pairs that share rare words, the most alike first, with indexes of `all_`.
  static PlainArray<AlikePairs::Pair> alike(const Candidates& among,
                                            FunctionRef<void(std::size_t, WordHashes&)> describe) {
    if (among.olds.empty() || among.news.empty()) return {};
    const auto never = [](std::size_t /*old_index*/, std::size_t /*new_index*/) { return false; };
    const auto old_words = [&](std::size_t i, WordHashes& out) { describe(among.olds[i], out); };
    const auto new_words = [&](std::size_t j, WordHashes& out) { describe(among.news[j], out); };
    const Siblings siblings{among.olds.size(), among.news.size(), never, old_words, new_words};
    PlainArray<AlikePairs::Pair> pairs =
        AlikePairs(siblings, Matches(among.news.size(), unmatched)).find();
    for (AlikePairs::Pair& pair : pairs) {
      pair.old_index = static_cast<std::uint32_t>(among.olds[pair.old_index]);
      pair.new_index = static_cast<std::uint32_t>(among.news[pair.new_index]);
    }
    return pairs;
  }

  /// Returns how many words of the old name the new one has too.
  [[nodiscard]] std::size_t shared_words(const AlikePairs::Pair& pair) const {
    WordHashes all;
    WordHashes others(at(pair.new_index).name);
    all.add({}, at(pair.old_index).name);
    others.add({}, at(pair.old_index).name);
    return all.hashes().size() - others.hashes().size();
  }

  void pair_equal() {
    LeanMap<std::uint64_t, Indexes> by_content;
    for (const std::size_t index : unpaired_blocks()) {
      WordHashes words;
      describe(index, words);
      by_content[words.sum()].push_back(index);
    }
    for (auto& [content, indexes] : by_content) {
      sort(indexes, [&](std::size_t a, std::size_t b) {
        if (at(a).is_added != at(b).is_added) return at(b).is_added;
        return comes_before_(a, b);
      });
      pair_among_equal(indexes);
    }
  }

  /// Pairs equal blocks by the words of their names, and then by their positions.
  void pair_among_equal(const Indexes& indexes) {
    const auto words_of_name = [&](std::size_t index, WordHashes& words) {
      words.add({}, at(index).name);
    };
    PlainArray<ProposedRename> proposals;
    for (const AlikePairs::Pair& pair : alike(by_version(indexes), words_of_name))
      proposals.push_back({pair.old_index, pair.new_index, shared_words(pair)});
    pair_by_score(proposals);

    const auto [olds, news] = by_version(indexes);
    if (olds.empty() || news.empty()) return;
    const Evidence evidence = indexes.size() == 2 ? Evidence::content : Evidence::guess;
    for (std::size_t i = 0; olds.size() == news.size() && i < olds.size(); ++i)
      if (may_pair(olds[i], news[i])) link(olds[i], news[i], evidence);
    for (const std::size_t index : indexes) at(index).may_be_paired = false;
  }

  void pair_similar() {
    constexpr double least_likeness = 0.3;
    constexpr double weight_of_shared_word = 0.15;
    const auto words_of_block = [&](std::size_t index, WordHashes& words) {
      describe(index, words);
    };
    PlainArray<AlikePairs::Pair> pairs;
    for (AlikePairs::Pair pair : alike(by_version(unpaired_blocks()), words_of_block)) {
      if (pair.likeness < least_likeness) continue;
      pair.likeness += weight_of_shared_word * static_cast<double>(shared_words(pair));
      pairs.push_back(pair);
    }
    sort(pairs, [](const AlikePairs::Pair& a, const AlikePairs::Pair& b) {
      return a.likeness > b.likeness;
    });
    PlainArray<ProposedRename> proposals;
    std::size_t score = pairs.size();
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      constexpr double rounding = 1e-9;
      if (i != 0 && pairs[i - 1].likeness - pairs[i].likeness > rounding) --score;
      proposals.push_back({pairs[i].old_index, pairs[i].new_index, score});
    }
    pair_by_score(proposals);
  }

  LeanVector<RenameCandidate*> all_;
  AddWords add_words_;
  Order comes_before_;
};

}  // namespace tfpp::detail
