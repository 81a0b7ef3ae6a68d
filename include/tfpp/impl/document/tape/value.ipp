// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE std::string_view name_of(ValueKind kind) noexcept {
  constexpr std::string_view names[] = {"null",          "a bool", "a number", "a string",
                                        "an expression", "a list", "an object"};
  return names[static_cast<std::size_t>(kind)];
}

TFPP_INLINE bool holds_expression(const char* at) noexcept {
  const Node node = read_node(at);
  if (node.tag == Tag::expression) return true;
  if (node.tag != Tag::list && node.tag != Tag::object) return false;
  for (const char* p = at + sizeof node; p != after_value(at); p = after_value(p)) {
    if (holds_expression(p)) return true;
  }
  return false;
}

TFPP_INLINE std::string_view StoredValue::text() const noexcept {
  const ValueKind k = kind();
  return k == ValueKind::text || k == ValueKind::number || k == ValueKind::expression
             ? text_of(node())
             : "";
}

TFPP_INLINE std::size_t StoredValue::size() const noexcept {
  if (kind() != ValueKind::list && kind() != ValueKind::object) return 0;
  std::size_t nodes = 0;
  for (const char* p = node() + sizeof(Node); p != after_value(node()); p = after_value(p)) ++nodes;
  return kind() == ValueKind::object ? nodes / 2 : nodes;
}

TFPP_INLINE void StoredValue::emit_stored(ValueSink& sink, const char* node) {
  check_not_moved_from(node);
  if (!sink.stored_node(node)) emit_node(sink, node);
}

TFPP_INLINE const char* StoredValue::node() const noexcept {
  return tape_.empty() ? moved_from_node : tape_.data();
}

TFPP_INLINE void StoredValue::store(const ValueView& value, ValueKind expected) {
  append_value(tape_, EncodeMode::any, value);
  if (kind() != expected) fail({"expected ", name_of(expected), ", but found ", name_of(kind())});
}

}  // namespace detail

TFPP_INLINE Value::Value(const ValueView& value, Raw /*mode*/) {
  detail::append_value(tape_, detail::EncodeMode::raw, value);
}

TFPP_INLINE void Value::encode(const ValueView& value) {
  detail::append_value(tape_, detail::EncodeMode::any, value);
}

TFPP_INLINE void Literal::encode(const LiteralView& value) {
  detail::append_value(tape_, detail::EncodeMode::literal, value);
}

TFPP_INLINE Object::Object() : Object(std::initializer_list<MemberView>{}) {}

TFPP_INLINE Object::Object(std::initializer_list<MemberView> members) {
  tape_.start_value();
  detail::append_object(tape_, detail::EncodeMode::any, members);
}

TFPP_INLINE Object& Object::set(const BasicKey<true>& key, const ValueView& value) {
  using namespace detail;
  if (tape_.empty()) *this = Object();  // it was moved from
  Tape single;
  PieceEncoder pieces(single, EncodeMode::any);
  key.emit(pieces);
  const std::uint16_t depth = append_value(single, EncodeMode::any, value, 1);
  const char* added = single.data();
  const std::size_t added_size = value.is_absent() ? 0 : single.size();
  const char* end = tape_.at(tape_.size());
  const char* p = tape_.at(sizeof(Node));
  while (p != end && !same_text(p, added)) p = after_value(after_value(p));
  const std::size_t removed =
      p == end ? 0 : static_cast<std::size_t>(after_value(after_value(p)) - p);
  tape_.replace(static_cast<std::size_t>(p - tape_.data()), removed, added, added_size);
  Node node = read_node(tape_.data());
  node.size = node_size(tape_.size() - sizeof node);
  if (node.aux < depth + 1) node.aux = static_cast<std::uint16_t>(depth + 1);
  write_node(tape_.at(0), node);
  return *this;
}

namespace detail {

TFPP_INLINE StoredList& StoredList::add(const ValueView& element) {
  if (tape_.empty()) begin();  // it was moved from
  const std::size_t before = tape_.size();
  try {
    const std::uint16_t depth = append_value(tape_, EncodeMode::any, element, 1);
    const std::uint16_t before_depth = depth_of(tape_.data());
    const auto after_depth = static_cast<std::uint16_t>(depth + 1);
    finish_compound(tape_, 0, before_depth < after_depth ? after_depth : before_depth);
  } catch (...) {
    tape_.truncate(before);
    throw;
  }
  return *this;
}

TFPP_INLINE StoredList::StoredList(std::initializer_list<ValueView> elements) {
  tape_.start_value();
  append_list(tape_, EncodeMode::any, elements);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
