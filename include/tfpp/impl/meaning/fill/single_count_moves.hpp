// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <string>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// What the `moved` blocks of a document say about one resource or module call `a`.
struct SingleCountMoves {
  /// Whether a move that stays names the block. Terraform then moves no instance by itself.
  bool is_named = false;
  /// Whether a move would become invalid if `a` had no `count`, such as one from `a` to `b[0]`.
  bool needs_count = false;
  /// Whether there is a move from `a[0]` to `a` already.
  bool removes_index = false;
  /// Whether a move from another block or instance ends at `a[0]`. Only one may end there.
  bool ends_at_first_instance = false;
  /// The moves from `a` to `a[0]`. They would form a cycle with the opposite move.
  std::vector<BlockRef> adding_index{};
  /// The moves from another instance to `a`. Only one move may end there.
  std::vector<BlockRef> from_other_instance{};
};

/// Indexes the `moved` blocks of a document by the blocks that their addresses start with.
class MovesByBlock {
 public:
  explicit MovesByBlock(const Document& document) {
    for (const BlockTree::Entry& entry : tree_of(document).entries()) {
      const BlockRef block = block_of(document, entry);
      if (block.row() != grammar::moved_block) continue;
      const auto from = InstanceAddress::parse(argument_text_of(block, "from"));
      const auto to = InstanceAddress::parse(argument_text_of(block, "to"));
      if (from && to) add(block, *from, *to);
    }
  }

  [[nodiscard]] const SingleCountMoves& of(const std::string& address) { return moves_[address]; }

 private:
  /// Returns whether `indexed` is `plain` with `[0]` after its first block.
  static bool differ_by_index(const InstanceAddress& plain, InstanceAddress indexed) {
    if (indexed.steps[0].key != "[0]") return false;
    indexed.steps[0].key.clear();
    return indexed == plain;
  }

  void add(BlockRef move, const InstanceAddress& from, const InstanceAddress& to) {
    const InstanceAddress::Step& old_block = from.steps[0];
    const InstanceAddress::Step& new_block = to.steps[0];
    SingleCountMoves& source = moves_[old_block.name];
    SingleCountMoves& target = moves_[new_block.name];
    if (differ_by_index(from, to)) return source.adding_index.push_back(move);
    source.is_named = true;
    target.is_named = true;
    if (to.steps.size() == 1 && new_block.key == "[0]") target.ends_at_first_instance = true;
    const bool is_whole_block = from.steps.size() == 1;
    if (is_whole_block && differ_by_index(to, from)) {
      source.removes_index = true;
      return;
    }
    const bool enters_instance = old_block.name == new_block.name && new_block.key == "[0]";
    if (old_block.key.empty() && (is_whole_block || enters_instance)) source.needs_count = true;
    if (to.steps.size() == 1 && new_block.key.empty() && !from.steps.back().key.empty())
      target.from_other_instance.push_back(move);
  }

  std::unordered_map<std::string, SingleCountMoves> moves_{};
};

}  // namespace tfpp::detail
