// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/impl/document/model/placement.hpp>

#include <string_view>

/// Copies a block without some of its items.
namespace tfpp::detail {

/// Returns a copy of `block` with only the items for which `keep(item)` is true. The comments of
/// an argument stay or go with it.
template <class Keep>
BodyStore with_items(const BodyStore& block, const Keep& keep) {
  Tape kept;
  for (Items rest = block.items(); !rest.empty();)
    if (const CommentedItem next = take_item(rest); keep(next.item)) kept.append(next.items);
  return block.with_items(kept.items());
}

/// Returns a copy of `block` without its nested blocks of one type.
inline BodyStore without_blocks(const BodyStore& block, std::string_view type) {
  return with_items(block, [&](ItemRef item) { return !is_block_of(item, type); });
}

}  // namespace tfpp::detail
