// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/language/grammar/attribute_blocks.hpp>

#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the blocks of a document in the table of attributes that look like blocks.

/// Returns the position of a resource or data source. It is empty for any other block, or none.
inline AttributeBlocks attributes_of(BlockRef block) {
  if (!block || block.label_count() != 2) return {};
  if (block.row() == grammar::resource_block) return AttributeBlocks(block.label(0));
  return AttributeBlocks(joined({block.type(), ".", block.label(0)}));
}

/// Returns the type of a block, or that of the blocks which it generates.
inline std::string_view provided_type(BlockRef block) noexcept {
  return is_dynamic_block(block) ? block.label(0) : block.type();
}

/// Returns the position of `nested`, which is in a block at the position `outer`.
inline AttributeBlocks attributes_of(BlockRef nested, const AttributeBlocks& outer) {
  if (nested.label_count() == 2) return attributes_of(nested);
  return nested.row() == grammar::dynamic_content_block ? outer : outer[provided_type(nested)];
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
