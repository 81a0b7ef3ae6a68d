// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/blocks_argument.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/typed/placement.hpp>

#include <utility>

namespace tfpp::detail {

TFPP_INLINE void PendingBlocks::store_in(BodyStore& block) const {
  const bool may_drop = is_replaceable(block);
  change_provider_body(block, type_, where_, [&](BodyStore& body) {
    if ((flags_ & typed::single) != 0 && find_provided(body, type_)) {
      replace_in(body, may_drop);
    } else {
      add_to(body);
    }
  });
}

TFPP_INLINE void PendingBlocks::take(std::string_view key, const BodyStore& body) {
  blocks_.add_block(type_, {&key, 1}, body, where_);
}

TFPP_INLINE void PendingBlocks::take_dynamic(const Value& for_each, std::string_view iterator,
                                             FunctionRef<Body(const Iterator&)> content) {
  Dynamic dynamic(type_, where_);
  dynamic.for_each(for_each, where_);
  if (!iterator.empty()) dynamic.iterator(iterator);
  dynamic.content(
      [&](Body& body, const Iterator& each) {
        if (has_key()) dynamic.labels(List{each.key}, where_);
        body = content(each);
      },
      where_);
  blocks_.add_block(dynamic);
}

TFPP_INLINE void PendingBlocks::check_not_empty() const {
  if ((flags_ & typed::required) != 0 && blocks_.tape().empty())
    fail({type_, " (", to_text(where_),
          "): at least one block is required, but the range is empty"});
}

TFPP_INLINE void PendingBlocks::add_to(BodyStore& body) const {
  for (const BlockRef item : blocks_.items().blocks()) {
    // The class's schema says that this is a real block, whatever other versions define.
    Tape known;
    known.append(item);
    TapeBuilder(known).mark_known_block(0);
    const BodyStore block = BodyStore::copy_of(known.cursor<BlockRef>());
    if (has_key() && item.label_count() == 0) {
      body.add_block(type_, {&key_, 1}, block, where_);
    } else {
      body.add_block(block);
    }
  }
}

TFPP_INLINE bool PendingBlocks::replaces(ItemRef item) const {
  if (!has_key()) return provides(item, type_);
  return is_block_of(item, type_) && item.as_block().label_count() == 1 &&
         item.as_block().label(0) == key_;
}

inline bool loses_items(BlockRef before, BlockRef after) {
  return loses_elements(node_of(Value(BodyObject{before.items()})),
                        node_of(Value(BodyObject{after.items()})));
}

TFPP_INLINE void PendingBlocks::replace_in(BodyStore& body, bool may_drop) const {
  // A document that was loaded without schemas stores a map of blocks as an object.
  if (const ValueRef map = body.find_value(type_); has_key() && map && map.is_object()) {
    const BodyObject entry{blocks_.items().blocks().front().items()};
    return body.set(type_, Object(Stored{map}).set(key_, entry), where_);
  }
  BodyStore added(body.row());
  add_to(added);
  Tape tape;
  bool is_placed = false;
  for (const ItemRef item : body.items()) {
    if (!replaces(item)) {
      tape.append(item);
    } else if (!std::exchange(is_placed, true)) {
      const std::size_t at = tape.size();
      tape.append(added.items());
      if (!may_drop && tape.size() != at && item.as_block() &&
          loses_items(item.as_block(), tape.cursor<BlockRef>(at)))
        fail_dropped_elements(place_of_call(body, where_), type_);
    }
  }
  if (!is_placed) return add_to(body);
  body.replace_items(tape.items());
}

}  // namespace tfpp::detail
