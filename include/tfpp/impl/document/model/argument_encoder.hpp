// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/call.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// Appends arguments to a tape and validates them against the grammar.
namespace tfpp {
inline namespace v1 {
namespace detail {

inline Node argument_node(const text::KeyText& name, grammar::Reading reading, unsigned flags,
                          std::uint32_t size) noexcept {
  const auto aux =
      static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (name.hash() & 0xFFU) << 8);
  return {Tag::argument, static_cast<std::uint8_t>(flags), aux, size};
}

/// Writes the header and name of an argument for which `is_usual_argument` holds.
inline void write_usual_name(char* out, const text::KeyText& name, unsigned flags) noexcept {
  const auto size = static_cast<std::uint32_t>(name.view().size());
  write_static_node(
      out,
      argument_node(name, grammar::Reading::expression, flags | static_text | ascii_name, size),
      name.view().data());
}

/// Appends the header and name of an argument. The value must be appended next.
/// @param where The location to store, or null.
inline void append_argument_name(Tape& tape, const text::KeyText& name, grammar::Reading reading,
                                 const std::source_location* where = nullptr) {
  const unsigned flags = where != nullptr ? unsigned{has_source_line} : 0U;
  if (name.is_static()) [[likely]] {
    const auto size = static_cast<std::uint32_t>(name.view().size());
    const unsigned known = static_text | (name.is_identifier() ? unsigned{ascii_name} : 0U);
    tape.append_static(argument_node(name, reading, flags | known, size), name.view().data());
  } else {
    tape.append_scanned<text::json_escape>(
        argument_node(name, reading, flags, node_size(name.view().size())), name.view());
  }
  if (where == nullptr) return;
  // The padding after the name has room for the location.
  static_assert(sizeof *where <= text::scan_padding);
  std::memcpy(tape.at(tape.size()), static_cast<const void*>(where), sizeof *where);
  tape.advance(sizeof *where);
}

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
    depth = 1;
  }
  return out;
}

/// Emits a list with its elements converted to strings, so that `toset` produces a set of strings.
struct InstanceNames {
  const char* list;

  friend void emit_value(ValueSink& sink, const InstanceNames& names) {
    sink.begin_list();
    const char* end = after_value(names.list);
    for (const char* p = names.list + sizeof(Node); p != end; p = after_value(p))
      emit_name(sink, p);
    sink.end_list();
  }

 private:
  static void emit_name(ValueSink& sink, const char* element) {
    const Node node = read_node(element);
    if (node.tag == Tag::text || node.tag == Tag::expression) {
      emit_node(sink, element);
    } else if (node.tag == Tag::boolean) {
      sink.text((node.flags & is_true) != 0 ? "true" : "false", false);
    } else if (node.tag != Tag::number) {
      throw Error(
          "the elements of a list must be strings here, because they become instance keys; use an "
          "object or a map to give each instance more data");
    } else if (text_of(element).find_first_of(".eE") == std::string_view::npos) {
      sink.text(text_of(element), false);
    } else {
      // Let Terraform decide how to format fractions and exponents.
      const Stored number{element};
      const ValueView view(number);
      sink.expression(call("tostring", {&view}).view());
    }
  }
};

/// Returns whether `value` is a list given to an argument that needs a set, such as `for_each`.
inline bool is_list_of_instances(const grammar::Argument& argument, const char* value) noexcept {
  const Node node = read_node(value);
  return argument.role == grammar::Role::for_each && node.tag == Tag::list &&
         (node.flags & verbatim) == 0;
}

/// Wraps the list value of the argument at `at` in `toset(...)`. The argument must be last on the
/// tape.
inline void make_set_of_instances(Tape& tape, std::size_t at) {
  const char* value = value_of_argument(tape.at(at));
  const InstanceNames names{value};
  const ValueView view(names);
  const Expr set = call("toset", {&view});
  tape.truncate(static_cast<std::size_t>(value - tape.data()));
  append_value(tape, EncodeMode::any, ValueView(set));
}

/// The slow path of `append_argument`, which handles every name and row.
[[gnu::noinline]] inline std::uint16_t append_checked_argument(
    Tape& tape, const grammar::BlockType& row, const text::KeyText& name, bool is_listed,
    const ValueView& value, std::size_t items, const std::source_location* where = nullptr) {
  const bool unlisted = !is_listed && row.content != grammar::Content::closed;
  const grammar::Argument* listed = unlisted ? nullptr : grammar::find_argument(row, name.view());
  const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
  check_name(row, name.view(), name.is_identifier());
  const std::size_t at = tape.size();
  append_argument_name(tape, name, reading, where);
  const EncodeMode mode = is_literal(reading) ? EncodeMode::literal : EncodeMode::any;
  std::uint16_t depth = 0;
  const bool is_allowed = mode == EncodeMode::any || value.as_expr() == nullptr;
  const char* const end = is_allowed && tape.has_room(simple_value_room)
                              ? put_simple_value(tape.at(tape.size()), value)
                              : nullptr;
  if (end != nullptr) {
    tape.advance_to(end);
  } else {
    depth = append_value(tape, mode, value);
  }
  if (listed != nullptr && is_list_of_instances(*listed, value_of_argument(tape.at(at)))) {
    make_set_of_instances(tape, at);
    depth = 0;
  }
  if (reading != grammar::Reading::expression || (listed == nullptr && !unlisted)) {
    check_argument(row, name.view(), listed, tape.at(at));
  }
  if (listed != nullptr && !listed->excludes.empty()) [[unlikely]] {
    check_excludes(listed->excludes, tape.at(items), tape.at(at));
  }
  return depth;
}

/// Appends an argument to a body that `row` describes and whose items start at offset `items`.
/// Returns the nesting depth of the value.
inline std::uint16_t append_argument(Tape& tape, const grammar::BlockType& row,
                                     const text::KeyText& name, bool is_listed,
                                     const ValueView& value, std::size_t items,
                                     const std::source_location* where = nullptr) {
  if (!is_usual_argument(row, name)) [[unlikely]]
    return append_checked_argument(tape, row, name, is_listed, value, items, where);
  append_argument_name(tape, name, grammar::Reading::expression, where);
  return append_value(tape, EncodeMode::any, value);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
