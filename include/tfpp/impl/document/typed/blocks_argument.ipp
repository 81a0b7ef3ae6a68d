// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/typed/placement.hpp>
#include <tfpp/typed/blocks_argument.hpp>

#include <cstddef>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void PendingBlocks::store_in(BodyStore& block) const {
  change_provider_body(block, type_, where_, [this](BodyStore& body) {
    if ((flags_ & typed::single) != 0 && find_provided(body, type_) != nullptr) {
      replace_in(body);
    } else {
      add_to(body);
    }
  });
}

TFPP_INLINE void PendingBlocks::check_not_empty() const {
  if ((flags_ & typed::required) != 0 && blocks_.tape().empty())
    fail({type_, " (", to_text(where_),
          "): at least one block is required, but the range is empty"});
}

TFPP_INLINE void PendingBlocks::add_to(BodyStore& body) const {
  const char* end = blocks_.tape().at(blocks_.tape().size());
  for (const char* item = blocks_.tape().data(); item != end; item = after_item(item)) {
    const BodyStore block = BodyStore::copy_of(item, after_item(item));
    if (has_key() && read_node(item).aux == 0) {
      body.add_block(type_, {&key_, 1}, block, where_);
    } else {
      body.add_block(block);
    }
  }
}

TFPP_INLINE bool PendingBlocks::replaces(const char* item) const {
  if (!has_key()) return provides(item, type_);
  return is_block_of(item, type_) && read_node(item).aux == 1 && first_label_of(item) == key_;
}

TFPP_INLINE void PendingBlocks::replace_in(BodyStore& body) const {
  // A document that was loaded without schemas stores a map of blocks as an object.
  if (const char* map = body.find_value(type_);
      has_key() && map != nullptr && read_node(map).tag == Tag::object) {
    const char* block = blocks_.tape().data();
    const BodyObject entry{block + read_head(block).items, after_item(block)};
    return body.set(type_, Object(Stored{map}).set(key_, entry), where_);
  }
  BodyStore added(body.row());
  add_to(added);
  Tape tape;
  tape.append(body.tape().data(), body.items());
  bool is_placed = false;
  const char* end = body.tape().at(body.tape().size());
  for (const char* item = body.tape().at(body.items()); item != end; item = after_item(item)) {
    if (!replaces(item)) {
      tape.append(item, static_cast<std::size_t>(after_item(item) - item));
    } else if (!std::exchange(is_placed, true)) {
      tape.append(added.tape().data(), added.tape().size());
    }
  }
  if (!is_placed) return add_to(body);
  body = body.with_items_of(tape);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
