// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// Edits objects whose first key is a template such as `${"a"}`, which tells them from nested
/// blocks in JSON. See `node_to_mark`.
namespace tfpp::detail {

/// Returns the name of a member, unless it is computed.
inline std::optional<std::string_view> constant_name(const ObjectMember& member) {
  if (!member.key.is_expr()) return member.name;
  const std::string_view name = marked_name(node_of(member.key));
  return name.empty() ? std::nullopt : std::optional(name);
}

/// Returns the member called `name`, even if its key is written as a template. If there is none,
/// the key and the value are absent.
inline ObjectMember find_member(const ValueReader& object, std::string_view name) {
  if (!object.is_object()) return {};
  for (const auto [key, value] : node_of(object).members_from(name)) {
    if ((key.is_expression() ? marked_name(key) : key.text()) != name) continue;
    ObjectMember member{key.text(), {key, place_of(object)}, {value, place_of(object)}};
    if (constant_name(member) == name) return member;
  }
  return {};
}

/// Returns whether `value` is an object whose first key is marked, or a list that starts with one.
inline bool is_marked(ValueRef value) noexcept {
  const NodeRange<ValueRef> objects = value.elements_or_self();
  if (objects.empty() || objects.front().members().empty()) return false;
  return !marked_name(objects.front().members().front().key).empty();
}

/// Returns whether a value is `${{}}`, the marked form of an empty object.
inline bool is_marked_empty(const ValueReader& value) {
  if (!value.is_expr()) return false;
  const Expr empty = value.as_expr();
  return empty.view().text == (empty.view().is_template ? "${{}}" : "{}");
}

/// Adds or removes the mark of the member `name`, which must exist. This edits the tape, because
/// `Object::set` simplifies a key.
inline void set_mark(Object& object, std::string_view name, bool has_mark) {
  const ValueRef changed = node_of(find_member(ValueReader(node_of(object), {}), name).key);
  Tape tape;
  TapeBuilder builder(tape);
  const std::size_t at = builder.open_like(node_of(object));
  for (const auto [key, value] : node_of(object).members()) {
    if (key != changed) {
      tape.append(key);
    } else if (has_mark) {
      PieceEncoder(tape, EncodeMode::any)
          .expression(ExprView{joined({"${\"", name, "\"}"}), Precedence::primary, true});
    } else {
      builder.text(name);
    }
    tape.append(value);
  }
  object = Object(Stored{builder.close_value(at)});
}

/// Like `Object::set`, but finds a marked key too, and keeps its mark.
inline void set_named(Object& object, std::string_view name, const ValueView& value) {
  const bool has_mark = find_member(ValueReader(node_of(object), {}), name).key.is_expr();
  if (has_mark) set_mark(object, name, false);
  object.set(name, value);
  if (has_mark && !value.is_absent()) set_mark(object, name, true);
}

/// Sets the member that has the same key as `member`.
inline void set_member(Object& object, const ObjectMember& member, const ValueView& value) {
  if (const ValueRef key = node_of(member.key); key.is_filled_content())
    return static_cast<void>(object.set(BasicKey<true>(key.as_key()), value));
  if (const std::optional<std::string_view> name = constant_name(member))
    return set_named(object, *name, value);
  object.set(member.key.as_expr(), value);
}

/// Returns `object` with its first key marked, or `${{}}` if it is empty.
inline Value with_mark(Object object) {
  const ValueReader members(node_of(object), {});
  if (members.empty()) return from_native(text::ShortText("{}"), Precedence::primary);
  // Any other key already rules out blocks.
  if (const std::string first((*members.members().begin()).name);
      text::is_identifier(first) && find_member(members, first).key.exists())
    set_mark(object, first, true);
  return object;
}

}  // namespace tfpp::detail
