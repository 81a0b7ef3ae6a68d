// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/alike_siblings.hpp>
#include <tfpp/impl/compare/report/rename_guesser.hpp>
#include <tfpp/impl/compare/report/stated_moves.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds the added blocks that are removed ones under a new name, or in another file. It uses
/// `moved` blocks first, and guesses the rest.
class BlockRenames {
 public:
  using Evidence = RenameCandidate::Evidence;

  /// Its type is like `resource kubernetes_secret`, without a version suffix.
  struct Block : RenameCandidate {
    std::string address{};
    /// A block, or the value of a local value.
    NodeRef node{};
    std::size_t file = 0;
  };

  static constexpr std::size_t none = RenameCandidate::none;

  /// Adds a block or a local value that only one version of a file has, and returns its index.
  std::size_t add(const std::string& address, NodeRef node, bool is_added, std::size_t file) {
    (is_added ? added_ : removed_)[address] = blocks_.size();
    Block& block = blocks_.push_back(Block{{is_added}, address, node, file});
    if (node.as_block()) {
      set_type_and_name(block, node.as_block());
    } else {
      block.type = "local";
      block.has_body = false;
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
    LeanVector<RenameCandidate*> all;
    all.reserve(blocks_.size());
    for (Block& block : blocks_) all.push_back(&block);
    RenameGuesser::pair(
        std::move(all),
        [&](std::size_t index, WordHashes& words) { add_words(words, {}, blocks_[index].node); },
        [&](std::size_t a, std::size_t b) {
          if (blocks_[a].file != blocks_[b].file) return blocks_[a].file < blocks_[b].file;
          return blocks_[a].node < blocks_[b].node;
        });
    for (const auto& [address, index] : removed_) {
      const BlockRef block = blocks_[index].node.as_block();
      if (blocks_[index].partner == none || !block || block.row() != grammar::resource_block)
        continue;
      const Block& partner = blocks_[blocks_[index].partner];
      const bool is_kept = partner.address == address ||
                           moves.fate_of(address, block, partner.address,
                                         partner.node.as_block()) >= StatedMoves::Move::in_parts;
      if (!is_kept) replaced_.insert(index);
    }
  }

  /// Says whose old expressions `with_new_addresses` gets next. If that block's object is kept, a
  /// reference to one that is replaced counts as changed, because it may replace this one too.
  void compare_next(const Block& old) {
    const BlockRef block = old.node.as_block();
    follows_replaced_ = !block || block.row() != grammar::resource_block ||
                        replaced_.contains(index_in(removed_, old.address));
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
      if (index == none || (!follows_replaced_ && replaced_.contains(index))) return;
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

  static std::size_t index_in(const LeanMap<std::string, std::size_t>& indexes,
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

  void link(std::size_t old_index, std::size_t new_index, Evidence evidence) noexcept {
    blocks_[old_index].partner = new_index;
    blocks_[new_index].partner = old_index;
    blocks_[new_index].evidence = evidence;
  }

  /// Only a `moved` block can pair resources of different types.
  void follow_moves(std::size_t index, const StatedMoves& moves) {
    Block& block = blocks_[index];
    if (block.partner != none || !block.node.as_block()) return;
    for (const bool with_parts : {false, true}) {
      for (const std::string& address : moves.path_from(block.address, with_parts)) {
        // The move of one instance may be from an earlier refactoring.
        block.may_be_paired = block.may_be_paired && with_parts;
        const std::size_t target = index_in(added_, address);
        if (target == none || blocks_[target].partner != none) continue;
        const BlockRef other = blocks_[target].node.as_block();
        if (other && other.type() == block.node.as_block().type())
          return link(index, target, Evidence::moved_block);
      }
    }
  }

  LeanVector<Block> blocks_{};
  LeanMap<std::string, std::size_t> removed_{};
  LeanMap<std::string, std::size_t> added_{};
  /// The renamed resources whose objects no move keeps.
  LeanSet<std::size_t> replaced_{};
  bool follows_replaced_ = true;
};

}  // namespace tfpp::detail
