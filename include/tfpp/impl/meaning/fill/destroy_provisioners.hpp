// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/document/view/text_role.hpp>

namespace tfpp::detail {

/// Returns whether a nested block is a provisioner with `when = destroy`.
inline bool runs_at_destruction(BlockRef block) {
  if (block.row().name != grammar::provisioner_block.name) return false;
  const ValueRef when = block.items().value("when");
  return when && trimmed(when.text()) == "destroy";
}

inline bool reads_index(BlockRef block) {
  bool is_read = false;
  walk_expressions(block, [&](const ValuePosition& at) {
    for (const Reference& used :
         references_in(node_of(at.value).text(), role_at(at), at.local_names))
      is_read = is_read || used.address.kind == AddressKind::count;
  });
  return is_read;
}

/// Returns whether a provisioner that runs on destruction reads `count.index`. It also runs for the
/// instances beyond the first that a state may still have. With the index 0, it would act on the
/// instance that stays.
inline bool reads_index_on_destruction(BlockRef block) {
  bool has_provisioner = false;
  bool connects_by_index = false;
  for (const BlockRef nested : block.items().blocks()) {
    if (nested.type() == grammar::connection_block.name) connects_by_index = reads_index(nested);
    if (!runs_at_destruction(nested)) continue;
    if (reads_index(nested)) return true;
    has_provisioner = true;
  }
  return has_provisioner && connects_by_index;
}

}  // namespace tfpp::detail
