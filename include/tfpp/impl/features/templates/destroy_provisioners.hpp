// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

namespace tfpp::detail {

/// Returns whether a nested block is a provisioner with `when = destroy`.
inline bool runs_at_destruction(BlockRef block) {
  if (block.row().name != grammar::provisioner_block.name) return false;
  const ValueRef when = block.items().value("when");
  return when && trimmed(when.text()) == "destroy";
}

}  // namespace tfpp::detail
