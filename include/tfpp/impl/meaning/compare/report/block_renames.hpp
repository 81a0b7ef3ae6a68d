// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/expr/visit.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/meaning/compare/alike_siblings.hpp>
#include <tfpp/impl/meaning/compare/report/common_affixes.hpp>
#include <tfpp/impl/meaning/compare/report/stated_moves.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Finds the added blocks that are removed ones under a new name, or in another file. It uses
/// `moved` blocks first, then a change that many names share, then equal contents, and then similar
/// contents.
class BlockRenames {
 public:
  /// Why two blocks are paired.
  enum class Evidence : std::uint8_t {
    address,      ///< It is the same block in another file.
    moved_block,  ///< A `moved` block says so.
    pattern,      ///< Many names have changed in the same way.
    content,      ///< No other block fits as well.
    guess,        ///< Another block fits as well.
  };

  struct Block {
    std::string address{};
    /// A block, or the value of a local value.
    NodeRef node{};
    bool is_added = false;
    std::size_t file = 0;
    /// Such as `resource kubernetes_secret`, without a version suffix.
    std::string type{};
    /// It is empty if the block has no name of its own.
    std::string name{};
    /// The index of the block that this one is paired with.
    std::size_t partner = none;
    Evidence evidence = Evidence::guess;
    /// False if a `moved` block says where it has gone, or if nothing tells which of several is
    /// meant.
    bool may_be_paired = true;
  };

  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  /// Adds a block or a local value that only one version of a file has, and returns its index.
  std::size_t add(const std::string& address, NodeRef node, bool is_added, std::size_t file) {
    (is_added ? added_ : removed_)[address] = blocks_.size();
    Block& block = blocks_.emplace_back(Block{address, node, is_added, file});
    if (node.as_block()) {
      set_type_and_name(block, node.as_block());
    } else {
      block.type = "local";
      block.name = address.substr(block.type.size() + 1);
    }
    return blocks_.size() - 1;
  }

  /// Pairs the blocks. Takes O(n log n) time in their total size.
  void pair(const StatedMoves& moves) {
    for (const auto& [address, index] : removed_) {
      const std::size_t same = index_in(added_, address);
      if (same != none && blocks_[same].file != blocks_[index].file)
        link(index, same, Evidence::address);
    }
    for (const auto& [address, index] : removed_) follow_moves(index, moves);
    pair_by_affixes();
    pair_equal();
    pair_similar();
    // With fewer blocks left, the words that two of them share are rarer, and weigh more.
    pair_similar();
  }

  [[nodiscard]] const Block& operator[](std::size_t index) const noexcept { return blocks_[index]; }

  /// Returns whether the block at the address `from` is paired with the one at `to`.
  [[nodiscard]] bool is_rename(std::string_view from, std::string_view to) const {
    const std::size_t index = index_in(removed_, from);
    return index != none && blocks_[index].partner != none &&
           blocks_[blocks_[index].partner].address == to;
  }

  /// Returns the source of an old expression, with the new addresses of the renamed blocks.
  [[nodiscard]] std::string with_new_addresses(std::string_view source,
                                               const SyntaxTree& tree) const {
    std::string out;
    std::size_t copied = 0;
    visit(tree.root(), [&](const SyntaxNode& node) {
      constexpr std::string_view optional_start = "resource.";
      std::size_t begin = node.begin_offset();
      if (node.kind() != SyntaxKind::reference || begin < copied) return;
      if (source.substr(begin).starts_with(optional_start) &&
          address_at(source.substr(begin)).index == none)
        begin += optional_start.size();
      const auto [index, size] = address_at(source.substr(begin));
      if (index == none) return;
      (out += source.substr(copied, begin - copied)) += blocks_[blocks_[index].partner].address;
      copied = begin + size;
    });
    return out += source.substr(copied);
  }

 private:
  using Indexes = PlainArray<std::size_t>;

  struct Found {
    std::size_t index = none;
    std::size_t size = 0;
  };

  /// Some blocks of each version, in the order of their documents.
  struct Candidates {
    Indexes olds{};
    Indexes news{};
  };

  /// Removes a suffix such as `_v1` or `_v2beta2`.
  static std::string_view without_version(std::string_view type) noexcept {
    const std::size_t suffix = type.rfind("_v");
    if (suffix == std::string_view::npos) return type;
    std::string_view rest = type.substr(suffix + 2);
    const auto skip_number = [&] {
      const std::size_t before = rest.size();
      while (!rest.empty() && rest[0] >= '0' && rest[0] <= '9') rest.remove_prefix(1);
      return rest.size() != before;
    };
    if (!skip_number()) return type;
    for (const std::string_view stage : {"alpha", "beta"})
      if (rest.starts_with(stage)) rest.remove_prefix(stage.size());
    skip_number();
    return rest.empty() ? type.substr(0, suffix) : type;
  }

  static void set_type_and_name(Block& block, BlockRef node) {
    block.type = node.type();
    if (node.label_count() == 0) return;
    if (!node.row().identity.empty()) {
      // A provider configuration is named by its alias, and may have none.
      (block.type += ' ') += node.label(0);
      block.name = joined({node.label(0), ".", alias_of(node)});
      return;
    }
    if (node.label_count() > 1) (block.type += ' ') += without_version(node.label(0));
    block.name = node.label(node.label_count() - 1);
  }

  static std::size_t index_in(const std::map<std::string, std::size_t>& indexes,
                              std::string_view address) {
    const auto found = indexes.find(std::string(address));
    return found == indexes.end() ? none : found->second;
  }

  /// Finds the old address of a renamed block at the start of `rest`.
  [[nodiscard]] Found address_at(std::string_view rest) const {
    std::size_t end = text::identifier_end(rest, 0);
    for (int labels = 0; labels < 2 && end != 0 && rest.substr(end).starts_with('.'); ++labels) {
      end = text::identifier_end(rest, end + 1);
      const std::size_t index = index_in(removed_, rest.substr(0, end));
      if (index != none && blocks_[index].partner != none) return {index, end};
    }
    return {};
  }

  [[nodiscard]] bool needs_partner(std::size_t index) const noexcept {
    const Block& block = blocks_[index];
    return block.partner == none && block.may_be_paired && !block.name.empty();
  }

  [[nodiscard]] bool may_pair(std::size_t old_index, std::size_t new_index) const noexcept {
    return needs_partner(old_index) && needs_partner(new_index) &&
           blocks_[old_index].type == blocks_[new_index].type;
  }

  void link(std::size_t old_index, std::size_t new_index, Evidence evidence) noexcept {
    blocks_[old_index].partner = new_index;
    blocks_[new_index].partner = old_index;
    blocks_[new_index].evidence = evidence;
  }

  /// Only a `moved` block can pair resources of different types.
  void follow_moves(std::size_t index, const StatedMoves& moves) {
    Block& block = blocks_[index];
    if (block.partner != none || !block.node.as_block()) return;
    for (const std::string& address : moves.path_from(block.address)) {
      block.may_be_paired = false;
      const std::size_t target = index_in(added_, address);
      if (target == none || blocks_[target].partner != none) continue;
      const BlockRef other = blocks_[target].node.as_block();
      if (other && other.type() == block.node.as_block().type())
        return link(index, target, Evidence::moved_block);
    }
  }

  /// Pairs the proposals with the highest score first. If a block has several of one score, its
  /// pair is a guess.
  void pair_by_score(PlainArray<ProposedRename> all) {
    sort(all, [](const ProposedRename& a, const ProposedRename& b) { return a.score > b.score; });
    for (std::size_t first = 0, end = 0; first < all.size(); first = end) {
      std::map<std::size_t, std::set<std::size_t>> partners;
      for (; end < all.size() && all[end].score == all[first].score; ++end) {
        if (!may_pair(all[end].old_index, all[end].new_index)) continue;
        partners[all[end].old_index].insert(all[end].new_index);
        partners[all[end].new_index].insert(all[end].old_index);
      }
      for (std::size_t at = first; at < end; ++at) {
        const auto [old_index, new_index, score, is_pattern] = all[at];
        if (!may_pair(old_index, new_index)) continue;
        Evidence evidence = is_pattern ? Evidence::pattern : Evidence::content;
        if (partners[old_index].size() + partners[new_index].size() > 2) evidence = Evidence::guess;
        link(old_index, new_index, evidence);
      }
    }
  }

  /// The words include the type of a block, but not its name.
  void describe(std::size_t index, WordHashes& words) const {
    words.add(blocks_[index].type, "");
    add_words(words, {}, blocks_[index].node);
  }

  void pair_by_affixes() {
    if (removed_.empty() || added_.empty()) return;
    CommonAffixes affixes;
    for (std::size_t index = 0; index < blocks_.size(); ++index) {
      if (!needs_partner(index)) continue;
      const Block& block = blocks_[index];
      WordHashes words(block.name);
      describe(index, words);
      affixes.add(index, block.is_added, block.type, block.name, words.sum());
    }
    pair_by_score(affixes.proposals());
  }

  /// Equal values are too common to say that a local value was renamed.
  [[nodiscard]] Indexes unpaired_blocks() const {
    Indexes indexes;
    for (std::size_t index = 0; index < blocks_.size(); ++index)
      if (needs_partner(index) && blocks_[index].node.as_block()) indexes.push_back(index);
    return indexes;
  }

  [[nodiscard]] Candidates by_version(const Indexes& indexes) const {
    Candidates out;
    for (const std::size_t index : indexes)
      if (needs_partner(index)) (blocks_[index].is_added ? out.news : out.olds).push_back(index);
    return out;
  }

  /// Returns the pairs that share rare words, the most alike first, with indexes of `blocks_`.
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
    WordHashes others(blocks_[pair.new_index].name);
    all.add({}, blocks_[pair.old_index].name);
    others.add({}, blocks_[pair.old_index].name);
    return all.hashes().size() - others.hashes().size();
  }

  void pair_equal() {
    std::map<std::uint64_t, Indexes> by_content;
    for (const std::size_t index : unpaired_blocks()) {
      WordHashes words;
      describe(index, words);
      by_content[words.sum()].push_back(index);
    }
    for (auto& [content, indexes] : by_content) {
      sort(indexes, [&](std::size_t a, std::size_t b) {
        if (blocks_[a].is_added != blocks_[b].is_added) return blocks_[b].is_added;
        if (blocks_[a].file != blocks_[b].file) return blocks_[a].file < blocks_[b].file;
        return blocks_[a].node < blocks_[b].node;
      });
      pair_among_equal(indexes);
    }
  }

  /// Pairs equal blocks by the words of their names, and then by their positions.
  void pair_among_equal(const Indexes& indexes) {
    const auto words_of_name = [&](std::size_t index, WordHashes& words) {
      words.add({}, blocks_[index].name);
    };
    PlainArray<ProposedRename> proposals;
    for (const AlikePairs::Pair& pair : alike(by_version(indexes), words_of_name))
      proposals.push_back({pair.old_index, pair.new_index, shared_words(pair)});
    pair_by_score(proposals);

    const auto [olds, news] = by_version(indexes);
    if (olds.empty() || news.empty()) return;
    const Evidence evidence = indexes.size() == 2 ? Evidence::content : Evidence::guess;
    for (std::size_t at = 0; olds.size() == news.size() && at < olds.size(); ++at)
      if (may_pair(olds[at], news[at])) link(olds[at], news[at], evidence);
    for (const std::size_t index : indexes) blocks_[index].may_be_paired = false;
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
    for (std::size_t at = 0; at < pairs.size(); ++at) {
      constexpr double rounding = 1e-9;
      if (at != 0 && pairs[at - 1].likeness - pairs[at].likeness > rounding) --score;
      proposals.push_back({pairs[at].old_index, pairs[at].new_index, score});
    }
    pair_by_score(proposals);
  }

  std::vector<Block> blocks_{};
  std::map<std::string, std::size_t> removed_{};
  std::map<std::string, std::size_t> added_{};
};

}  // namespace tfpp::detail
