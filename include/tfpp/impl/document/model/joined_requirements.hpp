// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <cstdint>
#include <string_view>

/// Lets several components require their own providers, although a module may have only one
/// `required_providers` block.
namespace tfpp::detail {

/// Returns whether two entries of `required_providers` say the same.
inline bool is_same_requirement(ValueRef a, ValueRef b) {
  if (!a || !b || a.is_object() != b.is_object()) return false;
  if (!a.is_object()) return a.is_text() && b.is_text() ? a.text() == b.text() : a.is_copy_of(b);
  for (const MemberRef one : a.members())
    if (!is_same_requirement(one.value, b.member(one.key.text()))) return false;
  for (const MemberRef one : b.members())
    if (!a.member(one.key.text())) return false;
  return true;
}

/// Returns the entry of the `terraform` block that can take over the `required_providers` of
/// `block`, or `BlockTree::none`. Two different entries for one provider rule that out.
inline std::uint32_t entry_to_join(const Document& document, BlockRef block) {
  const std::string_view name = grammar::required_providers_block.name;
  const BlockRef added = block.items().block(name);
  const std::uint32_t entry = DocumentAccess::declarations(document).find(name);
  if (!added || entry == BlockTree::none) return BlockTree::none;
  const Items present = block_of(document, entry).items().block(name).items();
  for (const ArgumentRef one : added.items().arguments()) {
    const ValueRef other = present.value(one.name());
    if (other && !is_same_requirement(one.value(), other)) return BlockTree::none;
  }
  return entry;
}

/// Returns the block `earlier` with the entries and comments of `added` that it lacks.
inline BodyStore with_requirements(BlockRef earlier, BlockRef added) {
  const BlockRef present = earlier.items().block(added.type());
  Tape entries;
  entries.append(present.items());
  for (Items rest = added.items(); !rest.empty();) {
    const CommentedItem one = take_item(rest);
    if (!one.item.as_argument() || !present.items().argument(one.item.name()))
      entries.append(one.items);
  }
  const BodyStore both = BodyStore::copy_of(present).with_items(entries.items());
  Tape items;
  for (const ItemRef item : earlier.items()) items.append(item == present ? both.node() : item);
  return BodyStore::copy_of(earlier).with_items(items.items());
}

}  // namespace tfpp::detail
