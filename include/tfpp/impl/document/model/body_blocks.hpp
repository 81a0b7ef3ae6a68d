// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/body_arguments.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <source_location>
#include <string_view>

/// The rules for adding nested blocks to a body.
namespace tfpp::detail {

/// Returns the grammar row for a nested block. Throws `Error` if the block is not allowed here.
inline const grammar::BlockType& place_nested(const grammar::BlockType& parent, const Name& type,
                                              Labels labels) {
  // Most nested blocks are defined by a provider and may have any labels.
  if (Access::key(type).is_unlisted() && labels.size() <= max_labels &&
      parent.content == grammar::Content::provider_schema) [[likely]] {
    return grammar::provider_nested_block;
  }
  const grammar::BlockType& row = nested_row(parent, type, labels);
  check_labels(row, type.view(), labels);
  return row;
}

inline void nest_body(BodyStorage& parent, const Name& type, Labels labels, const BodyStorage& body,
                      const std::source_location& where);

/// Returns the first object of `list` if it is complete and has a member for each of `items`, or
/// else a null cursor. Terraform would ignore a misspelled member of an otherwise complete object.
inline ValueRef model_for(Items items, ValueRef list, const AttributeBlocks& at) noexcept {
  const ValueRef first = list.elements().front();
  if (!first || !has_all_members(first, at)) return {};
  for (const ItemRef item : items)
    if (!item.as_comment() && !first.member(item.name())) return {};
  return first;
}

/// Appends a nested block to the argument of the same name, since they share one JSON key.
/// Returns false if there is no such argument, or if it was empty and has made way for the block.
/// @param is_list Whether to store a list even for a single block.
/// @throws Error if the argument's value cannot represent blocks.
inline bool extend_argument(BodyStorage& parent, const Name& type, Labels labels,
                            const BodyStorage& body, bool is_list = false) {
  ArgumentRef existing = parent.argument(Access::key(type));
  if (!existing) return false;
  const Items items = body.items();
  // Static blocks on both sides of a `dynamic` block are in two arguments of one name.
  bool follows_generator = false;
  for (const ItemRef item : parent.generates_blocks() ? parent.items().after(existing) : Items()) {
    if (is_generator_of(item, type.view())) follows_generator = true;
    if (!item.as_argument() || item.name() != type.view()) continue;
    existing = item.as_argument();
    follows_generator = false;
  }
  const ValueRef value = existing.value();
  if (!value.is_null() && !may_be_blocks(value)) fail_argument_exists(type.view());
  const AttributeBlocks position = attributes_of(parent.block())[type.view()];
  const bool is_attribute = !is_list && position.is_attribute();
  if (is_attribute && value.empty()) {
    // A block that throws must do so before the argument is gone.
    BodyStorage trial(parent.row());
    nest_body(trial, type, labels, body, no_location);
    parent.erase(existing);
    return false;
  }
  if (follows_generator && !is_list) {
    const std::size_t at = parent.tape().size();
    parent.commit_argument(
        at, Access::key(type),
        append_argument(parent.open_tape(), parent.row(), Access::key(type), type.is_listed(),
                        ExtendedBlocks{{}, is_list, labels, {items}}, parent.items_offset()));
    return true;
  }
  // Comments are placed by name, which finds only the first of two such arguments.
  const bool is_data = is_list || is_attribute;
  parent.note_comments(body.comment_code());
  const CommentCode* const code =
      parent.generates_blocks() && !is_data ? nullptr : parent.comment_code();
  const ValueRef model = is_attribute ? model_for(items, value, position) : ValueRef();
  const auto meaning = is_data ? BodyObject::Meaning::data : BodyObject::Meaning::unknown;
  const Value extended(ExtendedBlocks{value, is_list, labels, {items, code, meaning, model}});
  replace_argument(parent, existing, type, extended);
  place_comments(parent, type, extended);
  return true;
}

/// Completes and commits the block that extends from `at` to the end of the tape.
/// @param validated Whether its items have already been validated against `row`.
inline void finish_nested(BodyStorage& parent, std::size_t at, const grammar::BlockType& row,
                          const Name& type, std::uint16_t depth, bool validated = true) {
  if (depth + 1 > max_depth) fail_nesting();
  Tape& tape = parent.open_tape();
  finish_block(tape, at);
  const auto block = tape.cursor<BlockRef>(at);
  if (!validated) adopt_row(tape, block, row);
  // No row lists these two.
  if (row != grammar::provider_nested_block && row != grammar::dynamic_block &&
      parent.first_block()) {
    const bool may_repeat = parent.index().may_be_block(Access::key(type));
    check_siblings(parent.row(), parent.items().before(block),
                   may_repeat ? parent.first_block() : BlockRef(), block);
  }
  parent.note_depth(static_cast<std::uint16_t>(depth + 1));
  parent.commit_block(at, Access::hash(type));
}

/// Adds a nested block with the items of `body`.
inline void nest_body(BodyStorage& parent, const Name& type, Labels labels, const BodyStorage& body,
                      const std::source_location& where) {
  change_or_undo(parent, type.view(), [&] {
    if (body.is_moved_from()) throw Error("cannot add a moved-from body");
    const grammar::BlockType& row = place_nested(parent.row(), type, labels);
    if (extend_argument(parent, type, labels, body)) [[unlikely]]
      return;
    Tape& tape = parent.open_tape();
    const std::size_t at = tape.size();
    append_block_head(tape, row, Access::key(type), labels, where);
    if (body.generates_blocks()) parent.mark_generating(at);
    tape.append(body.items());
    parent.note_comments(body.comment_code());
    const bool validated = row == grammar::provider_nested_block && !body.needs_validation();
    finish_nested(parent, at, row, type, body.depth(), validated);
  });
  pass_notes(parent, type.view(), body, /*is_new=*/true);
}

/// The general path for the arguments of a nested block. Returns their greatest nesting depth.
TFPP_NOINLINE inline std::uint16_t append_any_arguments(
    BodyStorage& parent, const grammar::BlockType& row,
    std::initializer_list<MemberView> arguments) {
  Tape& tape = parent.open_tape();
  const std::size_t items = tape.size();
  std::uint16_t depth = 0;
  std::uint64_t seen = 0;
  for (const MemberView& argument : arguments) {
    if (argument.value.is_absent()) continue;
    const text::KeyText& name = name_of(argument);
    if (may_repeat_key(arguments.begin(), argument, seen) && find_argument(tape.items(items), name))
      fail_set_twice(name.view());
    try {
      const bool is_listed = Name::is_listed(name.hash());
      if (is_listed) parent.require_validation();
      const std::uint16_t own = append_argument(tape, row, name, is_listed, argument.value, items);
      if (depth < own) depth = own;
    } catch (const Error& error) {
      fail({name.view(), ": ", error.what()});
    }
  }
  return depth;
}

/// Adds a nested block through a standalone body, for when it cannot be encoded in place.
TFPP_NOINLINE inline void nest_indirectly(BodyStorage& parent, const Name& type, Labels labels,
                                          std::initializer_list<MemberView> arguments,
                                          const std::source_location& where) {
  BodyStorage body;
  try {
    set_arguments(body, arguments);
  } catch (...) {
    undo(parent, parent.tape().size(), type.view());
  }
  nest_body(parent, type, labels, body, where);
}

/// Adds a nested block, encoding `arguments` directly onto the parent's tape.
inline void nest_arguments(BodyStorage& parent, const Name& type, Labels labels,
                           std::initializer_list<MemberView> arguments,
                           const std::source_location& where) {
  if (parent.argument(Access::key(type))) [[unlikely]]
    return nest_indirectly(parent, type, labels, arguments, where);
  Tape& tape = parent.open_tape();
  const std::size_t at = tape.size();
  try {
    const grammar::BlockType& row = place_nested(parent.row(), type, labels);
    append_block_head(tape, row, Access::key(type), labels, where);
    std::uint16_t depth = 0;
    if (takes_any_expression(row) && append_simple_arguments(tape, arguments, depth)) [[likely]]
      return finish_nested(parent, at, row, type, depth);
    if (are_inert(arguments))
      return finish_nested(parent, at, row, type, append_any_arguments(parent, row, arguments));
  } catch (...) {
    undo(parent, at, type.view());
  }
  tape.truncate(at);
  nest_indirectly(parent, type, labels, arguments, where);
}

/// Adds one nested block for `part` of `value`, an object, or for each object in a list.
inline void nest_objects(BodyStorage& parent, const Name& type, Labels labels,
                         const StoredValue& value, ValueRef part,
                         const std::source_location& where) {
  const NodeRange<ValueRef> objects = part.elements_or_self();
  change_or_undo(parent, type.view(), [&] {
    for (const ValueRef object : objects) {
      if (!object.is_object())
        throw Error("expected an object whose members are the arguments of the nested block");
      for (const MemberRef member : object.members()) {
        if (!member.key.is_text()) fail_name_is_expression();
        reject_doubtful_key(member.key);
      }
    }
  });
  for (const ValueRef object : objects) {
    BodyStorage body;
    for (const MemberRef member : object.members())
      set_from_data(body, Name(member.key.text()), member.value, no_location);
    if (const CommentCode* const code = code_of(comments_of(value)))
      code->place_on_body(body, value, object);
    nest_body(parent, type, labels, body, where);
  }
}

/// Adds a copy of a separately built block.
/// @param extend `extend_argument`, or null if no argument can have the block's name
inline void nest_block(BodyStorage& parent, const BodyStorage& nested,
                       decltype(&extend_argument) extend) {
  const BlockRef block = nested.block();
  const std::string_view type = block ? block.type() : "";
  change_or_undo(parent, type, [&] {
    if (!block) throw Error("cannot add a moved-from block");
    const LabelTexts labels(block);
    const Name name(type);
    const grammar::BlockType& own = nested.row();
    const grammar::BlockType& outer = parent.row();
    const grammar::BlockType& row =
        is_listed_row(outer, own) ? own : nested_row(outer, name, labels);
    const bool keeps_row = row == own;
    // A built-in block type is allowed only where the grammar lists it.
    if (!keeps_row && allows_unlisted_blocks(outer) && unlisted_row(outer, type) == row)
      fail_unknown(outer, "block", type);
    if (!keeps_row) check_labels(row, type, labels);
    if (extend != nullptr && parent.index().may_hold(Access::key(name)) &&
        extend(parent, name, labels, nested, /*is_list=*/false)) [[unlikely]]
      return;
    const std::size_t at = parent.tape().size();
    parent.open_tape().append(nested.tape().items());
    parent.note_comments(nested.comment_code());
    finish_nested(parent, at, row, name, nested.depth(), keeps_row);
  });
  pass_notes(parent, type, nested, /*is_new=*/true);
}

/// Appends the items of a separately built body, and validates them.
inline void append_body(BodyStorage& parent, const BodyStorage& body) {
  change_or_undo(parent, {}, [&] {
    Tape& tape = parent.open_tape();
    const std::size_t at = tape.size();
    const bool is_first = parent.items().empty();
    if (body.is_moved_from()) throw Error("cannot add a moved-from body");
    tape.append(body.items());
    adopt_items(tape, tape.items(at), parent.row());
    parent.note_depth(body.depth());
    parent.note_comments(body.comment_code());
    parent.relink();
    for (const ItemRef item : tape.items(at)) {
      if (item.as_comment() || (item.as_block() && is_first)) continue;
      const Name name(item.name());
      const ArgumentRef found = parent.argument(Access::key(name));
      if (item.as_block()) {
        if (found) fail_argument_exists(name.view());
        continue;
      }
      if (!is_first && parent.first_block(name.view())) fail_block_exists(name.view());
      if (found && found < item) fail_set_twice(name.view());
      parent.commit_argument(tape.offset_of(item), Access::key(name), 0);
    }
    if (body.needs_validation()) make_sets_of_instances(parent);
  });
  pass_notes(parent, {}, body, /*is_new=*/false);
}

/// Returns the greatest nesting depth of the values and blocks among `items`.
inline std::uint16_t depth_of(Items items) noexcept {
  std::uint16_t depth = 0;
  for (const ItemRef item : items) {
    std::uint16_t own = 0;
    if (const ArgumentRef argument = item.as_argument()) own = argument.value().depth();
    if (const BlockRef block = item.as_block())
      own = static_cast<std::uint16_t>(depth_of(block.items()) + 1);
    if (depth < own) depth = own;
  }
  return depth;
}

}  // namespace tfpp::detail
