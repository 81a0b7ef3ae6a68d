// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/view/value_path.hpp>

#include <cstdint>

namespace tfpp::detail {

TFPP_INLINE std::size_t BlockNumbers::next(BlockRef block) {
  std::uint32_t hash = text::hash(block.type());
  for (const ValueRef label : block.labels()) hash = 31 * hash + text::hash(label.text());
  const std::uint32_t known = index_.find_or_insert(
      hash, node_size(counts_.size()),
      [&](std::uint32_t other) { return same_labels(counts_[other].first, block); });
  if (known != OffsetIndex::none) return counts_[known].second++;
  counts_.emplace_back(block, 1U);
  return 0;
}

TFPP_INLINE void ValuePath::append_block(const grammar::BlockType& parent, BlockRef block,
                                         BlockNumbers& numbers) {
  append_name(block.type());
  for (const ValueRef label : block.labels()) append_key(label.text());
  const grammar::NestedBlock* place = grammar::find_nested_block(parent, block.type());
  if (place == nullptr || !is_single(*place)) append_index(numbers.next(block));
}

TFPP_INLINE void ValuePath::append_name(std::string_view name) {
  if (!text::is_identifier(name)) return append_key(name);
  if (!text_.empty()) text_ += '.';
  text_ += name;
}

TFPP_INLINE void ValuePath::append_index(std::size_t index) {
  text_.append("[").append(std::to_string(index)) += ']';
}

}  // namespace tfpp::detail
