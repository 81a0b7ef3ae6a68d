// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/data_for_blocks.hpp>

#include <cstdint>
#include <optional>

namespace tfpp::detail {

/// Returns whether two values with the same `content_key` also have their lists in the same places.
inline bool have_same_shape(ValueRef a, ValueRef b) noexcept {
  if (a.is_list() != b.is_list() || a.parts().size() != b.parts().size()) return false;
  auto other = b.elements().begin();
  for (const ValueRef element : a.elements()) {
    if (!have_same_shape(element, *other)) return false;
    ++other;
  }
  for (const auto [key, member] : a.members()) {
    for (const MemberRef candidate : b.members()) {
      if (unmarked_text(candidate.key) == unmarked_text(key) &&
          !have_same_shape(member, candidate.value))
        return false;
    }
  }
  return true;
}

inline bool have_same_settings(Items a, Items b) {
  for (const ArgumentRef argument : a.arguments()) {
    const ValueRef other = b.value(argument.name());
    if (other && !have_same_shape(argument.value(), other)) return false;
  }
  return content_key(a) == content_key(b);
}

/// Returns whether `item` is a `provider_meta` block that equals one in `document`.
inline bool repeats_provider_meta(const Document& document, ItemRef item) {
  const BlockRef added = item.as_block();
  if (!added || added.row() != grammar::provider_meta_block) return false;
  const std::uint32_t entry = DocumentAccess::declarations(document).find(describe_block(added));
  if (entry == BlockTree::none) return false;
  for (const BlockRef present : block_of(document, entry).items().blocks()) {
    if (present.row() == added.row() && present.label(0) == added.label(0))
      return have_same_settings(present.items(), added.items());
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

}  // namespace tfpp::detail
