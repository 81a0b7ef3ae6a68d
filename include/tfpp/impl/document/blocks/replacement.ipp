// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

namespace tfpp::detail {

/// Returns whether `whole` equals `part`, or has more keys.
inline bool covers(ValueRef whole, ValueRef part) {
  if (part.is_null()) return true;
  if (!whole || whole.is_compound() != part.is_compound()) return false;
  if (part.is_list()) return !loses_elements(part, whole);
  if (!part.is_object()) return whole.text() == part.text() && whole.is_true() == part.is_true();
  for (const auto [key, value] : part.members())
    if (!covers(whole.member(key.text()), value)) return false;
  return true;
}

/// Returns whether an expression, such as a call of `concat`, spells out `part`.
inline bool spells_out(ValueRef expression, ValueRef part) {
  return expression.is_expression() &&
         expression.text().contains(to_native(ValueView(Stored{part})));
}

/// Moves `at` around `parts` to a match, and returns whether there is one. Starting at the last
/// match makes the time linear for parts that keep their order.
template <class Parts, class Matches>
bool seek(const Parts& parts, typename Parts::Iterator& at, const Matches& matches) {
  if (parts.empty()) return false;
  const auto start = at;
  while (!matches(*at)) {
    if (++at == parts.end()) at = parts.begin();
    if (at == start) return false;
  }
  return true;
}

TFPP_INLINE bool loses_elements(ValueRef before, ValueRef after) {
  if (!before) return false;
  if (before.is_expression()) {
    const auto is_collection = [](ValueRef value) {
      return value.is_compound() || (value.is_expression() && !value.is_template() &&
                                     value.text().find_first_of("[{") == 0);
    };
    return (is_collection(before) || is_collection(after)) && !spells_out(after, before);
  }
  auto member = after.members().begin();
  for (const MemberRef old : before.members()) {
    const auto has_key = [&](MemberRef now) { return now.key.text() == old.key.text(); };
    if (seek(after.members(), member, has_key)
            ? loses_elements(old.value, (*member).value)
            : !old.value.is_null() && !spells_out(after, old.value))
      return true;
  }
  auto element = after.elements().begin();
  for (const ValueRef old : before.elements()) {
    const auto keeps = [&](ValueRef now) { return covers(now, old); };
    if (!seek(after.elements(), element, keeps) && !spells_out(after, old)) return true;
  }
  return false;
}

TFPP_INLINE std::string place_of_call(const BodyStore& body, const std::source_location& where) {
  return joined({body.is_block() ? describe_with_place(body.node()) : "body", ": the call",
                 is_known(where) ? " at " + to_text(where) : ""});
}

TFPP_INLINE void fail_dropped_elements(std::string_view place, std::string_view name,
                                       std::string_view removal) {
  fail({place, " would drop elements that ", name,
        " already has; pass them all in one call, or call ",
        removal.empty() ? joined({"erase(\"", name, "\")"}) : removal, " first to replace them"});
}

TFPP_NOINLINE inline void replace_collection(BodyStore& body, const Name& name,
                                             const ValueView& value, std::source_location where) {
  Tape items;
  items.append(body.items());
  const ValueRef before = items.items().value(name.view());
  body.set(name, value, where);
  const ArgumentRef after = body.items().argument(name.view());
  if (!after) return;
  const bool takes_all = after.reading() == grammar::Reading::all_or_relative_traversals;
  if (takes_all && after.value().is_text()) return;
  if (!(takes_all && before.is_text()) && !loses_elements(before, after.value())) return;
  body.replace_items(items.items());
  fail_dropped_elements(place_of_call(body, where), name.view());
}

TFPP_INLINE void set_entry(BodyStore& body, const Name& name, std::string_view key,
                           const ValueView& value) {
  const ValueRef before = body.find_value(name);
  body.set(name, (before ? Object(Stored{before}) : Object()).set(key, value), no_location);
}

TFPP_INLINE void set_collection(BodyStore& body, const Name& name, const ValueView& value,
                                std::source_location where) {
  if (body.find_value(name) && !is_replaceable(body))
    return replace_collection(body, name, value, where);
  body.set(name, value, where);
}

}  // namespace tfpp::detail
