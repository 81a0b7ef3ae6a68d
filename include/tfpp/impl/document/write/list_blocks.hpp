// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Does what `WriteOptions::attributes_as_blocks` asks for: `ingress = [{ a = 1, b = null }]`
/// becomes `ingress { a = 1 }`. Comments stay with their items.
class ListBlocks {
 public:
  explicit ListBlocks(Tape& out) noexcept : out_(out), builder_(out) {}

  /// Appends a copy of `block`, which is at the position `at`, and returns it.
  /// @param was_object whether the block was an element of such a list
  /// @param model an earlier version of the block, whose spelling of a list wins
  /// @param by_default whether a list that `model` lacks becomes blocks
  BlockRef append(BlockRef block, const AttributeBlocks& at, bool was_object = false,
                  BlockRef model = {}, bool by_default = true) {
    const Items earlier = model ? model.items() : Items();
    const std::size_t start = builder_.open_like(block);
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const ArgumentRef argument = next.item.as_argument();
      if (const BlockRef nested = next.item.as_block()) {
        append(nested, attributes_of(nested, at), /*was_object=*/false,
               earlier.block(nested.type()), by_default);
      } else if (argument &&
                 (argument.has_block_syntax() ||
                  attributes_of(block, argument, at).is_attribute()) &&
                 is_list_of_bodies(argument.value()) && !earlier.argument(argument.name()) &&
                 (by_default || earlier.block(argument.name()))) {
        has_changed_ = true;
        const BlockExpansion expansion(block, next);
        for (const ItemRef item : expansion.items()) {
          if (item.as_comment()) out_.append(item);
          if (item.as_block())
            append(item.as_block(), at[item.name()], /*was_object=*/true,
                   earlier.block(item.name()), by_default);
        }
      } else if (argument && was_object) {
        append_member(argument, comments_of(next));
      } else {
        out_.append(next.items);
      }
    }
    return builder_.close_block(start);
  }

  /// Returns whether any list has become blocks.
  [[nodiscard]] bool has_changed() const noexcept { return has_changed_; }

 private:
  /// An empty list stays, because it removes all rules, which leaving out the blocks does not.
  static bool is_list_of_bodies(ValueRef value) {
    for (const ValueRef element : value.elements())
      if (!element.is_object() || element.member(grammar::dynamic_block.name)) return false;
    return value.is_list() && likeness_of(value) != BlockLikeness::impossible;
  }

  void append_member(ArgumentRef member, const ValueComments& comments) {
    if (member.value().is_null() && comments.empty()) return;
    const std::size_t start = builder_.argument_like(member);
    builder_.mark_known(start, /*accepts_blocks=*/false);
    out_.append(member.value());
    attach_comments(out_, start, comments);
  }

  Tape& out_;
  TapeBuilder builder_;
  bool has_changed_ = false;
};

}  // namespace tfpp::detail
