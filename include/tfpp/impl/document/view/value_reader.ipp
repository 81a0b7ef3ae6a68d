// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/nearest_double.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/document/write/block_likeness.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>
#include <tfpp/view/value_reader.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Exposes the part of the JSON writer that writes a single value.
class ValueTextWriter : public JsonValueWriter {
 public:
  using JsonValueWriter::JsonValueWriter;
  using JsonValueWriter::write_value;
};

}  // namespace detail

TFPP_INLINE ValueKind ValueReader::kind() const {
  if (node_ == nullptr) return ValueKind::null;
  const detail::Node node = detail::read_node(node_);
  if (node.tag == detail::Tag::text && is_raw_template()) {
    return raw_literal() ? ValueKind::text : ValueKind::expression;
  }
  return static_cast<ValueKind>(node.tag);
}

TFPP_INLINE std::string ValueReader::as_string() const {
  using namespace detail;
  const Node node = node_of();
  if (node.tag == Tag::text) {
    if (!is_raw_template()) return std::string(text_of(node_, node));
    if (std::optional<std::string> text = raw_literal()) return std::move(*text);
  }
  const bool is_bare = !is_live(place_.reading);
  if (node.tag == Tag::expression && is_bare && (node.flags & is_template) == 0)
    return std::string(text_of(node_, node));
  if (place_.reading == grammar::Reading::literal_string) {
    // Terraform converts numbers and bools to strings in this position.
    if (node.tag == Tag::number) return std::string(text_of(node_, node));
    if (node.tag == Tag::boolean) return (node.flags & is_true) != 0 ? "true" : "false";
  }
  fail_kind("a string");
}

TFPP_INLINE bool ValueReader::as_bool() const {
  using namespace detail;
  const Node node = node_of();
  if (node.tag == Tag::boolean) return (node.flags & is_true) != 0;
  if (node.tag == Tag::text && (place_.reading == grammar::Reading::literal_bool ||
                                place_.reading == grammar::Reading::lifecycle_bool)) {
    const std::string_view text = text_of(node_, node);
    if (grammar::converts_to_true(text)) return true;
    if (grammar::converts_to_false(text)) return false;
  }
  fail_kind("a bool");
}

TFPP_INLINE std::string_view ValueReader::as_number_text() const {
  const detail::Node node = node_of();
  if (node.tag != detail::Tag::number) fail_kind("a number");
  return detail::text_of(node_, node);
}

TFPP_INLINE std::int64_t ValueReader::as_int() const { return as_integer<std::int64_t>(); }

TFPP_INLINE double ValueReader::as_double() const {
  const std::string_view digits = as_number_text();
  if (const std::optional<double> value = detail::text::nearest_double(digits)) return *value;
  fail({"the number ", digits, " is out of range for a double; read it with as_number_text()"});
}

TFPP_INLINE Expr ValueReader::as_expr() const {
  using namespace detail;
  const Node node = node_of();
  if (node.tag == Tag::expression)
    return Expr(ExprView{text_of(node_, node), static_cast<Precedence>(node.aux),
                         (node.flags & is_template) != 0});
  if (node.tag == Tag::text) {
    const TextRole role = role_of(node, place_.reading, false);
    if (role == TextRole::template_text) return template_expr(text_of(node_, node));
    if (role != TextRole::data || place_.reading == grammar::Reading::all_or_relative_traversals ||
        place_.reading == grammar::Reading::keyword ||
        place_.reading == grammar::Reading::keyword_list)
      return expr(text_of(node_, node));
  }
  detail::text::ShortText out;
  append_operand(out, ValueView(Stored{node_}), Precedence::conditional);
  return Expr::from_native(std::move(out), Precedence::primary);
}

TFPP_INLINE std::string ValueReader::value_or(const char* otherwise) const {
  return value_or(std::string(otherwise));
}

TFPP_INLINE Value ValueReader::to_value() const {
  static_cast<void>(node_of());
  return detail::Stored{node_};
}

TFPP_INLINE std::string ValueReader::json(Layout layout) const {
  const detail::Node node = node_of();
  WriteOptions options;
  options.layout = layout;
  detail::StringOutput out(64);
  detail::ValueTextWriter(out, options)
      .write_value(
          node_, node,
          detail::is_live(place_.reading) ? detail::TextForm::live : detail::TextForm::bare);
  return out.take();
}

TFPP_INLINE void ValueReader::emit_stored(ValueSink& sink, const char* node) {
  if (!sink.stored_node(node)) detail::emit_node(sink, node);
}

TFPP_INLINE void ValueReader::fail(std::initializer_list<std::string_view> parts) const {
  std::string place = place_.block == nullptr ? "" : detail::describe_with_place(place_.block);
  place.append(place.empty() || place_.name.empty() ? "" : ", ").append(place_.name);
  detail::fail({place, place.empty() ? "" : ": ", detail::joined(parts)});
}

TFPP_INLINE detail::Node ValueReader::node_of() const {
  if (node_ == nullptr) fail({"the value is not set; use value_or() to supply a default"});
  return detail::read_node(node_);
}

TFPP_INLINE bool ValueReader::is_raw_template() const noexcept {
  const detail::Node node = detail::read_node(node_);
  return (node.flags & detail::verbatim) != 0 &&
         detail::role_of(node, place_.reading, false) == detail::TextRole::template_text;
}

TFPP_INLINE std::optional<std::string> ValueReader::raw_literal() const {
  const std::string_view text = detail::text_of(node_);
  if (text.find("${") == std::string_view::npos && text.find("%{") == std::string_view::npos)
    return std::string(text);
  const ParsedSyntax parsed = parse_template(text);
  if (parsed.ok() && parsed.tree().root().kind() == SyntaxKind::text)
    return std::string(parsed.tree().root().text());
  return std::nullopt;
}

TFPP_INLINE void ValueReader::fail_kind(std::string_view expected) const {
  const ValueKind found = kind();
  if (found == ValueKind::expression) {
    fail({"expected ", expected, ", but found the expression `", detail::text_of(node_),
          "`; read it with as_expr()"});
  }
  fail({"expected ", expected, ", but found ", detail::name_of(found)});
}

TFPP_INLINE ValueReader::Iterator& ValueReader::Iterator::operator++() noexcept {
  node_ = detail::after_value(node_);
  return *this;
}

TFPP_INLINE ValueReader::Iterator ValueReader::Iterator::operator++(int) noexcept {
  const Iterator before = *this;
  ++*this;
  return before;
}

TFPP_INLINE ValueReader::Iterator ValueReader::begin() const noexcept {
  const bool list = node_ != nullptr && detail::read_node(node_).tag == detail::Tag::list;
  return {list ? node_ + sizeof(detail::Node) : nullptr, place_};
}

TFPP_INLINE ValueReader::Iterator ValueReader::end() const noexcept {
  const bool list = node_ != nullptr && detail::read_node(node_).tag == detail::Tag::list;
  return {list ? detail::after_value(node_) : nullptr, place_};
}

TFPP_INLINE std::vector<ObjectMember> ValueReader::members() const {
  std::vector<ObjectMember> out;
  detail::for_each_object_member(*this, [&](const ObjectMember& member) { out.push_back(member); });
  return out;
}

TFPP_INLINE std::size_t ValueReader::size() const noexcept {
  if (node_ == nullptr) return 0;
  const detail::Tag tag = detail::read_node(node_).tag;
  if (tag != detail::Tag::list && tag != detail::Tag::object) return 0;
  std::size_t nodes = 0;
  const char* end = detail::after_value(node_);
  for (const char* p = node_ + sizeof(detail::Node); p != end; p = detail::after_value(p)) ++nodes;
  return tag == detail::Tag::object ? nodes / 2 : nodes;
}

TFPP_INLINE ValueReader ValueReader::operator[](std::size_t index) const noexcept {
  for (const ValueReader element : *this)
    if (index-- == 0) return element;
  return {nullptr, place_};
}

TFPP_INLINE ValueReader ValueReader::operator[](std::string_view name) const noexcept {
  if (node_ != nullptr && detail::read_node(node_).tag == detail::Tag::object) {
    const char* end = detail::after_value(node_);
    for (const char* key = node_ + sizeof(detail::Node); key != end;) {
      const char* value = detail::after_value(key);
      if (detail::read_node(key).tag == detail::Tag::text
              ? detail::text_of(key) == name
              : !name.empty() && detail::marked_name(key) == name)
        return {value, place_};
      key = detail::after_value(value);
    }
  }
  return {nullptr, place_};
}

}  // namespace v1
}  // namespace tfpp
