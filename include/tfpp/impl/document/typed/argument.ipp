// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/argument.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/typed/placement.hpp>

namespace tfpp::detail {

/// Emits the elements of the list `before`, which may be a null cursor, followed by `last`.
struct AppendedList {
  ValueRef before;
  const Value& last;

  friend void emit_value(ValueSink& sink, const AppendedList& list) {
    sink.begin_list();
    if (list.before)
      for (const ValueRef element : list.before.elements()) sink.value(Stored{element});
    sink.value(list.last);
    sink.end_list();
  }
};

/// Returns whether `value` has the form that `dynamic_blocks` gives it. Any other expression may be
/// a set or null, which `concat` refuses.
inline bool has_generated_objects(ValueRef value) noexcept {
  if (!value || !value.is_expression() || value.is_template()) return false;
  const std::string_view text = value.text();
  return text.starts_with("[for ") || text.starts_with("{ for ") || text.starts_with("concat(") ||
         text.starts_with("merge(");
}

TFPP_INLINE void PendingArgument::store_in(BodyStore& block) const {
  const bool may_drop = is_replaceable(block);
  change_provider_body(block, name_, where_, [&](BodyStore& body) {
    const ValueRef before = body.find_value(name_);
    if (!may_drop && drops_elements(before))
      fail_dropped_elements(place_of_call(body, where_), name_);
    body.set_item(name_, result(before), where_);
  });
}

TFPP_INLINE void PendingArgument::store_in(Object& object) const {
  const ValueRef before = find_provided(object, name_);
  if (drops_elements(before)) {
    fail_dropped_elements(joined({"the call at ", to_text(where_)}), name_,
                          joined({"untyped().set(\"", name_, "\", std::nullopt)"}));
  }
  object.set(name_, result(before));
}

TFPP_INLINE void PendingArgument::reject(std::string_view why) const {
  fail({name_, " (", to_text(where_), "): ", why});
}

TFPP_INLINE void PendingArgument::set_key(std::string_view key) {
  key_ = key;
  effect_ = Effect::set_entry;
}

TFPP_INLINE void PendingArgument::take(const ValueView& value, Effect effect) {
  effect_ = effect;
  try {
    if (!value.is_absent()) value_.emplace(value);
  } catch (const Error& error) {
    reject(error.what());
  }
}

TFPP_INLINE bool PendingArgument::extends() const noexcept {
  return effect_ == Effect::extend_list || effect_ == Effect::extend_map;
}

TFPP_INLINE bool PendingArgument::joins(ValueRef before) const noexcept {
  if (has_generated_objects(before)) return effect_ != Effect::replace;
  return extends() && before && before.is_compound();
}

TFPP_INLINE bool PendingArgument::drops_elements(ValueRef before) const {
  if (!before || !value_ || effect_ == Effect::append || joins(before)) return false;
  return loses_elements(effect_ == Effect::set_entry ? before.member(key_) : before,
                        node_of(*value_));
}

TFPP_INLINE std::optional<Value> PendingArgument::result(ValueRef before) const {
  if (joins(before) && value_) {
    const Value earlier(Stored{before});
    if (effect_ == Effect::append)
      return Value(fn::concat(earlier, Value(AppendedList{{}, *value_})));
    if (effect_ == Effect::extend_list) return Value(fn::concat(earlier, *value_));
    return Value(fn::merge(earlier, extends() ? *value_ : Value(Object().set(key_, value_))));
  }
  if (effect_ == Effect::replace || extends()) return value_;
  const Tag tag = before ? before.tag() : Tag::null;
  const bool is_unset = tag == Tag::null;
  if (!is_unset && tag != (effect_ == Effect::append ? Tag::list : Tag::object))
    reject(
        "cannot add an element, because the argument is not a literal collection; set the whole "
        "value instead");
  if (effect_ == Effect::append) return Value(AppendedList{before, *value_});
  return Value((is_unset ? Object() : Object(Stored{before})).set(key_, value_));
}

}  // namespace tfpp::detail
