// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

#include <string_view>

/// Finds the content of `dynamic` blocks, whether they are stored as blocks or inside values.
namespace tfpp::detail {

/// The content of a `dynamic` block.
struct GeneratedContent {
  std::string_view iterator;
  /// The `dynamic` block, or the object that stands for it.
  NodeRef generator;
  /// Its `for_each`, the one part where the iterator is not in scope. May be null.
  ValueRef collection;
  /// The block type or key "content"; see `ValueRef::is_filled_content`.
  ValueRef word;
  NodeRef body;
};

/// Returns the name of a `dynamic` block's iterator.
inline std::string_view iterator_of(BlockRef dynamic) noexcept {
  const ValueRef named = dynamic.items().value("iterator");
  return named ? named.text() : dynamic.label(0);
}
/// Like the overload above, for an object that stands for a `dynamic` block of `type`.
inline std::string_view iterator_of(ValueRef dynamic, std::string_view type) noexcept {
  const ValueRef named = dynamic.member("iterator");
  return named && named.is_text() ? named.text() : type;
}

/// @param key The name that `value` has, ignoring lists.
/// @param outer_key The name of the object that has that member.
template <class Found>
void for_each_content(ValueRef value, std::string_view key, std::string_view outer_key,
                      const Found& found) {
  for (const ValueRef element : value.elements()) for_each_content(element, key, outer_key, found);
  for (const MemberRef member : value.members()) {
    const std::string_view name = member.key.text();
    if (outer_key == grammar::dynamic_block.name && name == grammar::dynamic_content_block.name)
      found(GeneratedContent{iterator_of(value, key), value, value.member("for_each"), member.key,
                             member.value});
    for_each_content(member.value, name, key, found);
  }
}

/// Calls `found(const GeneratedContent&)` for all `dynamic` blocks in `items`, outermost first.
/// @param parent The block that has `items`, if any.
template <class Found>
void for_each_content(Items items, const Found& found, BlockRef parent = {}) {
  for (const ItemRef item : items) {
    if (const ArgumentRef argument = item.as_argument())
      for_each_content(argument.value(), argument.name(), {}, found);
    const BlockRef block = item.as_block();
    if (!block) continue;
    if (parent && parent.row() == grammar::dynamic_block)
      found(GeneratedContent{iterator_of(parent), parent, parent.items().value("for_each"),
                             block.type_node(), block});
    for_each_content(block.items(), found, block);
  }
}

}  // namespace tfpp::detail
