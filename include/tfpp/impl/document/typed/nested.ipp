// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/typed/nested.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE bool provides(const char* item, std::string_view name) noexcept {
  const Tag tag = read_node(item).tag;
  if (tag != Tag::block) return tag == Tag::argument && text_of(item) == name;
  return read_head(item).row == &grammar::dynamic_block ? first_label_of(item) == name
                                                        : is_block_of(item, name);
}

TFPP_INLINE const char* find_provided(const BodyStore& body, std::string_view name) noexcept {
  const char* end = body.tape().at(body.tape().size());
  for (const char* item = body.tape().at(body.items()); item != end; item = after_item(item))
    if (provides(item, name)) return item;
  return nullptr;
}

TFPP_INLINE const char* find_provided(const Object& object, std::string_view name) noexcept {
  const char* end = after_value(object.node());
  for (const char* key = object.node() + sizeof(Node); key < end;
       key = after_value(after_value(key)))
    if (text_of(key) == name) return after_value(key);
  return nullptr;
}

TFPP_INLINE void emit_with_nulls(ValueSink& sink, Object object, std::string_view names) {
  while (!names.empty()) {
    const std::string_view name = grammar::take_word(names);
    if (find_provided(object, name) == nullptr) object.set(name, nullptr);
  }
  sink.value(object);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
