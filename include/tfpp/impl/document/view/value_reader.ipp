// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/nearest_double.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>

#include <initializer_list>

namespace tfpp {

TFPP_INLINE ValueReader::operator bool() const {
  if (node_ && node_.tag() == detail::Tag::boolean && !node_.is_true())
    fail(
        {"the value is set, and it is false, so a condition could mean either; call exists() to "
         "test whether it is set, and as_bool() or value_or(false) to test the value"});
  if (node_ && node_.is_null())
    fail(
        {"the value is null, so a condition could mean either; call exists() to test whether it is "
         "set at all, or is_null(), which is true for null and for an absent value"});
  return exists();
}

TFPP_INLINE ValueKind ValueReader::kind() const {
  if (!node_) return ValueKind::null;
  if (node_.is_text() && is_raw_template()) {
    return raw_literal() ? ValueKind::text : ValueKind::expression;
  }
  return static_cast<ValueKind>(node_.tag());
}

TFPP_INLINE std::string ValueReader::as_string() const {
  using namespace detail;
  const ValueRef node = existing();
  if (node.is_text()) {
    if (!is_raw_template()) return std::string(node.text());
    if (std::optional<std::string> text = raw_literal()) return std::move(*text);
  }
  const bool is_bare = !is_live(place_.reading);
  if (node.is_expression() && is_bare && !node.is_template()) return std::string(node.text());
  if (place_.reading == grammar::Reading::literal_string) {
    // Terraform converts numbers and bools to strings in this position.
    if (node.tag() == Tag::number) {
      if (std::string text = number_as_string(node.text()); !text.empty()) return text;
      return std::string(node.text());
    }
    if (node.tag() == Tag::boolean) return node.is_true() ? "true" : "false";
  }
  fail_kind("a string");
}

TFPP_INLINE bool ValueReader::as_bool() const {
  using namespace detail;
  const ValueRef node = existing();
  if (node.tag() == Tag::boolean) return node.is_true();
  if (node.is_text() && (place_.reading == grammar::Reading::literal_bool ||
                         place_.reading == grammar::Reading::lifecycle_bool)) {
    const std::string_view text = node.text();
    if (detail::converts_to_true(text)) return true;
    if (detail::converts_to_false(text)) return false;
  }
  fail_kind("a bool");
}

TFPP_INLINE std::string_view ValueReader::as_number_text() const {
  const detail::ValueRef node = existing();
  if (node.tag() != detail::Tag::number) fail_kind("a number");
  return node.text();
}

TFPP_INLINE std::int64_t ValueReader::as_int() const { return as_integer<std::int64_t>(); }

TFPP_INLINE double ValueReader::as_double() const {
  const std::string_view digits = as_number_text();
  if (const std::optional<double> value = detail::text::nearest_double(digits)) return *value;
  fail({"the number is out of range for a double; read it with as_number_text()"});
}

TFPP_INLINE Expr ValueReader::as_expr() const {
  using namespace detail;
  const ValueRef node = existing();
  if (node.is_expression()) return Expr(expression_of(node));
  if (node.is_text()) {
    const TextRole role = role_of(node, place_.reading, false);
    if (role == TextRole::template_text) return template_expr(node.text());
    if (role != TextRole::data || place_.reading == grammar::Reading::all_or_relative_traversals ||
        place_.reading == grammar::Reading::keyword ||
        place_.reading == grammar::Reading::keyword_list)
      return expr(node.text());
  }
  detail::text::ShortText out;
  NativePrinter(out, Precedence::conditional, RepeatedKeys::keep).print(ValueView(Stored{node_}));
  return detail::from_native(std::move(out), Precedence::primary);
}

TFPP_INLINE std::string ValueReader::value_or(const char* otherwise) const {
  return value_or(std::string(detail::text::c_string(otherwise)));
}

TFPP_INLINE Value ValueReader::to_value() const { return detail::Stored{existing()}; }

TFPP_INLINE std::string ValueReader::json(Layout layout) const {
  const detail::ValueRef node = existing();
  WriteOptions options;
  options.layout = layout;
  detail::StringOutput out(64);
  detail::JsonValueWriter(out, options)
      .write_value(
          node, detail::is_live(place_.reading) ? detail::TextForm::live : detail::TextForm::bare);
  return out.take();
}

TFPP_INLINE void ValueReader::fail(std::initializer_list<std::string_view> parts) const {
  std::string place = place_.block ? detail::describe_with_place(place_.block) : "";
  place.append(place.empty() || place_.name.empty() ? "" : ", ").append(place_.name);
  detail::fail({place, place.empty() ? "" : ": ", detail::joined(parts)});
}

TFPP_INLINE detail::ValueRef ValueReader::existing() const {
  if (!node_) fail({"the value is not set; use value_or() to supply a default"});
  return node_;
}

TFPP_INLINE void ValueReader::require(ValueKind wanted) const {
  const ValueKind found = kind();
  if (found == wanted || found == ValueKind::null) return;
  if (found == ValueKind::expression)
    fail(
        {"the value is an expression, so only Terraform knows its elements and members; test "
         "is_expr() first, and read it with as_expr()"});
  if (place_.is_lenient) return;
  fail({"expected ", detail::name_of(wanted), ", but found ", detail::name_of(found),
        found == ValueKind::list     ? "; loop over it, or select an element, as in [0]"
        : found == ValueKind::object ? "; call members(), or select one, as in [\"name\"]"
                                     : "; test is_list() or is_object() first"});
}

TFPP_INLINE bool ValueReader::is_raw_template() const noexcept {
  return node_.is_verbatim() &&
         detail::role_of(node_, place_.reading, false) == detail::TextRole::template_text;
}

TFPP_INLINE std::optional<std::string> ValueReader::raw_literal() const {
  const std::string_view text = node_.text();
  if (!text.contains("${") && !text.contains("%{")) return std::string(text);
  const ParsedSyntax parsed = parse_template(text);
  if (parsed.ok() && parsed.tree().root().kind() == SyntaxKind::text)
    return std::string(parsed.tree().root().text());
  return std::nullopt;
}

TFPP_INLINE void ValueReader::fail_kind(std::string_view expected) const {
  const ValueKind found = kind();
  // The literal text in an expression may be a secret.
  if (found == ValueKind::expression)
    fail({"expected ", expected, ", but found an expression; read it with as_expr()"});
  fail({"expected ", expected, ", but found ", detail::name_of(found)});
}

TFPP_INLINE ValueReader::Iterator& ValueReader::Iterator::operator++() noexcept {
  ++element_;
  return *this;
}

TFPP_INLINE ValueReader::Iterator ValueReader::Iterator::operator++(int) noexcept {
  Iterator before = *this;
  ++*this;
  return before;
}

TFPP_INLINE ValueReader::Iterator ValueReader::begin() const {
  require(ValueKind::list);
  return node_ && node_.is_list() ? Iterator(node_.elements().begin(), place_) : Iterator();
}

TFPP_INLINE ValueReader::Iterator ValueReader::end() const noexcept {
  return node_ && node_.is_list() ? Iterator(node_.elements().end(), place_) : Iterator();
}

TFPP_INLINE std::vector<ObjectMember> ValueReader::members() const {
  require(ValueKind::object);
  std::vector<ObjectMember> out;
  detail::for_each_object_member(*this, [&](const ObjectMember& member) { out.push_back(member); });
  return out;
}

TFPP_INLINE std::size_t ValueReader::size() const {
  if (!node_) return 0;
  if (!node_.is_object()) require(ValueKind::list);
  return node_.is_object() ? node_.members().size() : node_.elements().size();
}

TFPP_INLINE bool ValueReader::empty() const {
  return !place_.is_lenient && is_string() ? as_string().empty() : size() == 0;
}

TFPP_INLINE ValueReader ValueReader::operator[](std::size_t index) const {
  for (ValueReader element : *this)
    if (index-- == 0) return element;
  return {{}, place_};
}

TFPP_INLINE ValueReader ValueReader::operator[](std::string_view name) const {
  require(ValueKind::object);
  if (!node_) return {{}, place_};
  for (const auto [key, value] : node_.members_from(name)) {
    if (key.is_text() ? key.text() == name : !name.empty() && detail::constant_key(key) == name)
      return {value, place_};
  }
  return {{}, place_};
}

}  // namespace tfpp
