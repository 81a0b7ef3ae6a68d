// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/load/places/item_places.hpp>

namespace tfpp::detail {

TFPP_INLINE BodyItems items_of(BlockRef block) {
  BodyItems out;
  for (const ItemRef item : block.items())
    if (!item.as_comment()) out.push_back(item);
  return out;
}

TFPP_INLINE BodyPlaces::BodyPlaces(const JsonLayout& layout, Id body, const BodyItems& items)
    : layout_(layout), items_(items), body_(body) {
  for_each_object(body, [this](Id part) { parts_.push_back(part); });
  places_.reserve(items.size());
  for (const Id part : parts_) for_each_child(part, [this](Id member) { take_property(member); });
}

TFPP_INLINE void BodyPlaces::take_property(Id member) {
  const ItemRef item = next_item();
  if (item.as_block() && item.as_block().row() == grammar::provider_nested_block &&
      item.name() != grammar::dynamic_block.name &&
      layout_.is_named(member, grammar::dynamic_block.name))
    return take_blocks(member, 1, grammar::dynamic_block.name);
  if (!item || !layout_.is_named(member, item.as_comment() ? comment_property : item.name()))
    return;
  const BlockRef block = item.as_block();
  if (!block) return take(member);
  take_blocks(member, block.label_count(), block.type());
}

TFPP_INLINE void BodyPlaces::take_blocks(Id value, std::size_t labels, std::string_view type) {
  if (labels != 0) {
    return for_each_object(value, [&](Id object) {
      for_each_child(object, [&](Id label) { take_blocks(label, labels - 1, type); });
    });
  }
  if (layout_.is_object(value)) return take_block(value, type);
  if (!layout_.is_array(value)) return;
  for_each_child(value, [&](Id element) {
    const bool is_other = !layout_.is_object(element);
    if (is_other && !layout_.is_array(element) && !layout_.is_null(element)) return;
    take_block(element, type, is_other);
  });
}

TFPP_INLINE void BodyPlaces::take_block(Id body, std::string_view type, bool is_other) {
  const ItemRef item = next_item();
  if (item.as_block() && item.name() != type && type == grammar::dynamic_block.name) {
    // The loader has read a `dynamic` block with one element as its content.
    for_each_child(body, [&](Id member) {
      if (layout_.is_named(member, grammar::dynamic_content_block.name))
        take_blocks(member, 0, item.name());
    });
  }
  if (!item || !is_block_of(item, type)) return;
  // A free-form body must be an object, so the loader skipped any other value.
  const bool is_free = item.as_block().row().content == grammar::Content::free_form;
  if (!(is_other && is_free)) take(body);
}

TFPP_INLINE JsonLayout::Id member_of_block(const JsonLayout& layout, JsonLayout::Id body,
                                           int labels, int level) {
  JsonLayout::Id at = layout.is_array(layout.parent(body)) ? layout.parent(body) : body;
  for (; labels > level; --labels) {
    const JsonLayout::Id object = layout.parent(at);
    at = layout.is_array(layout.parent(object)) ? layout.parent(object) : object;
  }
  return at;
}

}  // namespace tfpp::detail
