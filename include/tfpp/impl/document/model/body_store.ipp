// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/argument_encoder.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE BodyStore::BodyStore(const BodyStore& other) = default;
TFPP_INLINE BodyStore::~BodyStore() = default;

TFPP_INLINE BodyStore::BodyStore(BodyStore&& other) noexcept {
  swap(other);
  if (is_block()) other.row_ = &moved_from_row;
}

TFPP_INLINE BodyStore& BodyStore::operator=(BodyStore other) noexcept {
  swap(other);
  return *this;
}

TFPP_INLINE void BodyStore::swap(BodyStore& other) noexcept {
  tape_.swap(other.tape_);
  swap_values(row_, other.row_);
  swap_values(items_, other.items_);
  swap_values(first_block_, other.first_block_);
  swap_values(last_block_, other.last_block_);
  swap_values(arguments_, other.arguments_);
  swap_values(depth_, other.depth_);
  swap_values(generates_, other.generates_);
  swap_values(needs_validation_, other.needs_validation_);
}

TFPP_INLINE BodyStore::BodyStore(const grammar::BlockType& row, const Name& type, Labels labels,
                                 const std::source_location& where)
    : row_(&row) {
  tape_.start_block();
  try {
    if (!labels.empty() || !row.labels.empty()) check_labels(row, type.view(), labels);
    append_block_head(tape_, row, type.key(), labels, where);
  } catch (const Error& error) {
    fail_head(type, labels, where, error);
  }
  items_ = tape_.size();
}

TFPP_INLINE BodyStore BodyStore::copy_of(const char* block, const char* end) {
  BodyStore copy(*read_head(block).row);
  copy.items_ = read_head(block).items;
  copy.tape_.append(block, copy.items_);
  set_next_of_block(copy.tape_.at(0), 0);
  copy.take_items(block + copy.items_, end);
  copy.depth_ = items_depth(block + copy.items_, end);
  copy.needs_validation_ = true;
  return copy;
}

TFPP_INLINE BodyStore BodyStore::with_items_of(const Tape& tape) const {
  if (is_block()) return copy_of(tape.data(), tape.at(tape.size()));
  BodyStore copy(*row_);
  copy.take_items(tape.data(), tape.at(tape.size()));
  copy.depth_ = items_depth(tape.data(), tape.at(tape.size()));
  copy.needs_validation_ = true;
  return copy;
}

TFPP_INLINE std::string BodyStore::describe() const {
  if (is_block()) return describe_block(tape_.data());
  return is_moved_from() ? "moved-from block" : "body";
}

TFPP_INLINE bool BodyStore::is_moved_from() const noexcept { return row_ == &moved_from_row; }

TFPP_INLINE std::string_view BodyStore::referred_label(int index) const {
  if (!is_block()) throw Error("cannot refer to a moved-from block");
  return label(index);
}

TFPP_INLINE std::string_view BodyStore::label(int index) const noexcept {
  if (!is_block()) return {};
  const char* text = type_of_block(tape_.data());
  for (; index >= 0; --index) text = after_value(text);
  return text_of(text);
}

TFPP_INLINE std::source_location BodyStore::where() const noexcept {
  return is_block() ? read_head(tape_.data()).where : std::source_location();
}

TFPP_INLINE const char* BodyStore::find_value(const Name& name) const {
  const std::size_t at = find_argument(name);
  return at == npos ? nullptr : value_of_argument(tape_.at(at));
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::set(const Name& name, const ValueView& value,
                                                  std::source_location where) {
  const text::KeyText& key = name.key();
  if (!is_usual_argument(*row_, key) || !arguments_.is_new(key) ||
      !tape_.has_room(simple_value_room)) [[unlikely]]
    return set_value(name, value, where);
  char* const out = tape_.at(tape_.size());
  write_usual_name(out, key, has_source_line);
  std::memcpy(out + static_node_size, static_cast<const void*>(&where), sizeof where);
  const char* const end = put_simple_value(out + static_node_size + sizeof where, value);
  if (end == nullptr) return finish_usual(name, value, where);
  tape_.advance_to(end);
  arguments_.add_new(key);
}

TFPP_INLINE void BodyStore::set_once(const MemberView& argument) {
  const Name name = name_of(argument);
  if (find_argument(name) != npos) guard(name.view(), [&] { fail_twice(name.view()); });
  set(name, argument.value);
}

TFPP_INLINE void BodyStore::erase(const Name& name) {
  if (const std::size_t at = find_argument(name); at != npos) erase_argument(at);
}

TFPP_INLINE void BodyStore::add_to_list(const Name& name, std::initializer_list<ValueView> elements,
                                        void (*check)(std::string_view)) {
  const char* existing = find_value(name);
  if (existing == nullptr) {
    // A single expression, the usual case, needs no flattening.
    const Expr* const only = elements.size() == 1 ? elements.begin()->as_expr() : nullptr;
    if (only == nullptr) return set(name, ExtendedList{nullptr, elements, check});
    if (check != nullptr) guard(name.view(), [&] { check(only->view().text); });
    return set(name, Elements{elements});
  }
  // Copy the value, because growing the tape may move it.
  const Value before(Stored{existing});
  set(name, ExtendedList{before.node(), elements, check});
}

TFPP_INLINE void BodyStore::comment(std::string_view text) {
  insert_comment([&](Tape& target) {
    target.append_scanned<text::json_escape>(Node{Tag::comment, 0, 0, node_size(text.size())},
                                             text);
  });
}

TFPP_INLINE void BodyStore::comment_value(const LiteralView& value) {
  const Value stored = raw(Literal(value));
  const auto size = static_cast<std::size_t>(after_value(stored.node()) - stored.node());
  insert_comment([&](Tape& target) {
    target.append(Node{Tag::comment, verbatim, 0, node_size(size)}, {stored.node(), size});
  });
}

TFPP_INLINE void BodyStore::add_block(const Name& type, Labels labels, const BodyStore& body,
                                      const std::source_location& where) {
  guard(type.view(), [&] {
    const grammar::BlockType& row = place_nested(type, labels);
    if (extend_argument(type, labels, body)) [[unlikely]]
      return;
    const std::size_t at = tape_.size();
    append_block_head(tape_, row, type.key(), labels, where);
    if (body.generates_) add_flag(tape_.at(at), generates_blocks);
    tape_.append(body.tape_.at(body.items_), body.tape_.size() - body.items_);
    const bool validated = &row == &grammar::provider_nested_block && !body.needs_validation_;
    finish_nested(at, row, type, body.depth_, validated);
  });
}

TFPP_INLINE void BodyStore::add_block(const Name& type, Labels labels,
                                      std::initializer_list<MemberView> arguments,
                                      const std::source_location& where) {
  guard(type.view(), [&] {
    if (is_read_) [[unlikely]]
      return add_block(type, labels, body_of(arguments), where);
    const grammar::BlockType& row = place_nested(type, labels);
    if (find_argument(type) != npos) [[unlikely]] {
      extend_argument(type, labels, body_of(arguments));
      return;
    }
    const std::size_t at = tape_.size();
    append_block_head(tape_, row, type.key(), labels, where);
    finish_nested(at, row, type, append_arguments(row, arguments));
  });
}

TFPP_INLINE void BodyStore::add_blocks(const Name& type, Labels labels, const char* value,
                                       const std::source_location& where) {
  const Node node = read_node(value);
  const bool is_list = node.tag == Tag::list;
  const char* const first = is_list ? value + sizeof node : value;
  const char* const end = after_value(value);
  guard(type.view(), [&] {
    for (const char* object = first; object != end; object = after_value(object))
      check_body(object);
  });
  for (const char* object = first; object != end; object = after_value(object)) {
    BodyStore body;
    body.set_members(object);
    add_block(type, labels, body, where);
  }
}

TFPP_INLINE void BodyStore::set_members(const char* object) {
  check_body(object);
  const char* end = after_value(object);
  for (const char* key = object + sizeof(Node); key != end;) {
    const char* value = after_value(key);
    set(Name(text_of(key)), Stored{value});
    key = after_value(value);
  }
}

TFPP_INLINE void BodyStore::check_body(const char* value) {
  const Node node = read_node(value);
  if (node.tag != Tag::object)
    throw Error("expected an object whose members are the arguments of the nested block");
  const char* end = after_value(value);
  for (const char* key = value + sizeof node; key != end; key = after_value(after_value(key))) {
    if (read_node(key).tag != Tag::text) name_is_expression();
  }
}

TFPP_INLINE const text::KeyText& BodyStore::name_of(const MemberView& argument) {
  if (const text::KeyText* name = argument.key.as_text()) return *name;
  name_is_expression();
}

TFPP_INLINE void BodyStore::name_is_expression() {
  throw Error("an argument name must be a string; only object keys can be expressions");
}

TFPP_INLINE void BodyStore::add_block(const BodyStore& block) {
  const std::string_view type = block.is_block() ? text_of(type_of_block(block.tape_.data())) : "";
  guard(type, [&] {
    if (!block.is_block()) throw Error("cannot add a moved-from block");
    std::string_view labels[max_labels];
    const std::size_t count = read_node(block.tape_.data()).aux;
    for (std::size_t i = 0; i < count; ++i) labels[i] = block.label(static_cast<int>(i));
    const Name name(type);
    const grammar::BlockType& row =
        is_listed_row(*row_, *block.row_) ? *block.row_ : nested_row(*row_, name, {labels, count});
    // A built-in block type is allowed only where the grammar lists it.
    const bool misplaced = &row == grammar::unlisted_block(*row_) && block.row_ != &row;
    if (misplaced) fail_unknown(*row_, "block", type);
    if (&row != block.row_) check_labels(row, type, {labels, count});
    if (extend_argument(name, {labels, count}, block)) [[unlikely]]
      return;
    const std::size_t at = tape_.size();
    tape_.append(block.tape_.data(), block.tape_.size());
    finish_nested(at, row, name, block.depth_, &row == block.row_);
  });
}

TFPP_INLINE void BodyStore::add_block_to_list(const Name& type, const BodyStore& body) {
  if (find_argument(type) == npos)
    return set(type, ExtendedBlocks{nullptr, true, {}, body.as_object()});
  guard(type.view(), [&] { extend_argument(type, {}, body, true); });
}

TFPP_INLINE BodyObject BodyStore::as_object() const noexcept {
  return {tape_.at(items_), tape_.at(tape_.size())};
}

TFPP_INLINE void BodyStore::add_items(const BodyStore& body) {
  guard({}, [&] {
    const std::size_t at = tape_.size();
    const bool is_first = at == items_;
    tape_.append(body.tape_.at(body.items_), body.tape_.size() - body.items_);
    detail::adopt_items(tape_.at(at), tape_.at(tape_.size()), *row_);
    note_depth(body.depth_);
    relink();
    for (const char* item = tape_.at(at); item != tape_.at(tape_.size()); item = after_item(item)) {
      const Tag tag = read_node(item).tag;
      if (tag == Tag::block && !is_first) check_no_argument_named(text_of(type_of_block(item)));
      if (tag != Tag::argument) continue;
      const Name name(text_of(item));
      const auto own = static_cast<std::size_t>(item - tape_.data());
      if (!is_first && find_block(name.view()) != npos) fail_block_exists(name.view());
      if (const std::size_t found = find_argument(name); found < own) fail_twice(name.view());
      arguments_.add(tape_, items_, name.key(), own);
    }
    if (!body.needs_validation_) return;
    // A standalone body did not know which lists to wrap in `toset`, so wrap them now.
    for (const grammar::Argument& argument : row_->arguments) {
      const char* value =
          argument.role == grammar::Role::for_each ? find_value(Name(argument.name)) : nullptr;
      if (value == nullptr || !is_list_of_instances(argument, value)) continue;
      const Value list(Stored{value});
      replace_argument(find_argument(Name(argument.name)), Name(argument.name), list);
    }
  });
}

TFPP_INLINE void BodyStore::append_items(const char* items, std::size_t size) {
  const std::size_t at = tape_.size();
  tape_.append(items, size);
  for (const char* item = tape_.at(at); item != tape_.at(tape_.size()); item = after_item(item)) {
    const Node node = read_node(item);
    if (node.tag != Tag::argument) continue;
    arguments_.add(tape_, items_, text::KeyText::from_text(text_of(item, node)),
                   static_cast<std::size_t>(item - tape_.data()));
  }
}

TFPP_INLINE void BodyStore::edit_block(const Name& type, const std::source_location& where,
                                       FunctionRef<void(BodyStore&)> edit) {
  std::size_t at = items_;
  while (at < tape_.size() && !is_block_of(tape_.at(at), type.view())) {
    at = static_cast<std::size_t>(after_item(tape_.at(at)) - tape_.data());
  }
  guard(type.view(), [&] {
    BodyStore body(nested_row(*row_, type, {}));
    if (at == tape_.size()) {
      edit(body);
      return add_block(type, {}, body, where);
    }
    body.adopt_items(*this, at);
    edit(body);
    BodyStore single(*row_);
    single.add_block(type, {}, body, read_head(tape_.at(at)).where);
    splice(at, static_cast<std::size_t>(after_item(tape_.at(at)) - tape_.at(at)), single.tape_);
    note_depth(single.depth_);
  });
}

TFPP_INLINE void BodyStore::mark_block(std::string_view type, NodeFlag flag) noexcept {
  const std::size_t at = find_block(type);
  if (at != npos) add_flag(tape_.at(at), flag);
}

TFPP_INLINE bool BodyStore::has_marked_block(std::string_view type, NodeFlag flag) const noexcept {
  const std::size_t at = find_block(type);
  return at != npos && (read_node(tape_.at(at)).flags & flag) != 0;
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::finish_usual(const Name& name, const ValueView& value,
                                                           std::source_location where) {
  if (is_read_ || value.is_absent()) [[unlikely]]
    return set_value(name, value, where);
  guard(name.view(), [&] {
    tape_.advance(static_node_size + sizeof where);
    note_depth(append_value(tape_, EncodeMode::any, value));
  });
  arguments_.add_new(name.key());
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::set_value(const Name& name, const ValueView& value,
                                                        std::source_location where) {
  if (is_read_ && !value.is_absent()) [[unlikely]]
    return set_copy(name, value, where);
  store_value(name, value, where);
}

TFPP_INLINE void BodyStore::store_value(const Name& name, const ValueView& value,
                                        std::source_location where) {
  const std::size_t size = tape_.size();
  try {
    if (arguments_.may_hold(name.key()) || arguments_.may_be_block(name.key()) || value.is_absent())
        [[unlikely]] {
      if (const std::size_t existing = find_argument(name); existing != npos || value.is_absent()) {
        return replace_argument(existing, name, value, where);
      }
      if (arguments_.may_be_block(name.key()) && find_block(name.view()) != npos)
        fail_block_exists(name.view());
    }
    const bool is_listed = name.is_listed();
    if (is_listed) needs_validation_ = true;
    note_depth(append_argument(tape_, *row_, name.key(), is_listed, value, items_, &where));
    arguments_.add(tape_, items_, name.key(), size);
  } catch (...) {
    undo(size, name.view());
  }
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::set_copy(const Name& name, const ValueView& value,
                                                       std::source_location where) {
  Value copy(nullptr);
  guard(name.view(), [&] { copy = Value(value); });
  store_value(name, copy, where);
}

TFPP_INLINE void BodyStore::undo(std::size_t size, std::string_view item) {
  if (size < tape_.size()) tape_.truncate(size);
  try {
    throw;
  } catch (const Error& error) {
    std::string place = describe();
    if (is_block()) place += joined({" (", to_text(where()), ")"});
    if (!item.empty()) place.append(", ").append(item);
    fail({place, ": ", error.what()});
  }
}

TFPP_INLINE std::string BodyStore::quoted(Labels labels) {
  std::string out;
  for (const std::string_view label : labels) out.append(" \"").append(label).append("\"");
  return out;
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::fail_head(const Name& type, Labels labels,
                                                        const std::source_location& where,
                                                        const Error& error) {
  fail({type.view(), quoted(labels), " (", to_text(where), "): ", error.what()});
}

TFPP_INLINE void BodyStore::fail_nesting() {
  fail({"blocks are nested more than ", std::to_string(max_depth), " deep"});
}

TFPP_INLINE void BodyStore::fail_block_exists(std::string_view name) {
  fail({"a nested block \"", name,
        "\" already exists and would share its JSON key with this argument; add more blocks with "
        "block(\"",
        name, "\", ...), or remove it with erase_blocks(\"", name,
        "\") before setting the argument"});
}

TFPP_INLINE void BodyStore::check_no_argument_named(std::string_view type) const {
  if (find_argument(Name(type)) != npos) fail_argument_exists(type);
}

TFPP_INLINE void BodyStore::fail_argument_exists(std::string_view type) {
  fail({"the argument \"", type,
        "\" is already set and would share its JSON key with this block, but its value is not an "
        "object or a list of objects; add every block with block(\"",
        type, "\", ...), or call erase(\"", type, "\") first"});
}

TFPP_INLINE std::size_t BodyStore::find_block(std::string_view type) const {
  if (last_block_ == npos) return npos;
  for (std::size_t at = first_block_;; at += next_of_block(tape_.at(at))) {
    if (is_block_of(tape_.at(at), type)) return at;
    if (at == last_block_) return npos;
  }
}

[[gnu::noinline]] TFPP_INLINE BodyStore
BodyStore::body_of(std::initializer_list<MemberView> arguments) {
  BodyStore body;
  for (const MemberView& argument : arguments) body.set_once(argument);
  return body;
}

TFPP_INLINE bool BodyStore::extend_argument(const Name& type, Labels labels, const BodyStore& body,
                                            bool is_list) {
  const std::size_t existing = find_argument(type);
  if (existing == npos) return false;
  const char* value = value_of_argument(tape_.at(existing));
  if (read_node(value).tag != Tag::null && !may_be_blocks(value)) fail_argument_exists(type.view());
  // Copy the value, because growing the tape may move it.
  const Value before(Stored{value});
  replace_argument(existing, type,
                   ExtendedBlocks{before.node(), is_list, labels, body.as_object()});
  return true;
}

TFPP_INLINE void BodyStore::note_depth(std::uint16_t depth) noexcept {
  if (depth_ < depth) depth_ = depth;
}

TFPP_INLINE void BodyStore::replace_argument(std::size_t existing, const Name& name,
                                             const ValueView& value, std::source_location where) {
  if (value.is_absent()) {
    if (existing != npos) erase_argument(existing);
    return;
  }
  const std::size_t at = tape_.size();
  if (name.is_listed()) needs_validation_ = true;
  // Editing part of a value that was loaded from JSON does not decide that it is an argument.
  const bool stays_undecided =
      where.line() == 0 && (read_node(tape_.at(existing)).flags & decided_argument) == 0;
  note_depth(append_checked_argument(tape_, *row_, name.key(), name.is_listed(), value, items_,
                                     stays_undecided ? nullptr : &where));
  move_last_to(existing, at);
}

TFPP_INLINE void BodyStore::move_last_to(std::size_t existing, std::size_t last) {
  Tape added;
  added.append(tape_.at(last), tape_.size() - last);
  tape_.truncate(last);
  splice(existing, static_cast<std::size_t>(after_item(tape_.at(existing)) - tape_.at(existing)),
         added);
}

TFPP_INLINE void BodyStore::erase_argument(std::size_t at) {
  std::size_t first = items_;
  for (std::size_t item = items_; item != at; item = after(item))
    if (!is_comment_on(tape_.at(item), Attachment::next_argument)) first = after(item);
  const char* end = after_argument_comments(tape_.at(at), tape_.at(tape_.size()));
  arguments_.remove();
  splice(first, static_cast<std::size_t>(end - tape_.at(first)), Tape());
}

TFPP_INLINE void BodyStore::splice(std::size_t at, std::size_t removed, const Tape& added) {
  const bool at_end = at + removed == tape_.size() && removed == 0;
  tape_.replace(at, removed, added.data(), added.size());
  if (at_end) return;
  relink();
  arguments_.rebuild(tape_, items_);
}

[[gnu::noinline]] TFPP_INLINE void BodyStore::relink() {
  last_block_ = npos;
  for_each_item([this](char* item) {
    if (read_node(item).tag != Tag::block) return;
    set_next_of_block(item, 0);
    if (read_head(item).row == &grammar::dynamic_block) note_generated_blocks();
    arguments_.note_block(text::hash(text_of(type_of_block(item))));
    link(static_cast<std::size_t>(item - tape_.data()));
  });
}

TFPP_INLINE void BodyStore::link(std::size_t at) {
  if (last_block_ == npos) {
    first_block_ = at;
  } else {
    set_next_of_block(tape_.at(last_block_), node_size(at - last_block_));
  }
  last_block_ = at;
}

TFPP_INLINE void BodyStore::note_generated_blocks() {
  generates_ = true;
  if (is_block()) add_flag(tape_.at(0), generates_blocks);
}

TFPP_INLINE const grammar::BlockType& BodyStore::place_nested(const Name& type,
                                                              Labels labels) const {
  // Most nested blocks are defined by a provider and may have any labels.
  if (type.key().is_unlisted() && labels.size() <= max_labels &&
      row_->content == grammar::Content::provider_schema) [[likely]] {
    return grammar::provider_nested_block;
  }
  const grammar::BlockType& row = nested_row(*row_, type, labels);
  check_labels(row, type.view(), labels);
  return row;
}

TFPP_INLINE std::uint16_t BodyStore::append_arguments(const grammar::BlockType& row,
                                                      std::initializer_list<MemberView> arguments) {
  std::uint16_t depth = 0;
  const auto put = [&](char* out, const char* limit) {
    return put_simple_arguments(out, limit, arguments, depth);
  };
  if (takes_any_expression(row) && append_simple(tape_, put)) return depth;
  return append_any_arguments(row, arguments);
}

[[gnu::noinline]] TFPP_INLINE std::uint16_t BodyStore::append_any_arguments(
    const grammar::BlockType& row, std::initializer_list<MemberView> arguments) {
  const std::size_t items = tape_.size();
  std::uint16_t depth = 0;
  std::uint64_t seen = 0;
  for (const MemberView& argument : arguments) {
    if (argument.value.is_absent()) continue;
    const text::KeyText& name = name_of(argument);
    const char* const end = tape_.at(tape_.size());
    if (may_repeat_key(arguments.begin(), argument, seen) &&
        detail::find_argument(tape_.at(items), end, name) != end)
      fail_twice(name.view());
    try {
      const bool is_listed = Name::is_listed(name.hash());
      if (is_listed) needs_validation_ = true;
      const std::uint16_t own = append_argument(tape_, row, name, is_listed, argument.value, items);
      if (depth < own) depth = own;
    } catch (const Error& error) {
      fail({name.view(), ": ", error.what()});
    }
  }
  return depth;
}

TFPP_INLINE void BodyStore::finish_nested(std::size_t at, const grammar::BlockType& row,
                                          const Name& type, std::uint16_t depth, bool validated) {
  if (depth + 1 > max_depth) fail_nesting();
  write_node_size(tape_.at(at), node_size(tape_.size() - at - sizeof(Node)));
  if (!validated) adopt_row(tape_.at(at), row);
  if (&row != &grammar::provider_nested_block && last_block_ != npos) {
    const bool may_repeat = arguments_.may_be_block(type.key());
    check_siblings(*row_, tape_.at(items_), tape_.at(may_repeat ? first_block_ : at), tape_.at(at));
  }
  note_depth(static_cast<std::uint16_t>(depth + 1));
  if (&row == &grammar::dynamic_block) note_generated_blocks();
  arguments_.note_block(type.hash());
  link(at);
}

TFPP_INLINE void BodyStore::adopt_items(const BodyStore& from, std::size_t block) {
  const char* head = from.tape_.at(block);
  take_items(head + read_head(head).items, after_item(head));
  depth_ = from.depth_;
}

TFPP_INLINE void BodyStore::take_items(const char* first, const char* end) {
  append_items(first, static_cast<std::size_t>(end - first));
  relink();
}

TFPP_INLINE std::uint16_t BodyStore::items_depth(const char* item, const char* end) noexcept {
  std::uint16_t depth = 0;
  for (; item != end; item = after_item(item)) {
    std::uint16_t own = 0;
    if (read_node(item).tag == Tag::argument) own = depth_of(value_of_argument(item));
    if (read_node(item).tag == Tag::block) {
      const char* nested = item + read_head(item).items;
      own = static_cast<std::uint16_t>(items_depth(nested, after_item(item)) + 1);
    }
    if (depth < own) depth = own;
  }
  return depth;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
