// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
  text::ShortText native;
  append_operand(native, Stored{part}, Precedence::conditional);
  return expression.is_expression() &&
         expression.text().find(native.view()) != std::string_view::npos;
}

TFPP_INLINE bool loses_elements(ValueRef before, ValueRef after) {
  if (!before) return false;
  if (before.discards()) return true;
  if (before.is_expression()) {
    const auto is_collection = [](ValueRef value) {
      return value.is_compound() || (value.is_expression() && !value.is_template() &&
                                     value.text().find_first_of("[{") == 0);
    };
    return (is_collection(before) || is_collection(after)) && !spells_out(after, before);
  }
  for (const auto [key, value] : before.members()) {
    const ValueRef now = after.member(key.text());
    if (now ? loses_elements(value, now) : !value.is_null() && !spells_out(after, value))
      return true;
  }
  // Each search starts at the last match, so elements that keep their order take linear time.
  const NodeRange<ValueRef> elements = after.elements();
  const std::size_t count = elements.size();
  auto next = elements.begin();
  for (const ValueRef element : before.elements()) {
    std::size_t tried = 0;
    for (; tried < count && !covers(*next, element); ++tried)
      if (++next == elements.end()) next = elements.begin();
    if (tried == count && !spells_out(after, element)) return true;
  }
  return false;
}

TFPP_INLINE void mark_discarding(Tape& tape, NodeRef node) noexcept {
  add_flag(tape.bytes_at(tape.offset_of(node)),
           node.as_block() ? BlockFlag::discards : ValueFlag::discards);
}

[[gnu::noinline]] inline void replace_collection(BodyStore& body, const Name& name,
                                                 const ValueView& value,
                                                 std::source_location where) {
  const Value before(Stored{body.find_value(name)});
  body.set(name, value, where);
  const ArgumentRef after = body.items().argument(name.view());
  if (!after || (body.is_block() && body.where().line() == 0)) return;
  const bool takes_all = after.reading() == grammar::Reading::all_or_relative_traversals;
  if (takes_all && after.value().is_text()) return;
  if (!(takes_all && before.node().is_text()) && !loses_elements(before.node(), after.value()))
    return;
  Tape items;
  items.append(body.items());
  mark_discarding(items, items.items().value(name.view()));
  body = body.with_items(items.items());
}

TFPP_INLINE void set_collection(BodyStore& body, const Name& name, const ValueView& value,
                                std::source_location where) {
  if (body.find_value(name)) return replace_collection(body, name, value, where);
  body.set(name, value, where);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
