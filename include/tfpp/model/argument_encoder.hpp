// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/call.hpp>
#include <tfpp/model/placement.hpp>
#include <tfpp/tape/list_views.hpp>
#include <tfpp/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// Appends arguments to a tape and validates them against the grammar.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The location of an argument that is reported at the line of its block.
inline constexpr std::source_location no_location{};

/// Appends the header and name of an argument. The value must be appended next.
/// @param where The location to store, or null.
[[gnu::always_inline]] inline void append_argument_name(
    Tape& tape, const text::KeyText& name, grammar::Reading reading,
    const std::source_location* where = nullptr) {
  const auto aux =
      static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (name.hash() & 0xFFU) << 8);
  const std::uint8_t flags = where != nullptr ? has_source_line : 0;
  if (name.is_static()) [[likely]] {
    const auto size = static_cast<std::uint32_t>(name.view().size());
    const unsigned known = static_text | (name.is_identifier() ? unsigned{ascii_name} : 0U);
    tape.append_static(Node{Tag::argument, static_cast<std::uint8_t>(flags | known), aux, size},
                       name.view().data());
  } else {
    tape.append_scanned<text::json_escape>(
        Node{Tag::argument, flags, aux, node_size(name.view().size())}, name.view());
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
  std::uint16_t depth = append_value(tape, mode, value);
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
[[gnu::always_inline]] inline std::uint16_t append_argument(
    Tape& tape, const grammar::BlockType& row, const text::KeyText& name, bool is_listed,
    const ValueView& value, std::size_t items, const std::source_location* where = nullptr) {
  // Most arguments are defined by a provider and are not listed in the grammar.
  const bool usual = !is_listed && name.is_identifier() &&
                     (row.content == grammar::Content::provider_schema ||
                      (takes_any_identifier(row) && row.rest == grammar::Reading::expression));
  if (!usual) [[unlikely]]
    return append_checked_argument(tape, row, name, is_listed, value, items, where);
  append_argument_name(tape, name, grammar::Reading::expression, where);
  return append_value(tape, EncodeMode::any, value);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
