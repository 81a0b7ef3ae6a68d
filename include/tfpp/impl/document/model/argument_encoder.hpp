// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <source_location>
#include <string_view>

/// Appends arguments to a tape and validates them against the grammar.
namespace tfpp::detail {

/// Returns whether `row` accepts any identifier as the name of an unlisted argument.
inline bool takes_any_identifier(const grammar::BlockType& row) noexcept {
  return row.content != grammar::Content::closed &&
         row.rest_name != grammar::NameKind::provider_local_name;
}

/// Returns whether `row` reads an argument that it does not list as an expression, whatever its
/// name.
inline bool takes_any_expression(const grammar::BlockType& row) noexcept {
  return row.content == grammar::Content::provider_schema ||
         (takes_any_identifier(row) && row.rest == grammar::Reading::expression);
}

/// Returns whether an argument needs no checks. Most are like that: a provider defines them, and
/// the compiler has validated the name.
inline bool is_usual_argument(const grammar::BlockType& row, const text::KeyText& name) noexcept {
  return name.is_unlisted() && takes_any_expression(row);
}

/// Writes the name and location of a usual argument, and returns where its value goes.
inline char* put_usual_head(char* out, const text::KeyText& name,
                            std::source_location where) noexcept {
  write_usual_name(out, name, ArgumentFlag::has_location);
  std::memcpy(out + static_node_size, static_cast<const void*>(&where), sizeof where);
  return out + static_node_size + sizeof where;
}

// These two require `tape.has_room(simple_value_room)`.

/// Starts a usual argument. The value must be appended next.
inline void append_usual_name(Tape& tape, const text::KeyText& name,
                              std::source_location where) noexcept {
  tape.advance_to(put_usual_head(tape.bytes_at(tape.size()), name, where));
}

/// The fast path for a usual argument. Appends nothing and returns false unless the value is
/// simple.
TFPP_ALWAYS_INLINE inline bool append_simple_argument(Tape& tape, const text::KeyText& name,
                                                      const ValueView& value,
                                                      std::source_location where) noexcept {
  char* const out = put_usual_head(tape.bytes_at(tape.size()), name, where);
  const char* const end = put_simple_value(out, value);
  if (end != nullptr) tape.advance_to(end);
  return end != nullptr;
}

/// The fast path for the arguments of a nested block: usual names with simple values.
/// @param limit The last position at which there is room for a simple value.
/// @param depth Set to 1 if a value is a list or an object.
/// @return The end of the arguments, or null if one needs the general path.
inline char* put_simple_arguments(char* out, const char* limit,
                                  std::initializer_list<MemberView> arguments,
                                  std::uint16_t& depth) noexcept {
  std::uint64_t seen = 0;
  for (const MemberView& argument : arguments) {
    const text::KeyText& name = argument.key.text();
    if (out > limit || !name.is_unlisted() || may_repeat_key(arguments.begin(), argument, seen))
      return nullptr;
    write_usual_name(out, name, 0);
    char* const value = out + static_node_size;
    out = put_simple_value(value, argument.value);
    if (out != nullptr) continue;
    out = put_simple_stored(value, argument.value);
    if (out == nullptr) return nullptr;
    if (!argument.value.is_nullptr()) depth = 1;
  }
  return out;
}

/// Appends `arguments` and returns true if `put_simple_arguments` can write all of them.
inline bool append_simple_arguments(Tape& tape, std::initializer_list<MemberView> arguments,
                                    std::uint16_t& depth) noexcept {
  return append_simple(tape, [&](char* out, const char* limit) {
    return put_simple_arguments(out, limit, arguments, depth);
  });
}

/// Emits a list with its elements converted to strings, so that `toset` produces a set of strings.
struct InstanceNames {
  ValueRef list;
  friend void emit_value(ValueSink& sink, const InstanceNames& names) {
    sink.begin_list();
    for (const ValueRef element : names.list.elements()) emit_name(sink, element);
    sink.end_list();
  }

 private:
  static void emit_name(ValueSink& sink, ValueRef element) {
    if (element.is_text() || element.is_expression()) {
      emit_node(sink, element);
    } else if (element.tag() == Tag::boolean) {
      sink.text(element.is_true() ? "true" : "false", false);
    } else if (element.tag() != Tag::number) {
      throw Error(
          "the elements of a list must be strings here, because they become instance keys; use an "
          "object or a map to give each instance more data");
    } else if (element.text().find_first_of(".eE") == std::string_view::npos) {
      sink.text(element.text(), false);
    } else {
      // Let Terraform decide how to format fractions and exponents.
      const Stored number{element};
      const ValueView view(number);
      sink.expression(call("tostring", {&view}).view());
    }
  }
};

/// Returns whether `value` is a list given to an argument that needs a set, such as `for_each`.
inline bool is_list_of_instances(const grammar::Argument& argument, ValueRef value) noexcept {
  return argument.role == grammar::Role::for_each && value.is_list() && !value.is_verbatim();
}

/// Wraps a list in `toset(...)`. It must be the last node of the tape.
inline void make_set_of_instances(Tape& tape, ValueRef list) {
  const InstanceNames names{list};
  const ValueView view(names);
  const Expr set = call("toset", {&view});
  tape.truncate(tape.offset_of(list));
  append_value(tape, EncodeMode::any, ValueView(set));
}

/// The slow path of `append_argument`, which handles every name and row.
TFPP_NOINLINE inline std::uint16_t append_checked_argument(
    Tape& tape, const grammar::BlockType& row, const text::KeyText& name, bool is_listed,
    const ValueView& value, std::size_t items, const std::source_location* where = nullptr,
    bool is_checked = false) {
  const bool unlisted = !is_listed && row.content != grammar::Content::closed;
  const grammar::Argument* listed = unlisted ? nullptr : grammar::find_argument(row, name.view());
  const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
  check_name(row, name.view(), name.is_identifier());
  const std::size_t at = tape.size();
  append_argument_name(tape, name, reading, where);
  const EncodeMode mode = is_literal(reading) ? EncodeMode::literal : EncodeMode::any;
  std::uint16_t depth = append_value(tape, mode, value);
  if (listed != nullptr && is_list_of_instances(*listed, tape.cursor<ArgumentRef>(at).value())) {
    make_set_of_instances(tape, tape.cursor<ArgumentRef>(at).value());
    depth = 0;
  }
  if (listed == nullptr ? reading != grammar::Reading::expression || !unlisted
                        : reading != grammar::Reading::expression && !is_checked) {
    check_argument(row, name.view(), listed, tape.cursor<ArgumentRef>(at).value());
  }
  if (listed != nullptr && !listed->excludes.empty()) [[unlikely]] {
    check_excludes(listed->excludes, tape.items(items).before(tape.cursor<ItemRef>(at)));
  }
  return depth;
}

/// Appends an argument to a body that `row` describes and whose items start at offset `items`.
/// Returns the nesting depth of the value.
inline std::uint16_t append_argument(Tape& tape, const grammar::BlockType& row,
                                     const text::KeyText& name, bool is_listed,
                                     const ValueView& value, std::size_t items,
                                     const std::source_location* where = nullptr,
                                     bool is_checked = false) {
  if (!is_usual_argument(row, name)) [[unlikely]]
    return append_checked_argument(tape, row, name, is_listed, value, items, where, is_checked);
  append_argument_name(tape, name, grammar::Reading::expression, where);
  return append_value(tape, EncodeMode::any, value);
}

}  // namespace tfpp::detail
