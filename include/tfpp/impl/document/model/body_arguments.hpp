// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/model/name.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/expr/for_variables.hpp>
#include <tfpp/impl/document/model/argument_encoder.hpp>
#include <tfpp/impl/document/model/body_errors.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>

#include <cstddef>
#include <initializer_list>
#include <source_location>
#include <string_view>

/// The rules for setting the arguments of a body.
namespace tfpp::detail {

/// Returns the name of an argument in a braced list. Throws `Error` if it is an expression.
inline const text::KeyText& name_of(const MemberView& argument) {
  if (const text::KeyText* name = argument.key.as_text()) return *name;
  fail_name_is_expression();
}

/// Returns whether encoding `value` is certain not to call the program, as `emit_value` and lazy
/// ranges do. Such code may read or change the body, so it must not run in the middle of a change.
inline bool is_inert(const ValueView& value) noexcept;

inline bool are_inert(std::initializer_list<MemberView> members) noexcept {
  for (const MemberView& member : members)
    if (!is_inert(member.value)) return false;
  return true;
}

TFPP_NOINLINE inline bool has_inert_parts(const ValueView& value) noexcept {
  if (const auto* const members = value.as_members()) return are_inert(*members);
  const auto* const list = value.as_emitter<Elements>();
  if (list == nullptr) return value.is_absent();
  for (const ValueView& element : list->elements)
    if (!is_inert(element)) return false;
  return true;
}

inline bool is_inert(const ValueView& value) noexcept {
  return value.as_text() || value.is_nullptr() || value.as_expr() || value.as_stored() ||
         value.as_boolean() || value.as_natural() || has_inert_parts(value);
}

/// Gives `existing` another value in its place.
inline void replace_argument(BodyStorage& body, ArgumentRef existing, const Name& name,
                             const ValueView& value, std::source_location where = no_location,
                             bool is_checked = false) {
  Tape& tape = body.open_tape();
  const std::size_t place = tape.offset_of(existing);
  const std::size_t last = tape.size();
  if (name.is_listed()) body.require_validation();
  // Editing part of a value that was loaded from JSON does not decide that it is an argument.
  const bool stays_undecided = !is_known(where) && !existing.is_decided();
  const bool stays_data = !is_known(where) && existing.is_from_data();
  body.note_depth(append_checked_argument(tape, body.row(), Access::key(name), name.is_listed(),
                                          value, body.items_offset(),
                                          stays_undecided ? nullptr : &where, is_checked));
  if (stays_data) TapeBuilder(tape).mark_may_be_blocks(last);
  if (const CommentCode* const code = body.comment_code()) return code->replace(body, place, last);
  body.move_last_to(place, last);
}

/// Gives the argument `name` the comments of `value`, from which it was just set.
inline void place_comments(BodyStorage& body, const Name& name, const StoredValue& value) {
  if (const CommentCode* const code = code_of(comments_of(value)))
    code->place(body, name.view(), value, node_of(value));
}

/// Adds, replaces or removes an argument. `value` must not use the body.
/// @param is_checked Whether the value is known to fit the argument.
/// @param commented The value, if it may have comments.
inline void store_argument(BodyStorage& body, const Name& name, const ValueView& value,
                           std::source_location where, bool is_checked = false,
                           const StoredValue* commented = nullptr) {
  const std::size_t at = body.tape().size();
  try {
    if (const ArgumentRef existing = body.argument(Access::key(name))) [[unlikely]] {
      if (value.is_absent()) return body.erase(existing);
      replace_argument(body, existing, name, value, where, is_checked);
      // Comments above the argument may have moved it.
      body.erase_namesakes(body.tape().offset_of(body.argument(Access::key(name))));
      if (commented != nullptr) place_comments(body, name, *commented);
      return;
    }
    if (value.is_absent()) return;
    if (body.index().may_be_block(Access::key(name)) && body.first_block(name.view()))
      fail_block_exists(name.view());
    const bool is_listed = name.is_listed();
    if (is_listed) body.require_validation();
    const std::uint16_t depth =
        append_argument(body.open_tape(), body.row(), Access::key(name), is_listed, value,
                        body.items_offset(), &where, is_checked);
    const CommentCode* const code =
        commented == nullptr ? nullptr : code_of(comments_of(*commented));
    body.commit_argument(code == nullptr ? at : code->place_on_new(body, at, *commented),
                         Access::key(name), depth);
  } catch (...) {
    undo(body, at, name.view());
  }
}

/// Like `store_argument`, but encodes `value` before it touches the body.
TFPP_NOINLINE inline void store_copy(BodyStorage& body, const Name& name, const ValueView& value,
                                     std::source_location where) {
  Value copy(nullptr);
  try {
    const bool is_input = body.row() == grammar::module_block &&
                          grammar::find_argument(body.row(), name.view()) == nullptr;
    copy = is_input ? Value(ForVariables<ValueView>{value}) : Value(value);
  } catch (...) {
    undo(body, body.tape().size(), name.view());
  }
  store_argument(body, name, copy, where, /*is_checked=*/false, &copy);
}

/// Returns whether `store_copy` must search a value for the emptied members of a struct.
inline bool may_hold_emptied(const BodyStorage& body) noexcept {
  return TFPP_ATOMIC_LOAD(default_typer) != nullptr && body.row() == grammar::module_block;
}

/// The general path of `set_argument`.
TFPP_NOINLINE inline void set_any_argument(BodyStorage& body, const Name& name,
                                           const ValueView& value, std::source_location where) {
  if (!is_inert(value) || (may_hold_emptied(body) && !value.is_absent())) [[unlikely]]
    return store_copy(body, name, value, where);
  store_argument(body, name, value, where);
}

/// Adds a usual argument that the body is known not to have. Skipping the general path's lookups
/// saves 2 % of the instructions of building and writing.
TFPP_NOINLINE inline void add_new_argument(BodyStorage& body, const Name& name,
                                           const ValueView& value, std::source_location where) {
  if (value.is_absent() || !is_inert(value) || may_hold_emptied(body))
    return set_any_argument(body, name, value, where);
  const std::size_t at = body.tape().size();
  try {
    append_usual_name(body.open_tape(), Access::key(name), where);
    body.note_depth(append_value(body.open_tape(), EncodeMode::any, value));
  } catch (...) {
    undo(body, at, name.view());
  }
  body.commit_new_argument(Access::key(name));
}

/// Validates and sets an argument. The body is unchanged if this throws.
TFPP_NOINLINE inline void set_argument(BodyStorage& body, const Name& name, const ValueView& value,
                                       std::source_location where) {
  const text::KeyText& key = Access::key(name);
  if (!is_usual_argument(body.row(), key) || !body.index().is_new(key) ||
      !body.tape().has_room(simple_value_room)) [[unlikely]]
    return set_any_argument(body, name, value, where);
  if (!append_simple_argument(body.open_tape(), key, value, where))
    return add_new_argument(body, name, value, where);
  body.commit_new_argument(key);
}

/// Sets an argument to a member of data. See `ArgumentRef::is_from_data`.
inline void set_from_data(BodyStorage& body, const Name& name, ValueRef value,
                          std::source_location where) {
  set_argument(body, name, Stored{value}, where);
  if (!value.is_compound()) return;
  TapeBuilder(body.open_tape())
      .mark_may_be_blocks(body.tape().offset_of(body.argument(Access::key(name))));
}

/// Sets the arguments of a braced list. Throws `Error` if one is already set.
TFPP_NOINLINE inline void set_arguments(BodyStorage& body,
                                        std::initializer_list<MemberView> arguments) {
  for (const MemberView& argument : arguments) {
    const Name name = name_of(argument);
    if (body.argument(Access::key(name)))
      change_or_undo(body, name.view(), [&] { fail_set_twice(name.view()); });
    set_argument(body, name, argument.value, no_location);
  }
}

/// See `BodyStore::add_to_list`.
inline void extend_list(BodyStorage& body, const Name& name,
                        std::initializer_list<ValueView> elements,
                        void (*check)(std::string_view)) {
  const auto set = [&](const ValueView& list) { set_argument(body, name, list, no_location); };
  if (const ArgumentRef existing = body.argument(Access::key(name))) {
    // Copy the value, because growing the tape may move it.
    Tape list;
    list.append(existing.value());
    const auto before = list.cursor<ValueRef>();
    Value added(nullptr);
    Tape checked;
    change_or_undo(body, name.view(), [&] {
      added = Value(ExtendedList{{}, elements, check});
      append_checked_argument(checked, body.row(), Access::key(name), name.is_listed(), added, 0);
    });
    // Only a flat list can grow by copying bytes, and that would drop the new comments.
    if (before.depth() != 1 || !before.is_list() || before.is_verbatim() ||
        !comments_of(added).empty())
      return set(ExtendedList{before, {added}, nullptr});
    // The earlier elements are neither encoded nor checked again.
    for (const ValueRef element : node_of(added).elements()) list.append(element);
    finish_compound(list, 0, 1);
    return store_argument(body, name, Stored{list.cursor<ValueRef>()}, no_location,
                          /*is_checked=*/true);
  }
  // A single expression, the usual case, needs no flattening.
  const Expr* const only = elements.size() == 1 ? elements.begin()->as_expr() : nullptr;
  if (only == nullptr) return set(ExtendedList{{}, elements, check});
  if (check != nullptr) change_or_undo(body, name.view(), [&] { check(only->view().text); });
  store_argument(body, name, Elements{elements}, no_location,
                 check != nullptr && !only->view().is_template);
}

/// Wraps in `toset` the lists that a standalone body could not know to be `for_each` arguments.
inline void make_sets_of_instances(BodyStorage& body) {
  for (const grammar::Argument& listed : body.row().arguments) {
    if (listed.role != grammar::Role::for_each) continue;
    const Name name(listed.name);
    const ArgumentRef argument = body.argument(Access::key(name));
    if (!argument || !is_list_of_instances(listed, argument.value())) continue;
    const Value list(Stored{argument.value()});
    replace_argument(body, argument, name, list);
  }
}

}  // namespace tfpp::detail
