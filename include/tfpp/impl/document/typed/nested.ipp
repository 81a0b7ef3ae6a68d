// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/nested.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>

namespace tfpp::detail {

TFPP_INLINE bool provides(ItemRef item, std::string_view name) noexcept {
  if (is_dynamic_block(item)) return item.as_block().label(0) == name;
  return !item.as_comment() && item.name() == name;
}

TFPP_INLINE ItemRef find_provided(const BodyStore& body, std::string_view name) {
  for (const ItemRef item : body.items())
    if (provides(item, name)) return item;
  return {};
}

TFPP_INLINE ValueRef find_provided(const Object& object, std::string_view name) noexcept {
  return node_of(object).member(name);
}

template <class Untyped>
void require_each(const Untyped& filled, std::string_view names, std::string_view owner,
                  typed::Location where) {
  while (!names.empty()) {
    const std::string_view name = grammar::take_word(names);
    if (find_provided(filled, name)) continue;
    fail({owner, " (", to_text(where), "): the required argument ", name,
          " is missing; set it in the function that fills ", owner});
  }
}

TFPP_INLINE void require_all(const BodyStore& filled, std::string_view names,
                             std::string_view owner, typed::Location where) {
  require_each(filled, names, owner, where);
}

TFPP_INLINE void require_all(const Object& filled, std::string_view names, std::string_view owner,
                             typed::Location where) {
  require_each(filled, names, owner, where);
}

TFPP_INLINE void emit_with_nulls(ValueSink& sink, Object object, std::string_view names) {
  while (!names.empty()) {
    const std::string_view name = grammar::take_word(names);
    if (!find_provided(object, name)) object.set(name, nullptr);
  }
  sink.value(object);
}

}  // namespace tfpp::detail
