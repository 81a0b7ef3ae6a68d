// SPDX-License-Identifier: BSL-1.0
#pragma once

// The expr layer: the API for building Terraform expressions in C++. It takes C++ values, names,
// lambdas and native syntax, and produces `Expr` objects.
//
// An `Expr` stores canonical source text and a precedence, not a tree. Code that inspects an
// expression parses it; code that only builds an expression never pays for parsing.
//
// This layer knows nothing about documents or JSON, and it never evaluates anything.
//
// See https://developer.hashicorp.com/terraform/language/expressions

#include <tfpp/api/document/expr/formatting.hpp>
#include <tfpp/api/document/expr/known_type.hpp>
#include <tfpp/api/language/syntax/precedence.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/document/expr/suspects.hpp>

#include <concepts>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {

/// A non-owning view of an expression.
struct ExprView {
  /// Native syntax or, for a template, its source without the enclosing quotes.
  std::string_view text;
  Precedence precedence = Precedence::primary;
  bool is_template = false;
  /// @private See suspects.hpp.
  detail::Suspects suspects = 0;
};

template <KnownType T>
class Ref;

namespace detail {

/// Returns whether `T` converts to a `BasicView`. Defined in value_shape.hpp.
template <class T, bool Expressions>
consteval bool is_viewable();

/// A type that converts to a `BasicView`, including any nested elements. Expressions and referable
/// blocks qualify only if `Expressions` is true.
template <class T, bool Expressions>
concept Viewable = is_viewable<T, Expressions>();

/// A block that expressions can refer to. `ref()` returns the reference.
template <class T>
concept Referable = requires(const T& t) {
  { t.ref() } -> std::convertible_to<const Expr&>;
};

class ExpressionOperators;

/// A block used as an operand. Operators substitute its reference.
template <class T>
concept BlockOperand =
    std::derived_from<T, ExpressionOperators> && !std::derived_from<T, Expr> && Referable<T>;

/// Operands of a binary operator: both convert to values, and at least one is an expression or a
/// referable block.
template <class L, class R>
concept AnyOperands = (std::derived_from<L, Expr> || std::derived_from<R, Expr> ||
                       BlockOperand<L> || BlockOperand<R>) &&
                      Viewable<L, true> && Viewable<R, true>;

/// Operands of `==` and `!=`. Excludes two blocks, which <tfpp/compare.hpp> compares by content.
template <class L, class R>
concept Operands = AnyOperands<L, R> && !(BlockOperand<L> && BlockOperand<R>);

/// Rejects C++ strings in arithmetic, where the user almost certainly meant concatenation.
template <class L, class R>
consteval void check_arithmetic() {
  static_assert(!std::convertible_to<const L&, std::string_view> &&
                    !std::convertible_to<const R&, std::string_view>,
                "strings cannot be joined with + or used in arithmetic: write tmpl(\"web-{}\", x) "
                "to build a string, or number(\"1.5\") for a number");
}

/// Builds a binary operation. Terraform's binary operators are left-associative, so an operand of
/// equal precedence needs parentheses only on the right.
Expr binary(const ValueView& left, std::string_view op, const ValueView& right,
            Precedence precedence);
Expr unary(std::string_view op, const Expr& operand);

struct ExprWriter;

/// How `operator<<` prints a type. Defined in ostream.hpp.
template <class T>
struct Printing;

/// A base class for types that support `operator<<` once <tfpp/ostream.hpp> is included.
class Printable {
 public:
  template <class Stream, std::derived_from<Printable> T>
    requires(std::same_as<Stream, PrintedText> || requires(Stream& stream) { stream.rdbuf(); })
  friend Stream& operator<<(Stream& stream, const T& printed) {
    static_assert(
        requires { sizeof(Printing<T>); }, "include <tfpp/ostream.hpp> to print it with <<");
    Printing<T>::print(stream, printed);
    return stream;
  }
};

/// A base class that gives expressions and blocks their operators. Each operator returns an `Expr`.
class ExpressionOperators : public Printable {
 public:
  /// @name Operators
  /// Each operator builds an expression, with only the parentheses that Terraform's precedence
  /// rules require. One operand must be an `Expr` or a block, which is replaced by its reference.
  /// The other can be anything that converts to a value.
  ///
  ///     (var("a") + 1) * 2          // (var.a + 1) * 2
  ///     Variable("env") == "prod"   // var.env == "prod"
  ///
  /// Arithmetic on a C++ string does not compile; use `tmpl` to concatenate. The operators are
  /// hidden friends, so unrelated overload resolution never considers them.
  /// @throws Error if an operand is NaN or infinite.
  /// @see https://developer.hashicorp.com/terraform/language/expressions/operators
  /// @{

  /// Builds a sum of numbers.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator+(const L& left, const R& right) {
    check_arithmetic<L, R>();
    return binary(left, " + ", right, Precedence::additive);
  }
  /// Builds a difference of numbers.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator-(const L& left, const R& right) {
    check_arithmetic<L, R>();
    return binary(left, " - ", right, Precedence::additive);
  }
  /// Builds a product.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator*(const L& left, const R& right) {
    check_arithmetic<L, R>();
    return binary(left, " * ", right, Precedence::multiplicative);
  }
  /// Builds a quotient, which Terraform does not round to a whole number.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator/(const L& left, const R& right) {
    check_arithmetic<L, R>();
    return binary(left, " / ", right, Precedence::multiplicative);
  }
  /// Builds the remainder of a division.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator%(const L& left, const R& right) {
    check_arithmetic<L, R>();
    return binary(left, " % ", right, Precedence::multiplicative);
  }
  template <class L, class R>
    requires Operands<L, R>
  [[nodiscard]] friend auto operator==(const L& left, const R& right) {
    return binary(left, " == ", right, Precedence::equality);
  }
  template <class L, class R>
    requires Operands<L, R>
  [[nodiscard]] friend auto operator!=(const L& left, const R& right) {
    return binary(left, " != ", right, Precedence::equality);
  }
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator<(const L& left, const R& right) {
    return binary(left, " < ", right, Precedence::comparison);
  }
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator<=(const L& left, const R& right) {
    return binary(left, " <= ", right, Precedence::comparison);
  }
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator>(const L& left, const R& right) {
    return binary(left, " > ", right, Precedence::comparison);
  }
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator>=(const L& left, const R& right) {
    return binary(left, " >= ", right, Precedence::comparison);
  }
  /// Builds a logical AND. C++ evaluates both operands.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator&&(const L& left, const R& right) {
    return binary(left, " && ", right, Precedence::logical_and);
  }
  /// Builds a logical OR. C++ evaluates both operands.
  template <class L, class R>
    requires AnyOperands<L, R>
  [[nodiscard]] friend auto operator||(const L& left, const R& right) {
    return binary(left, " || ", right, Precedence::logical_or);
  }
  /// Builds the logical negation of a block's reference.
  template <BlockOperand T>
  [[nodiscard]] friend auto operator!(const T& operand) {
    return unary("!", operand.ref());
  }
  template <BlockOperand T>
  [[nodiscard]] friend auto operator-(const T& operand) {
    return unary("-", operand.ref());
  }
  /// @}
};

}  // namespace detail

/// A Terraform expression, such as a reference, a function call, an operation or a template.
///
/// Create expressions with references (`var("x")`, `web.attr("id")`), operators, `cond`, `tmpl`,
/// the functions in `fn`, or `expr("...")`. In an ordinary argument they are written as templates:
///
///     .set("value", var("a") + 1)              // "value": "${var.a + 1}"
///     .set("name", tmpl("web-{}", var("e")))   // "name": "web-${var.e}"
///
/// A C++ string never converts to an `Expr` implicitly, and an `Expr` never converts to a string or
/// to `bool`. Like the other operators, `==` builds an expression; compare with `same(a, b)`.
/// `ExpressionOperators` lists the operators.
/// @see https://developer.hashicorp.com/terraform/language/expressions
class Expr : public detail::ExpressionOperators {
 public:
  /// Creates a compile-time constant, such as `each.key`.
  constexpr explicit Expr(detail::text::ShortText::Literal reference) noexcept
      : text_(reference), precedence_(Precedence::primary), is_template_(false) {}

  /// Copies the expression that `view` refers to.
  explicit Expr(ExprView view)
      : Expr(detail::text::ShortText(view.text), view.precedence, view.is_template) {
    text_.add_flags(view.suspects);
  }

  /// Returns a view of the source text. Assigning to or destroying the expression invalidates it.
  ///
  ///     tmpl("web-{}", var("env")).view().text   // web-${var.env}
  [[nodiscard]] ExprView view() const noexcept TFPP_LIFETIMEBOUND {
    return {text_.view(), precedence_, is_template_, text_.flags()};
  }

  /// Accesses the attribute `name`.
  ///
  ///     resource("aws_instance", "web").attr("id")   // aws_instance.web.id
  ///
  /// @throws Error if `name` is not an identifier. Use `operator[]` for arbitrary keys.
  [[nodiscard]] Expr attr(std::string_view name) const;

  /// Accesses an element by index or key.
  ///
  ///     var("zones")[0]           // var.zones[0]
  ///     var("sizes")["blue"]      // var.sizes["blue"]
  ///     var("sizes")[each::key]   // var.sizes[each.key]
  ///
  /// @throws Error if `key` is NaN or infinite or has a comment, or directly after `splat(name)`.
  [[nodiscard]] Expr operator[](const ValueView& key) const;

  /// Applies the splat operator. Subsequent attribute and index steps apply to each element.
  ///
  ///     var("hosts").splat().attr("ips")[0]   // var.hosts[*].ips[0]
  ///
  /// @see https://developer.hashicorp.com/terraform/language/expressions/splat
  [[nodiscard]] Expr splat() const;

  /// Accesses the attribute `name` of every element.
  ///
  ///     var("hosts").splat("id")   // var.hosts[*].id
  ///
  /// The result is a list, but Terraform would apply a further `[]` to each element, so that
  /// throws.
  /// @throws Error if `name` is not an identifier.
  [[nodiscard]] Expr splat(std::string_view name) const;

  /// Declares the Terraform type of this expression, so that the C++ compiler can check how it is
  /// used. The declared type is trusted; `types::any` disables the checks. Defined in typed.hpp.
  ///
  ///     local("size").as<types::number>() + 1   // local.size + 1
  template <KnownType T, detail::Included = detail::TypedHeader>
  [[nodiscard]] Ref<T> as() const;

  /// Builds a logical negation.
  ///
  ///     !(var("a") && var("b"))   // !(var.a && var.b)
  [[nodiscard]] friend Expr operator!(const Expr& operand) { return detail::unary("!", operand); }
  /// Builds an arithmetic negation.
  ///
  ///     -var("a")   // -var.a
  [[nodiscard]] friend Expr operator-(const Expr& operand) { return detail::unary("-", operand); }

  /// @cond
  TFPP_MISTAKE(
      "an Expr cannot be empty; fill a map with emplace(key, expr) and read it with at(key), or "
      "use std::optional<Expr> or Object",
      Expr());
  // NOLINTBEGIN(google-explicit-constructor)
  TFPP_MISTAKE(
      "only Terraform knows this value; keep it as an Expr (auto), and build strings with "
      "tmpl(...); a Value holds either",
      operator std::string() const);
  TFPP_MISTAKE(
      "only Terraform knows this value, but this needs literal text, so join std::strings; "
      "tmpl(...) fits only where an expression is allowed",
      operator std::string_view() const);
  // NOLINTEND(google-explicit-constructor)
  TFPP_MISTAKE(
      "only Terraform knows this value; choose with cond(test, yes, no), or compare two "
      "expressions with same(a, b)",
      explicit operator bool() const);
  /// @endcond

 private:
  friend struct detail::Access;
  friend struct detail::ExprWriter;

  explicit Expr(Precedence precedence, bool is_template = false) noexcept
      : precedence_(precedence), is_template_(is_template) {}
  Expr(detail::text::ShortText&& text, Precedence precedence, bool is_template) noexcept
      : text_(std::move(text)), precedence_(precedence), is_template_(is_template) {}

  detail::text::ShortText text_;
  Precedence precedence_;
  bool is_template_;
  /// Whether it is the result of `splat(name)`.
  bool is_splat_list_ = false;
};

namespace detail {

/// Adopts `text` as native syntax without checking it. `precedence` is that of its outermost
/// operator.
inline Expr from_native(text::ShortText&& text, Precedence precedence) {
  return Access::make<Expr>(std::move(text), precedence, false);
}

/// Adopts escaped template source, without its quotes and without checking it.
inline Expr from_template(text::ShortText&& text) {
  return Access::make<Expr>(std::move(text), Precedence::primary, true);
}

/// Builds the text of an `Expr` in place, because moving a freshly written string stalls on store
/// forwarding.
struct ExprWriter {
  static Expr start(Precedence precedence) noexcept { return Expr(precedence); }
  static Expr start_template() noexcept { return Expr(Precedence::primary, true); }
  static text::ShortText& text(Expr& e) noexcept { return e.text_; }
  /// Marks `e` as the result of `splat(name)`.
  template <class E>
  static E as_splat_list(E e) noexcept {
    static_cast<Expr&>(e).is_splat_list_ = true;
    return e;
  }
};

}  // namespace detail

inline Expr Expr::splat(std::string_view name) const {
  return detail::ExprWriter::as_splat_list(splat().attr(name));
}

/// Returns the native syntax of an expression, as it would appear between `${` and `}`. The result
/// is meant for display: if you pass it back as a value, it is a literal string.
///
///     to_native(var("a") + 1)   // var.a + 1
std::string to_native(const Expr& e);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/expr.ipp>
#endif
