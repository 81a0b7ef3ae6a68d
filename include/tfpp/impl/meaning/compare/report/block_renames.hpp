// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/expr/visit.hpp>
#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/meaning/compare/alike_siblings.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the added blocks that are removed ones under a new name. It uses `moved` blocks first,
/// then equal contents, and then similar contents.
class BlockRenames {
 public:
  struct Block {
    std::string address{};
    BlockRef node{};
    /// The index of the block that this one is paired with.
    std::size_t partner = none;
    bool is_added = false;
    /// False if nothing tells which of several equal blocks is meant.
    bool is_distinct = true;
    /// Whether a `moved` block has paired this added block.
    bool has_moved_block = false;
  };
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  /// Adds a block that only one document has, and returns its index.
  std::size_t add(const std::string& address, BlockRef node, bool is_added) {
    indexes_[address] = blocks_.size();
    blocks_.push_back({.address = address, .node = node, .is_added = is_added});
    return blocks_.size() - 1;
  }

  /// Pairs the blocks. Takes O(n log n) time in their total size.
  void pair(const Document& after) {
    for (const BlockView& moved : after.blocks(grammar::moved_block.name)) {
      const std::size_t from = index_of(argument_text_of(moved.node(), "from"));
      const std::size_t to = index_of(argument_text_of(moved.node(), "to"));
      if (from == none || to == none) continue;
      pair_if_possible(from, to);
      blocks_[to].has_moved_block = blocks_[to].partner != none;
    }
    pair_equal();
    pair_similar();
    // With fewer blocks left, the words that two of them share are rarer, and weigh more.
    pair_similar();
  }

  [[nodiscard]] const Block& operator[](std::size_t index) const noexcept { return blocks_[index]; }

  /// Returns the source of an old expression, with the new addresses of the renamed blocks.
  [[nodiscard]] std::string with_new_addresses(std::string_view source,
                                               const SyntaxTree& tree) const {
    std::string out;
    std::size_t copied = 0;
    visit(tree.root(), [&](const SyntaxNode& node) {
      const std::size_t begin = node.begin_offset();
      if (node.kind() != SyntaxKind::reference || begin < copied) return;
      const auto [index, size] = address_at(source.substr(begin));
      if (index == none) return;
      (out += source.substr(copied, begin - copied)) += blocks_[blocks_[index].partner].address;
      copied = begin + size;
    });
    return out += source.substr(copied);
  }

 private:
  struct Found {
    std::size_t index = none;
    std::size_t size = 0;
  };
  /// The hash of a block's words, and its index.
  struct Content {
    std::uint64_t hash;
    std::size_t index;
  };

  [[nodiscard]] std::size_t index_of(std::string_view address) const {
    const auto found = indexes_.find(std::string(address));
    return found == indexes_.end() ? none : found->second;
  }

  /// Finds the old address of a renamed block at the start of `rest`.
  [[nodiscard]] Found address_at(std::string_view rest) const {
    std::size_t end = text::identifier_end(rest, 0);
    for (int labels = 0; labels < 2 && end != 0 && rest.substr(end).starts_with('.'); ++labels) {
      end = text::identifier_end(rest, end + 1);
      const std::size_t index = index_of(rest.substr(0, end));
      if (index != none && !blocks_[index].is_added && blocks_[index].partner != none)
        return {index, end};
    }
    return {};
  }

  /// Only a block with a name of its own can be renamed.
  [[nodiscard]] bool needs_partner(std::size_t index) const noexcept {
    const Block& block = blocks_[index];
    return block.partner == none && block.is_distinct && block.node.label_count() != 0;
  }

  void pair_if_possible(std::size_t old_index, std::size_t new_index) {
    Block& old_block = blocks_[old_index];
    Block& new_block = blocks_[new_index];
    const bool is_other_provider = old_block.node.type() == grammar::provider_block.name &&
                                   old_block.node.label(0) != new_block.node.label(0);
    if (!needs_partner(old_index) || !needs_partner(new_index) || old_block.is_added ||
        !new_block.is_added || old_block.node.type() != new_block.node.type() || is_other_provider)
      return;
    old_block.partner = new_index;
    new_block.partner = old_index;
  }

  /// The words include the type of a resource, but not its name.
  void describe(std::size_t index, WordHashes& words) const {
    const BlockRef block = blocks_[index].node;
    const std::string_view type = block.label_count() > 1 ? block.label(0) : "";
    words.add(joined({block.type(), " ", type}), "");
    add_words(words, {}, block);
  }

  /// Pairs the blocks that have the same words, in the order of their documents.
  void pair_equal() {
    PlainArray<Content> contents;
    for (std::size_t index = 0; index < blocks_.size(); ++index) {
      if (!needs_partner(index)) continue;
      WordHashes words;
      describe(index, words);
      std::uint64_t sum = 0;
      for (const std::uint64_t hash : words.hashes()) sum += hash ^ (hash >> 29U);
      contents.push_back({sum, index});
    }
    sort(contents, [&](const Content& a, const Content& b) {
      if (a.hash != b.hash) return a.hash < b.hash;
      const Block& x = blocks_[a.index];
      const Block& y = blocks_[b.index];
      return x.is_added != y.is_added ? y.is_added : x.node < y.node;
    });
    for (std::size_t first = 0, end = 0; first < contents.size(); first = end) {
      std::size_t removed = 0;
      for (; end < contents.size() && contents[end].hash == contents[first].hash; ++end)
        removed += blocks_[contents[end].index].is_added ? 0U : 1U;
      const std::size_t added = end - first - removed;
      for (std::size_t at = first; at < end && removed != 0 && added != 0; ++at) {
        if (removed != added) {
          blocks_[contents[at].index].is_distinct = false;
        } else if (at < first + removed) {
          pair_if_possible(contents[at].index, contents[at + removed].index);
        }
      }
    }
  }

  void pair_similar() {
    constexpr double least_likeness = 0.3;
    PlainArray<std::size_t> olds;
    PlainArray<std::size_t> news;
    for (std::size_t index = 0; index < blocks_.size(); ++index)
      if (needs_partner(index)) (blocks_[index].is_added ? news : olds).push_back(index);
    if (olds.empty() || news.empty()) return;
    const auto never = [](std::size_t /*old_index*/, std::size_t /*new_index*/) { return false; };
    const auto old_words = [&](std::size_t i, WordHashes& words) { describe(olds[i], words); };
    const auto new_words = [&](std::size_t j, WordHashes& words) { describe(news[j], words); };
    const Siblings siblings{olds.size(), news.size(), never, old_words, new_words};
    for (const AlikePairs::Pair& found :
         AlikePairs(siblings, Matches(news.size(), unmatched)).find())
      if (found.likeness >= least_likeness)
        pair_if_possible(olds[found.old_index], news[found.new_index]);
  }

  std::vector<Block> blocks_{};
  std::map<std::string, std::size_t> indexes_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
