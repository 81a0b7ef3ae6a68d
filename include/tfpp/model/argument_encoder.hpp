// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/call.hpp>
#include <tfpp/model/placement.hpp>
#include <tfpp/tape/list_views.hpp>
#include <tfpp/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// Arguments on their way onto a tape, as the grammar reads them.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Appends the first part of an argument.
[[gnu::always_inline]] inline void append_argument_name(Tape& tape, const text::KeyText& name,
                                                        grammar::Reading reading) {
  const auto aux =
      static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (name.hash() & 0xFFU) << 8);
  if (name.is_static()) [[likely]] {
    const auto size = static_cast<std::uint32_t>(name.view().size());
    tape.append_static(Node{Tag::argument, static_text, aux, size}, name.view().data());
  } else {
    tape.append_scanned<text::json_escape>(
        Node{Tag::argument, 0, aux, node_size(name.view().size())}, name.view());
  }
}

/// Whether the names of arguments that the row does not list need no more than to be identifiers.
inline bool takes_any_identifier(const grammar::BlockType& row) noexcept {
  return row.content != grammar::Content::closed &&
         row.rest_name != grammar::NameKind::provider_local_name;
}

/// The elements of a list as `toset` must get them to make a set of strings.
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
          "the elements of a list must be strings here: they are the keys of the instances. For "
          "instances with more than a key use an object or a map");
    } else if (text_of(element).find_first_of(".eE") == std::string_view::npos) {
      sink.text(text_of(element), false);
    } else {
      // Terraform knows the digits.
      const Stored number{element};
      const ValueView view(number);
      sink.expression(call("tostring", {&view}).view());
    }
  }
};

/// Whether the value at `value` is a list that Terraform takes as a set only.
inline bool is_list_of_instances(const grammar::Argument& argument, const char* value) noexcept {
  const Node node = read_node(value);
  return argument.names_instances && node.tag == Tag::list && (node.flags & verbatim) == 0;
}

/// Makes `toset([...])` of a list, which is the value of the argument at `at` and ends the tape.
inline void make_set_of_instances(Tape& tape, std::size_t at) {
  const char* value = value_of_argument(tape.at(at));
  const InstanceNames names{value};
  const ValueView view(names);
  const Expr set = call("toset", {&view});
  tape.truncate(static_cast<std::size_t>(value - tape.data()));
  append_value(tape, EncodeMode::any, ValueView(set));
}

/// As `append_argument`, for any name and row.
[[gnu::noinline]] inline std::uint16_t append_checked_argument(
    Tape& tape, const grammar::BlockType& row, const text::KeyText& name, bool is_listed,
    const ValueView& value, std::size_t items) {
  const bool unlisted = !is_listed && row.content != grammar::Content::closed;
  const grammar::Argument* listed = unlisted ? nullptr : grammar::find_argument(row, name.view());
  const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
  check_name(row, name.view(), name.is_identifier());
  const std::size_t at = tape.size();
  append_argument_name(tape, name, reading);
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

/// Appends an argument of a body that follows `row` and whose items start at `items`; returns how
/// deep its value is nested.
[[gnu::always_inline]] inline std::uint16_t append_argument(Tape& tape,
                                                            const grammar::BlockType& row,
                                                            const text::KeyText& name,
                                                            bool is_listed, const ValueView& value,
                                                            std::size_t items) {
  // Most arguments are those of a provider, which the grammar does not list.
  const bool usual = !is_listed && name.is_identifier() && takes_any_identifier(row) &&
                     row.rest == grammar::Reading::expression;
  if (!usual) [[unlikely]]
    return append_checked_argument(tape, row, name, is_listed, value, items);
  append_argument_name(tape, name, grammar::Reading::expression);
  return append_value(tape, EncodeMode::any, value);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
