// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Returns a block's type for level 0, and its labels for levels 1 and up.
inline ValueRef key_of_block(BlockRef block, std::size_t level) noexcept {
  if (level == 0) return block.type_node();
  for (const ValueRef label : block.labels())
    if (--level == 0) return label;
  return {};
}

}  // namespace tfpp::detail
