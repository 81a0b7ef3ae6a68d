// SPDX-License-Identifier: BSL-1.0
#pragma once

// `Ref<TYPE>`: expressions whose Terraform type is checked by the C++ compiler.

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/document/expr/reference.hpp>
#include <tfpp/impl/document/expr/static_type.hpp>

#include <concepts>
#include <initializer_list>
#include <string_view>
#include <utility>

namespace tfpp {

namespace detail {

struct TypedHeader {};  // See base/included.hpp.

/// Unlike `ValueView(value)`, skips the explicit twins, which lose the size of an array.
template <class T>
ValueView view_of(const T& value) {
  return value;
}

/// Returns the type of `value.name`, or `any` if it is unknown or the step is invalid.
constexpr KnownType attribute_type(KnownType of) noexcept {
  if (of.is(types::Word::splat)) return attribute_type(of.element()).inside("splat");
  return of.is(types::Word::map) ? of.element() : types::any;
}
constexpr bool has_attributes(KnownType of) noexcept {
  using types::Word;
  if (of.is(Word::splat)) return has_attributes(of.element());
  return of.is(Word::any) || of.is(Word::map) || of.is(Word::object);
}

/// Returns the type of `value[key]`, or `any` if it is unknown or the step is invalid.
constexpr KnownType indexed_type(KnownType of) noexcept {
  using types::Word;
  if (of.is(Word::splat)) return indexed_type(of.element()).inside("splat");
  return of.is(Word::map) || of.is(Word::list) ? of.element() : types::any;
}
constexpr bool has_elements(KnownType of) noexcept {
  using types::Word;
  if (of.is(Word::splat)) return has_elements(of.element());
  return !of.is_scalar() && !of.is(Word::set);
}
constexpr bool takes_key(KnownType of, KnownType key) noexcept {
  using types::Word;
  if (of.is(Word::splat)) return takes_key(of.element(), key);
  if (key.is(Word::null)) return false;
  if (of.is(Word::list) || of.is(Word::tuple)) return converts(key, types::number);
  return of.is(Word::any) || converts(key, types::string);
}

/// Returns the type of `value[*]`.
constexpr KnownType splat_type(KnownType of) noexcept {
  using types::Word;
  const bool has_known_elements = of.is(Word::list) || of.is(Word::set) || of.is(Word::splat);
  return (has_known_elements ? of.element() : types::any).inside("splat");
}
constexpr bool has_splat(KnownType of) noexcept {
  return !of.is_scalar() && !of.is(types::Word::map);
}

/// Returns whether Terraform can convert both results of a conditional to a common type.
constexpr bool have_common_type(KnownType a, KnownType b) noexcept {
  while (true) {
    const grammar::TypeKind first = known_kind(a);
    const grammar::TypeKind second = known_kind(b);
    if (!detail::kind_converts(first, second) && !detail::kind_converts(second, first))
      return false;
    if (!grammar::is_collection(first) || !grammar::is_collection(second)) return true;
    a = a.element();
    b = b.element();
  }
}
/// Returns the common type of `a` and `b`, or `any` if it is unknown.
constexpr KnownType common_type(KnownType a, KnownType b) noexcept {
  using types::Word;
  if (a == b || b.is(Word::null)) return a.is(Word::null) ? types::any : a;
  if (a.is(Word::null)) return b;
  if (a.is_scalar() && b.is_scalar()) return types::string;
  const grammar::TypeKind kind = known_kind(a);
  if (!b.is(a.word()) || a.is(Word::splat) || !grammar::is_collection(kind)) return types::any;
  return common_type(a.element(), b.element()).inside(grammar::type_word(kind));
}

// Compile-time errors for operands of the wrong type.

template <class T>
consteval void check_number_operand() {
  static_assert(!static_type<T>().is(types::Word::null),
                "operand_is_null: null can be an operand only of == and !=");
  static_assert(HasKnownType<T> || !AlwaysText<T>,
                "operand_is_a_string: strings cannot be joined with + or used as numbers; write "
                "tmpl(\"web-{}\", x) to build a string, or number(\"1.5\") for a number");
  static_assert(converts(static_type<T>(), types::number),
                "operand_is_not_a_number: arithmetic and ordering operators require numbers or "
                "numeric strings; use .as<types::any>() to skip this check");
}
template <class T>
consteval void check_bool_operand() {
  static_assert(!static_type<T>().is(types::Word::null),
                "operand_is_null: null can be an operand only of == and !=");
  static_assert(converts(static_type<T>(), types::bool_),
                "operand_is_not_a_bool: &&, ||, ! and conditions require bools or strings that "
                "convert to bool; use .as<types::any>() to skip this check");
}
/// Represents a braced object, `{{"key", value}}`, in type checks.
struct Braces {
  static constexpr KnownType known_type = types::any_object;
};
/// Checks that a function argument of type `T` converts to the parameter type `Expected`.
template <class T, KnownType Expected>
consteval void check_argument() {
  static_assert(converts(static_type<T>(), Expected),
                "argument_type_mismatch: Terraform cannot convert this argument to the parameter's "
                "type; use .as<types::any>() to skip this check");
}

/// The base class of every `Ref`. Provides the type-checked operators.
class TypedExpr;

template <class T>
concept Typed = std::derived_from<T, TypedExpr>;

/// Subsumes `Operands`, so overload resolution prefers the typed operators to those of `Expr`.
template <class L, class R>
concept TypedOperands =
    Operands<L, R> && (std::derived_from<L, TypedExpr> || std::derived_from<R, TypedExpr>);

// These are templates only to delay the instantiation of `Ref` until it is defined.
template <class...>
inline constexpr KnownType number_result = types::number;
template <class...>
inline constexpr KnownType bool_result = types::bool_;

template <class L, class R>
Ref<number_result<L, R>> calculate(const L& left, std::string_view op, const R& right,
                                   Precedence precedence) {
  check_number_operand<L>();
  check_number_operand<R>();
  return Ref<number_result<L, R>>(binary(left, op, right, precedence));
}
template <class L, class R>
Ref<bool_result<L, R>> compare(const L& left, std::string_view op, const R& right) {
  check_number_operand<L>();
  check_number_operand<R>();
  return Ref<bool_result<L, R>>(binary(left, op, right, Precedence::comparison));
}
template <class L, class R>
Ref<bool_result<L, R>> equate(const L& left, std::string_view op, const R& right) {
  return Ref<bool_result<L, R>>(binary(left, op, right, Precedence::equality));
}
template <class L, class R>
Ref<bool_result<L, R>> combine_bools(const L& left, std::string_view op, const R& right,
                                     Precedence precedence) {
  check_bool_operand<L>();
  check_bool_operand<R>();
  return Ref<bool_result<L, R>>(binary(left, op, right, precedence));
}

class TypedExpr : public Expr {
 public:
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator+(const L& left, const R& right) {
    return calculate(left, " + ", right, Precedence::additive);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator-(const L& left, const R& right) {
    return calculate(left, " - ", right, Precedence::additive);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator*(const L& left, const R& right) {
    return calculate(left, " * ", right, Precedence::multiplicative);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator/(const L& left, const R& right) {
    return calculate(left, " / ", right, Precedence::multiplicative);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator%(const L& left, const R& right) {
    return calculate(left, " % ", right, Precedence::multiplicative);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator==(const L& left, const R& right) {
    return equate(left, " == ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator!=(const L& left, const R& right) {
    return equate(left, " != ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator<(const L& left, const R& right) {
    return compare(left, " < ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator<=(const L& left, const R& right) {
    return compare(left, " <= ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator>(const L& left, const R& right) {
    return compare(left, " > ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator>=(const L& left, const R& right) {
    return compare(left, " >= ", right);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator&&(const L& left, const R& right) {
    return combine_bools(left, " && ", right, Precedence::logical_and);
  }
  template <class L, class R>
    requires TypedOperands<L, R>
  [[nodiscard]] friend auto operator||(const L& left, const R& right) {
    return combine_bools(left, " || ", right, Precedence::logical_or);
  }
  template <Typed T>
  [[nodiscard]] friend auto operator!(const T& operand) {
    check_bool_operand<T>();
    return Ref<bool_result<T>>(unary("!", operand));
  }
  template <Typed T>
  [[nodiscard]] friend auto operator-(const T& operand) {
    check_number_operand<T>();
    return Ref<number_result<T>>(unary("-", operand));
  }

 protected:
  explicit TypedExpr(Expr expression) : Expr(std::move(expression)) {}
};

}  // namespace detail

/// An `Expr` whose Terraform type is known to the C++ compiler. Operations that Terraform would
/// reject for that type do not compile. A `Ref` adds no data to `Expr`.
///
///     const auto zones = var<types::list(types::string)>("zones");
///     zones[0]    // var.zones[0]
///     zones + 1   // does not compile: operand_is_not_a_number
///
/// A `Ref` comes from `.as<TYPE>()`, `var<TYPE>("x")`, `local<TYPE>("x")`, most functions in `fn`,
/// and operators on typed operands. Use `types::any_object` for objects; their attributes have
/// `types::any`, which permits every operation. Terraform's automatic conversions are allowed:
/// strings convert to and from numbers and bools.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion
template <KnownType T>
class [[nodiscard]] Ref : public detail::TypedExpr {
 public:
  static constexpr KnownType known_type = T;

  /// Declares that `expression` has type `T`. The declaration is not verified.
  explicit Ref(Expr expression) : TypedExpr(std::move(expression)) {}
  /// Converts from any type that Terraform converts to `T` automatically.
  template <KnownType From>
    requires(From != T && detail::converts(From, T))
  Ref(const Ref<From>& other)  // NOLINT(google-explicit-constructor)
      : TypedExpr(static_cast<const Expr&>(other)) {}

  /// Accesses an attribute of an object or an element of a map. Does not compile for other types.
  ///
  ///     var<types::map(types::number)>("ports").attr("http") + 1   // var.ports.http + 1
  ///
  /// @throws Error if `name` is not an identifier.
  [[nodiscard]] auto attr(std::string_view name) const {
    static_assert(detail::has_attributes(T),
                  "value_has_no_attributes: only objects and maps have attributes; use "
                  ".as<types::any>() to skip this check");
    return Ref<detail::attribute_type(T)>(Expr::attr(name));
  }

  /// Indexes a list by number, or a map or object by string. Does not compile for sets and
  /// primitive types, or for a key of the wrong type.
  ///
  ///     var<types::list(types::number)>("ports")[0] + 1   // var.ports[0] + 1
  template <class Key>
  [[nodiscard]] auto operator[](const Key& key) const {
    static_assert(detail::has_elements(T),
                  "value_is_not_indexable: only lists, tuples, maps and objects can be indexed; "
                  "write fn::tolist(x)[0] for a set, or use .as<types::any>() to skip this check");
    static_assert(!detail::has_elements(T) || detail::takes_key(T, detail::static_type<Key>()),
                  "index_type_mismatch: a list index must be a number, and a map or object key "
                  "must be a string; use .as<types::any>() to skip this check");
    return Ref<detail::indexed_type(T)>(Expr::operator[](key));
  }

  /// Like `Expr::splat`. The result counts as a list. Does not compile for maps and primitive
  /// types.
  [[nodiscard]] auto splat() const {
    static_assert(detail::has_splat(T),
                  "value_has_no_elements_to_splat: expected a list or set; write fn::values(x) for "
                  "a map, or use .as<types::any>() to skip this check");
    return Ref<detail::splat_type(T)>(Expr::splat());
  }
  /// Accesses the attribute `name` of every element.
  ///
  ///     var<types::list(types::any_object)>("hosts").splat("id")   // var.hosts[*].id
  ///
  /// @throws Error if `name` is not an identifier.
  [[nodiscard]] auto splat(std::string_view name) const {
    return detail::ExprWriter::as_splat_list(splat().attr(name));
  }
};

template <KnownType T, detail::Included>
Ref<T> Expr::as() const {
  return Ref<T>(*this);
}

/// A function parameter of Terraform type `T`. Accepts any value, unless its C++ type shows that
/// Terraform cannot convert it to `T`.
///
///     fn::abs(var("n"))     // abs(var.n)
///     fn::abs(List{1, 2})   // does not compile: argument_type_mismatch
template <KnownType T>
class Argument : public ValueView {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  template <class V>
  Argument(const V& value TFPP_LIFETIMEBOUND) : ValueView(detail::view_of(value)) {
    detail::check_argument<V, T>();
  }
  Argument(std::initializer_list<MemberView> members TFPP_LIFETIMEBOUND) noexcept
      : ValueView(members) {
    detail::check_argument<detail::Braces, T>();
  }
  template <class V = detail::NotAMember>
  Argument(std::initializer_list<detail::NotAMember> /*parts*/) noexcept : ValueView(nullptr) {
    detail::reject_braces<V>();
  }
  // NOLINTEND(google-explicit-constructor)
};

/// Refers to an input variable of type `T`.
///
///     var<types::number>("size") * 2   // var.size * 2
///
/// @throws Error if `name` is not an identifier.
template <KnownType T>
[[nodiscard]] Ref<T> var(std::string_view name) {
  return Ref<T>(var(name));
}
/// Refers to a local value of type `T`.
///
///     !local<types::bool_>("public")   // !local.public
///
/// @throws Error if `name` is not an identifier.
template <KnownType T>
[[nodiscard]] Ref<T> local(std::string_view name) {
  return Ref<T>(local(name));
}

/// Builds a type-checked conditional if any operand is a `Ref`. Compiles only if the condition
/// converts to bool and the results have a common type.
///
///     cond(var<types::bool_>("big"), 8, 2)      // var.big ? 8 : 2
///     cond(var<types::bool_>("big"), 8, true)   // does not compile: results_have_no_common_type
///
/// @param condition selects `yes` if it is true, and `no` otherwise
/// @see https://developer.hashicorp.com/terraform/language/expressions/conditionals
template <class Condition, class Yes = ValueView, class No = ValueView>
  requires((detail::Typed<Condition> || detail::Typed<Yes> || detail::Typed<No>) &&
           detail::Viewable<Condition, true> && detail::Viewable<Yes, true> &&
           detail::Viewable<No, true>)
[[nodiscard]] auto cond(const Condition& condition, const Yes& yes, const No& no) {
  constexpr KnownType yes_type = detail::static_type<Yes>();
  constexpr KnownType no_type = detail::static_type<No>();
  detail::check_bool_operand<Condition>();
  static_assert(detail::have_common_type(yes_type, no_type),
                "results_have_no_common_type: both results of a conditional must convert to the "
                "same type; use .as<types::any>() to skip this check");
  return Ref<detail::common_type(yes_type, no_type)>(
      cond(ValueView(condition), detail::view_of(yes), detail::view_of(no)));
}

}  // namespace tfpp
