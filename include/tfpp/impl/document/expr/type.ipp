// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>
#include <tfpp/impl/language/syntax/type_printer.hpp>
#include <tfpp/type.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE text::ShortText sorted_type(std::string_view text) {
  text::ShortText out;
  const ParsedSyntax parsed = parse_expression(text);
  TypePrinter(out, parsed.tree(), AttributeOrder::by_name).print();
  return out;
}

TFPP_INLINE bool same_type(std::string_view a, std::string_view b) {
  if (a == b) return true;
  return a.size() == b.size() && a.contains('{') && sorted_type(a).view() == sorted_type(b).view();
}

}  // namespace detail

TFPP_INLINE Type::Type(const KnownType& known) : text_(known.text()) {
  KnownType inner = known;
  while (inner.text().ends_with(')')) inner = inner.element();
  if (inner.word() > types::Word::any)
    detail::fail(
        {"`", known.text(),
         "` is valid only for Ref, not as a type constraint; use types::object or types::tuple"});
}

TFPP_INLINE std::size_t Type::hash() const {
  const std::hash<std::string_view> hash;
  return has_attributes() ? hash(detail::sorted_type(text()).view()) : hash(text());
}

TFPP_INLINE ParsedType parse_type(std::string_view native) {
  const ParsedSyntax parsed = parse_expression(native);
  std::vector<SyntaxProblem> problems = parsed.problems();
  const SyntaxTree& tree = parsed.tree();
  if (problems.empty()) detail::TypeCheck(tree, native, problems).check();
  if (!problems.empty()) return {types::any, std::move(problems)};
  return {detail::to_type(tree), {}};
}

TFPP_INLINE Type type(std::string_view native) {
  const ParsedType parsed = parse_type(native);
  if (!parsed.ok()) detail::fail_syntax("type", native, parsed.problems());
  return parsed.type();
}

namespace detail {

TFPP_INLINE Type to_type(const SyntaxTree& tree) {
  Type out;
  TypePrinter(out.text_, tree, AttributeOrder::as_written).print();
  return out;
}

/// Returns the maximum nesting depth of brackets and quotes in `native`.
inline std::size_t nesting(std::string_view native) {
  Lexer lexer(native, Lexer::Start::expression);
  std::size_t open = 0;
  std::size_t deepest = 0;
  while (true) {
    switch (lexer.next().type) {
      case TokenType::end:
        return deepest;
      case TokenType::open_parenthesis:
      case TokenType::open_bracket:
      case TokenType::open_brace:
      case TokenType::open_quote:
      case TokenType::interpolation:
        if (++open > deepest) deepest = open;
        break;
      case TokenType::close_parenthesis:
      case TokenType::close_bracket:
      case TokenType::close_brace:
      case TokenType::close_quote:
      case TokenType::sequence_end:
        --open;
        break;
      default:
        break;
    }
  }
}

TFPP_INLINE Type nested_type(std::string_view head, std::string_view inner, std::string_view tail) {
  Type out;
  out.text_ += head;
  out.text_ += inner;
  out.text_ += tail;
  if (nesting(out.text()) >= TokenStream::max_depth)
    throw Error("brackets in a type cannot be nested more than 255 levels deep");
  return out;
}

}  // namespace detail

namespace types {

TFPP_INLINE Type tuple(std::initializer_list<Type> elements) { return tuple_from(elements); }

TFPP_INLINE Type tuple_from(detail::ArrayView<Type> elements) {
  std::string out = "tuple([";
  for (const Type& element : elements) {
    if (!out.ends_with('[')) out += ", ";
    out += element.text();
  }
  return detail::nested_type(out, "])", "");
}

TFPP_INLINE Attribute optional(const Type& type) {
  return Attribute(detail::joined({"optional(", type.text(), ")"}));
}

TFPP_INLINE Attribute optional(const Type& type, const LiteralView& default_value) {
  detail::text::ShortText value;
  detail::NativePrinter printer(value, Precedence::conditional);
  printer.print(default_value);
  return Attribute(detail::joined({"optional(", type.text(), ", ", value.view(), ")"}));
}

TFPP_INLINE Type object(std::initializer_list<NamedAttribute> attributes) {
  return object_from(attributes);
}

TFPP_INLINE Type object_from(detail::ArrayView<NamedAttribute> attributes) {
  std::string out;
  for (auto at = attributes.begin(); at != attributes.end(); ++at) {
    const std::string_view name = at->kept_name.text_of(at->name);
    if (!detail::text::is_identifier(name)) {
      detail::fail(
          {"\"", name, "\" cannot be an attribute of an object type: it is not an identifier"});
    }
    for (auto before = attributes.begin(); before != at; ++before) {
      if (before->kept_name.text_of(before->name) == name)
        detail::fail({"the object type has two attributes named \"", name, "\""});
    }
    const std::string member = detail::joined({name, " = ", at->attribute.text()});
    // A leading `for` would start a for expression, and a name in a type cannot be quoted.
    if (out.starts_with("for =")) {
      out = detail::joined({member, ", ", out});
    } else {
      (out += out.empty() ? "" : ", ") += member;
    }
  }
  if (out.starts_with("for ="))
    detail::fail(
        {"Terraform cannot read an object type whose only attribute is \"for\"; rename it"});
  return type(detail::joined({"object({", out, "})"}));
}

}  // namespace types

namespace fn {

TFPP_INLINE Expr convert(const ValueView& value, const Type& type) {
  return call("convert", value, expr(type.text()));
}

}  // namespace fn

TFPP_INLINE ParsedType::ParsedType(Type type, std::vector<SyntaxProblem> problems)
    : type_(std::move(type)), problems_(std::move(problems)) {}

}  // namespace tfpp
