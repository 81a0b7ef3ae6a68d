// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/blocks_of_value.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>

#include <string_view>

namespace tfpp::detail {

/// Returns whether Terraform itself defines `argument` of `block` as a nested block.
inline bool is_built_in_block(BlockRef block, ArgumentRef argument) noexcept {
  return has_built_in_block(block.label(0), argument.name()) &&
         (block.row().content == grammar::Content::open || is_built_in_resource(block));
}

TFPP_INLINE BlockExpansion::BlockExpansion(BlockRef block, const CommentedItem& argument) {
  BlocksOfValue(tape_, no_location, JsonComments::attach).append(block.row(), argument);
}

/// Returns whether `edit_blocks` has given a part of `value` the comments of a block.
inline bool has_block_comment(ValueRef value) noexcept {
  if (const ValueRef comment = value.member(comment_property))
    return comment.elements_or_self().front() && comment.elements_or_self().front().is_verbatim();
  for (const ValueRef part : value.parts())
    if (has_block_comment(part)) return true;
  return false;
}

TFPP_NOINLINE TFPP_INLINE bool AssumedBlocks::contains(ArgumentRef argument) {
  const ValueRef value = argument.value();
  if (!block_ || !value.is_compound() || argument.is_never_blocks()) return false;
  if (is_built_in_block(block_, argument) ||
      (argument.is_from_data() && needs_schema(block_, argument) && has_block_comment(value)))
    return likeness_of(value) != BlockLikeness::impossible;
  return is_undecided(block_, argument) && (is_assumed_blocks(argument) || is_repeated(argument));
}

TFPP_INLINE bool AssumedBlocks::is_repeated(ArgumentRef argument) {
  if (names_.empty()) collect_names();
  return repeated_.contains(argument.name()) &&
         likeness_of(argument.value()) != BlockLikeness::impossible;
}

TFPP_INLINE void AssumedBlocks::collect_names() {
  for (const ItemRef item : block_.items()) {
    if (!item.as_argument() && !is_dynamic_block(item)) continue;
    const std::string_view name = item.as_argument() ? item.name() : item.as_block().label(0);
    (names_.contains(name) ? repeated_ : names_).add(name);
  }
}

}  // namespace tfpp::detail
