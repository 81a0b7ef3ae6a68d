// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/file_kind.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/blocks_of_value.hpp>

#include <cstddef>
#include <source_location>

namespace tfpp::detail {

/// Returns false if `value` is neither an object nor a list that has one. Takes constant time.
inline bool may_hold_objects(ValueRef value) noexcept {
  return value.is_object() || value.depth() > 1;
}

/// Data cannot say what is a block, so the table of attributes that look like blocks decides. This
/// turns an argument into blocks where Terraform would reject it, and leaves any other as it is.
class DataBlocks {
 public:
  /// @param finish see `BlocksOfValue`
  explicit DataBlocks(Syntax syntax, BlocksOfValue::Finish finish = nullptr) noexcept
      : is_native_(syntax == Syntax::native), finish_(finish) {}

  /// Returns `block`, which is at the position `at`, or a changed copy in the empty tape `copy`.
  BlockRef apply(BlockRef block, const AttributeBlocks& at, Tape& copy) const {
    if (at.empty() || !changes(block, at)) return block;
    append(copy, block, at);
    return copy.cursor<BlockRef>();
  }

  /// Returns whether `argument` of `block`, which is at the position `at`, becomes blocks.
  [[nodiscard]] bool converts(BlockRef block, ArgumentRef argument,
                              const AttributeBlocks& at) const {
    const ValueRef value = argument.value();
    const bool has_generators = block.generates_blocks();
    if (!has_generators && !may_hold_objects(value)) return false;
    const AttributeBlocks inner = attributes_of(block, argument, at);
    if (inner.empty()) return false;
    // An attribute cannot be both set and generated. An empty list becomes no blocks.
    if (has_generators && (is_native_ || inner.is_attribute_today()) &&
        is_generated(block, argument.name()))
      return means_no_blocks(value) || likeness_of(value) != BlockLikeness::impossible;
    // Where the table has no row, it cannot overrule a program that has set an argument.
    if (inner.is_implied() ? !argument.is_from_data() : argument.is_known()) return false;
    return is_rejected(value, inner);
  }

  /// Returns whether `value` is blocks that Terraform does not accept as an argument at `at`.
  [[nodiscard]] TFPP_NOINLINE bool is_rejected(ValueRef value, const AttributeBlocks& at) const {
    // The likeness comes last, because it reads every character of every key.
    return !at.empty() && !is_accepted(value, at) &&
           likeness_of(value) != BlockLikeness::impossible;
  }

 private:
  /// Returns whether `value`, if it is blocks, may stay an argument at `at`.
  [[nodiscard]] TFPP_FLATTEN bool is_accepted(ValueRef value, const AttributeBlocks& at) const {
    if (at.is_implied() && usually_names_map(at.name())) return true;
    // JSON spells a real block like data.
    const bool needs_list = is_native_ || at.is_attribute_today();
    if (needs_list && !value.is_list()) return false;
    for (const ValueRef object : value.elements_or_self()) {
      if (needs_list && !has_all_members(object, at)) return false;
      for (const auto [key, member] : object.members()) {
        if (needs_list && key.text() == "dynamic") return false;
        if (!may_hold_objects(member)) continue;
        const AttributeBlocks inner = at[key.text()];
        if (!inner.is_implied() && is_rejected(member, inner)) return false;
      }
    }
    return true;
  }

  static bool is_generated(BlockRef block, std::string_view type) noexcept {
    for (const BlockRef nested : block.items().blocks())
      if (is_generator_of(nested, type)) return true;
    return false;
  }

  [[nodiscard]] bool changes(BlockRef block, const AttributeBlocks& at) const {
    for (const ItemRef item : block.items()) {
      if (item.tag() == Tag::argument) {
        if (converts(block, item.as_argument(), at)) return true;
      } else if (const BlockRef nested = item.as_block()) {
        const AttributeBlocks inner = attributes_of(nested, at);
        if (!inner.empty() && changes(nested, inner)) return true;
      }
    }
    return false;
  }

  void append(Tape& out, BlockRef block, const AttributeBlocks& at) const {
    const std::size_t start = TapeBuilder(out).open_like(block);
    append_items(out, block, block.items(), at);
    TapeBuilder(out).close_block(start);
  }

  void append_items(Tape& out, BlockRef block, Items items, const AttributeBlocks& at) const {
    while (!items.empty()) {
      const CommentedItem next = take_item(items);
      const ArgumentRef argument = next.item.as_argument();
      if (const BlockRef nested = next.item.as_block()) {
        append(out, nested, attributes_of(nested, at));
      } else if (argument && converts(block, argument, at)) {
        // In a derived block, native syntax guesses which other arguments are blocks.
        std::source_location where;
        if (at[argument.name()].is_attribute())
          where = argument.is_built() ? argument.where() : block.where();
        Tape blocks;
        BlocksOfValue(blocks, where, finish_).append(block.row(), next);
        append_items(out, block, blocks.items(), at);
      } else {
        out.append(next.items);
      }
    }
  }

  bool is_native_;
  BlocksOfValue::Finish finish_;
};

}  // namespace tfpp::detail
