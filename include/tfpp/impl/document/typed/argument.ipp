// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/typed/argument.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/typed/placement.hpp>

#include <optional>
#include <string_view>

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
  change_provider_body(block, name_, where_, [this](BodyStore& body) {
    body.set(name_, result(body.find_value(name_)), where_);
  });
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

TFPP_INLINE std::optional<Value> PendingArgument::result(ValueRef before) const {
  const auto marked_if = [](bool discards, Value value) {
    if (discards) mark_discarding(value);
    return value;
  };
  const bool extends = effect_ == Effect::extend_list || effect_ == Effect::extend_map;
  const bool joins = has_generated_objects(before) ? effect_ != Effect::replace
                                                   : extends && before && before.is_compound();
  if (joins && value_) {
    const Value earlier(Stored{before});
    if (effect_ == Effect::append)
      return Value(fn::concat(earlier, Value(AppendedList{{}, *value_})));
    if (effect_ == Effect::extend_list) return Value(fn::concat(earlier, *value_));
    return Value(fn::merge(earlier, extends ? *value_ : Value(Object().set(key_, value_))));
  }
  if (effect_ == Effect::replace || extends) {
    if (!before || !value_) return value_;
    return marked_if(loses_elements(before, node_of(*value_)), *value_);
  }
  const Tag tag = before ? before.tag() : Tag::null;
  const bool is_unset = tag == Tag::null;
  if (!is_unset && tag != (effect_ == Effect::append ? Tag::list : Tag::object))
    reject(
        "cannot add an element, because the argument is not a literal collection; set the whole "
        "value instead");
  if (effect_ == Effect::append)
    return marked_if(before && before.discards(), AppendedList{before, *value_});
  return marked_if(before && value_ && loses_elements(before.member(key_), node_of(*value_)),
                   (is_unset ? Object() : Object(Stored{before})).set(key_, value_));
}

}  // namespace tfpp::detail
