// SPDX-License-Identifier: BSL-1.0
#pragma once

// Type constraints for input variables, built from `types::...` or parsed from a string.

#include <tfpp/api/document/expr/known_type.hpp>
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/base/kept_text.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

/// Type constraints for variables: `Type`, the functions in `types` that build them, and a parser.
namespace tfpp {

class Type;

namespace detail {

/// Converts a tree that `TypeCheck` has accepted.
Type to_type(const SyntaxTree& tree);
/// Returns the type `text` with all object attributes sorted by name.
text::ShortText sorted_type(std::string_view text);

/// Returns whether two types are the same but for the order of their attributes.
bool same_type(std::string_view a, std::string_view b);

/// Concatenates three canonical fragments into a type. Throws if it is nested too deeply.
Type nested_type(std::string_view head, std::string_view inner, std::string_view tail);

/// Views a `std::vector` or a similar container. Unlike `std::span`, it is cheap to compile.
template <class T>
struct ArrayView : grammar::List<T> {
  template <class R>
  ArrayView(const R& items)  // NOLINT(google-explicit-constructor)
      : grammar::List<T>(std::data(items), std::size(items)) {}
};

}  // namespace detail

/// A type constraint in canonical form. Created by the functions in `types` or by `type("...")`.
///
///     const Type ports = types::list(types::number);
///     ports.text()   // list(number)
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints
class Type : public detail::Printable {  // Write ::Type for a type of your own.
 public:
  /// Converts a compile-time type, such as `types::string`.
  /// @throws Error if `known` is not valid as a constraint, such as `types::any_object`.
  Type(const KnownType& known);  // NOLINT(google-explicit-constructor)

  /// Rejects a string at compile time. Use `type("...")` to parse a string.
  template <detail::TextLike T>
  Type(const T& /*text*/) {  // NOLINT(google-explicit-constructor)
    static_assert(detail::is_value<T>,
                  "a string is not a type: write types::list(types::string), or "
                  "type(tfpp::type(\"list(string)\")) to parse it at run time");
  }

  /// Returns the type in Terraform's syntax.
  [[nodiscard]] std::string_view text() const noexcept TFPP_LIFETIMEBOUND { return text_.view(); }

  /// Returns whether two types are equal, ignoring the order of object attributes.
  ///
  ///     type("object({a=bool, b=any})") == type("object({b=any, a=bool})")   // true
  template <std::same_as<Type> T>
  friend bool operator==(const T& a, const Type& b) {
    return detail::same_type(a.text(), b.text());
  }
  /// Returns a hash that is consistent with `==`. `std::hash<Type>` calls this function.
  [[nodiscard]] std::size_t hash() const;

 private:
  friend Type detail::to_type(const SyntaxTree& tree);
  friend Type detail::nested_type(std::string_view head, std::string_view inner,
                                  std::string_view tail);
  Type() = default;

  [[nodiscard]] bool has_attributes() const noexcept {
    return text().find('{') != std::string_view::npos;
  }

  detail::text::ShortText text_{};
};

/// The result of `parse_type`: a type, or the errors in its source.
///
///     const ParsedType parsed = parse_type("list(string)");
///     if (parsed.ok()) variable.type(parsed.type());
class ParsedType {
 public:
  /// Combines a `type` with the `problems` found while parsing it.
  ParsedType(Type type, std::vector<SyntaxProblem> problems);

  /// Returns whether the source is a valid type constraint.
  [[nodiscard]] bool ok() const noexcept { return problems_.empty(); }
  /// Returns up to 20 errors, in source order.
  [[nodiscard]] const std::vector<SyntaxProblem>& problems() const noexcept TFPP_LIFETIMEBOUND {
    return problems_;
  }
  /// Returns the type, or `any` if there are errors.
  [[nodiscard]] const Type& type() const noexcept TFPP_LIFETIMEBOUND { return type_; }

 private:
  Type type_;
  std::vector<SyntaxProblem> problems_;
};

/// Parses a type constraint as Terraform does. Errors in the source are returned, not thrown.
/// Brackets may be nested up to 255 levels deep.
///
///     parse_type("list( string )").type()   // list(string)
///     parse_type("list(text)").ok()         // false
///
/// The literal parts of an optional attribute's default are checked against the attribute's type.
/// Parts that need evaluation, such as `1 + "a"`, are left for Terraform to check.
/// @throws Error if `native` is 1 GiB or longer.
[[nodiscard]] ParsedType parse_type(std::string_view native);

/// Creates a type constraint from Terraform's syntax. The result is in canonical form: on one line
/// and without comments.
///
///     type("map(object({n=number}))")   // map(object({ n = number }))
///
/// @throws Error with the line, column and reason of each error in `native`.
[[nodiscard]] Type type(std::string_view native);

/// Type constraints, named as in Terraform. `string`, `number`, `bool_`, `any` and collections of
/// them are `KnownType`s, which convert to `Type`.
namespace types {

/// Returns the type of a list of `element`.
///
///     types::list(types::object({{"port", types::number}}))   // list(object({ port = number }))
///
/// @throws Error if brackets would be nested more than 255 levels deep.
[[nodiscard]] inline Type list(const Type& element) {
  return detail::nested_type("list(", element.text(), ")");
}
/// Returns the type of a set of `element`. Fails like `list`.
///
///     types::set(type("list(string)"))   // set(list(string))
[[nodiscard]] inline Type set(const Type& element) {
  return detail::nested_type("set(", element.text(), ")");
}
/// Returns the type of a map of `element`. Fails like `list`.
///
///     types::map(types::object({{"port", types::number}}))   // map(object({ port = number }))
[[nodiscard]] inline Type map(const Type& element) {
  return detail::nested_type("map(", element.text(), ")");
}

/// Returns a tuple type with the given element types.
///
///     types::tuple({types::string, types::number})   // tuple([string, number])
///
/// @throws Error if brackets would be nested more than 255 levels deep.
[[nodiscard]] Type tuple(std::initializer_list<Type> elements);
/// Like `tuple`, for elements that are collected at run time.
///
///     types::tuple_from(std::vector<Type>(2, types::string))  // tuple([string, string])
[[nodiscard]] Type tuple_from(detail::ArrayView<Type> elements);

/// The type of an object attribute: a plain type, or the result of `types::optional`.
///
///     types::object({{"name", types::string}, {"port", types::optional(types::number)}})
class Attribute {
 public:
  // NOLINTBEGIN(google-explicit-constructor)
  Attribute(const Type& type) : text_(type.text()) {}
  Attribute(const KnownType& type) : Attribute(Type(type)) {}
  template <detail::TextLike T>
  Attribute(const T& text) : Attribute(Type(text)) {}
  // NOLINTEND(google-explicit-constructor)
  /// Returns the attribute's type in native syntax, such as `optional(number)`.
  [[nodiscard]] std::string_view text() const noexcept TFPP_LIFETIMEBOUND { return text_; }

 private:
  explicit Attribute(std::string text) : text_(std::move(text)) {}
  friend Attribute optional(const Type& type);
  friend Attribute optional(const Type& type, const LiteralView& default_value);
  std::string text_;
};

/// An attribute of an object type: `{"port", types::number}`.
struct NamedAttribute {
  /// Does not own its text, so read it only while the string that it came from exists. `object` and
  /// `object_from` read a copy, so they also work after that string is gone.
  std::string_view name;
  Attribute attribute;
  /// @private Holds that copy.
  detail::KeptText kept_name{name};
};

/// Marks an attribute as optional. It is null if omitted. Compiles only as an attribute type.
///
///     types::object({{"port", types::optional(types::number)}})
///     // object({ port = optional(number) })
[[nodiscard]] Attribute optional(const Type& type);

/// Marks an attribute as optional, with `default_value` as its default. `object` checks the default
/// against `type`. An expression as the default does not compile.
///
///     types::object({{"port", types::optional(types::number, 8080)}})
///     // object({ port = optional(number, 8080) })
[[nodiscard]] Attribute optional(const Type& type, const LiteralView& default_value);

/// Returns an object type with the given attributes.
///
///     types::object({{"name", types::string}, {"port", types::number}})
///     // object({ name = string, port = number })
///
/// @throws Error if a name is repeated or is not an identifier, if a default does not convert to
/// its attribute's type, or if brackets would be nested more than 255 levels deep.
[[nodiscard]] Type object(std::initializer_list<NamedAttribute> attributes);
/// Like `object`, for attributes that are collected at run time.
///
///     types::object_from(std::vector<types::NamedAttribute>{{"port", types::number}})
[[nodiscard]] Type object_from(detail::ArrayView<NamedAttribute> attributes);

}  // namespace types

namespace fn {

/// Converts `value` to `type`. It needs Terraform 1.15 or OpenTofu 1.13.
///
///     fn::convert(var("ports"), types::set(types::number))   // convert(var.ports, set(number))
///
/// @see https://developer.hashicorp.com/terraform/language/functions/convert
[[nodiscard]] Expr convert(const ValueView& value, const Type& type);

}  // namespace fn
}  // namespace tfpp

/// Lets a `Type` be the key of an unordered container.
///
///     std::unordered_set<tfpp::Type> seen;
template <>
struct std::hash<tfpp::Type> {
  /// Returns `type.hash()`.
  template <std::same_as<tfpp::Type> T>
  std::size_t operator()(const T& type) const {
    return type.hash();
  }
};

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/type.ipp>
#endif
