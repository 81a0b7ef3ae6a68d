// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/data_for_blocks.hpp>

#include <cstdint>
#include <optional>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether `item` is a `provider_meta` block that equals one in `document`.
inline bool repeats_provider_meta(const Document& document, ItemRef item) {
  const BlockRef added = item.as_block();
  if (!added || added.row() != grammar::provider_meta_block) return false;
  const std::uint32_t entry = DocumentAccess::declarations(document).find(describe_block(added));
  if (entry == BlockTree::none) return false;
  for (const BlockRef present : block_of(document, entry).items().blocks()) {
    if (present.row() == added.row() && present.label(0) == added.label(0))
      return content_key(present.items()) == content_key(added.items());
  }
  return false;
}

/// Returns `block` without the `provider_meta` blocks that `document` has already, or nothing if it
/// has no such block.
inline std::optional<BodyStore> without_repeated_provider_meta(const Document& document,
                                                               const BodyStore& block) {
  if (block.row() != grammar::terraform_block) return std::nullopt;
  Tape rest;
  bool has_repeat = false;
  for (const ItemRef item : block.items()) {
    if (repeats_provider_meta(document, item)) {
      has_repeat = true;
    } else {
      rest.append(item);
    }
  }
  if (!has_repeat) return std::nullopt;
  return block.with_items(rest.items());
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
