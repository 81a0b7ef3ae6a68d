// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/changeable.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

/// Owning value types: `Value`, `Literal`, `Object` and `List`.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
namespace tfpp {

/// The kind of a value. `text` is a literal string.
enum class ValueKind : std::uint8_t { null, boolean, number, text, expression, list, object };

namespace detail {

std::string_view name_of(ValueKind kind) noexcept;

/// Implements `==` for values, bodies and documents. Defined in <tfpp/compare.hpp>.
template <class T>
struct Equality;

/// Provides `Equality`, or fails with a message that names the missing header. It is a class so
/// that compilers report the assertion before any follow-on errors.
template <class T>
struct RequiredEquality {
  static_assert(
      requires { sizeof(Equality<T>); },
      "include <tfpp/compare.hpp> to compare values, bodies, blocks or documents; to compare two "
      "blocks in a Terraform expression, write a.ref() == b.ref()");
  using type = Equality<T>;
};

/// Returns whether `value` contains an expression, including in object keys.
bool holds_expression(ValueRef value) noexcept;

/// A single value on its own tape. The common base of `Value`, `Literal`, `Object` and `List`.
class StoredValue : public Printable {
 public:
  /// Returns the kind of the value.
  ///
  ///     Value(1).kind()  // ValueKind::number
  [[nodiscard]] ValueKind kind() const noexcept { return static_cast<ValueKind>(node().tag()); }

  /// Returns whether the value contains an expression at any depth. Takes linear time.
  ///
  ///     List{1, var("n")}.holds_expression()  // true
  [[nodiscard]] bool holds_expression() const noexcept { return detail::holds_expression(node()); }

  /// Returns the contents of a string, or the digits of a number.
  ///
  ///     Value("web").text()  // web
  ///
  /// @throws Error for any other value, and for a `raw` string with `${` or `%{`.
  [[nodiscard]] std::string_view text() const TFPP_LIFETIMEBOUND;

  /// Returns the number of list elements or object members, or 0 for null. Takes linear time.
  ///
  ///     List{"a", "b"}.size()  // 2
  ///
  /// @throws Error for a string, a number, a bool or an expression.
  [[nodiscard]] std::size_t size() const;
  /// Returns whether a string has no characters, or else whether `size()` is 0.
  ///
  ///     Value("").empty()  // true
  ///
  /// @throws Error for a number, a bool or an expression.
  [[nodiscard]] bool empty() const {
    return kind() == ValueKind::text ? text().empty() : size() == 0;
  }
  /// @cond
  TFPP_MISTAKE("a Value is for writing; loop over the data that it was made from",
               void members() const);
  /// @endcond

  /// Returns whether two values are equivalent when Terraform reads them as expressions. Requires
  /// <tfpp/compare.hpp>; see `equal` there. The result converts to `bool`, but not to a value. To
  /// let Terraform compare the two, write `to_expr(a) == to_expr(b)`.
  template <std::derived_from<StoredValue> A, std::derived_from<StoredValue> B>
  friend Sameness operator==(const A& a, const B& b) {
    return Sameness(RequiredEquality<A>::type::of_values(a, b));
  }
  template <std::derived_from<StoredValue> A, std::derived_from<StoredValue> B>
  friend Sameness operator!=(const A& a, const B& b) {
    return Sameness(!RequiredEquality<A>::type::of_values(a, b));
  }

  /// Lets `value` be passed wherever a value is expected, by emitting it to `sink`.
  ///
  ///     web.set("ports", List{80, 443});  // "ports": [80, 443]
  friend void emit_value(ValueSink& sink, const StoredValue& value) {
    emit_commented(sink, &value);
  }

 protected:
  friend struct Access;

  /// Returns the tape node. A moved-from value reads as null and cannot be written.
  [[nodiscard]] ValueRef node() const;
  /// Emits the value whose cursor has this `id`.
  static void emit_stored(ValueSink& sink, const void* id);

  StoredValue() = default;

  /// Stores `value`, and throws unless it is of the `expected` kind.
  void store(const ValueView& value, ValueKind expected);

  /// Adds a comment after the parts that a list or object has so far.
  void comment_at_end(std::string_view text);

  // NOLINTBEGIN(misc-non-private-member-variables-in-classes)
  Alive alive_{};
  Tape tape_{};
  /// Is empty, or holds `ValueComments`.
  Opaque comments_{};
  // NOLINTEND(misc-non-private-member-variables-in-classes)

 private:
  friend const void* if_commented(const StoredValue& value) noexcept {
    return value.comments_.empty() ? nullptr : &value;
  }
  friend const Opaque& comments_of(const StoredValue& value) noexcept { return value.comments_; }
};

inline ValueRef node_of(const StoredValue& value) { return Access::node(value); }

/// An optional, whose emptiness a stored value cannot record. A result throws instead.
template <class T>
concept MayBeEmpty =
    std::same_as<T, std::nullopt_t> || (OptionalLike<T> && !ResultLike<T> && !EmitsValue<T>);

/// A range of `Element`. It converts only explicitly, or `ports{other}` would nest the range.
template <class T, class Element>
concept RangeOf = Range<T> && std::same_as<ElementOf<T>, Element>;

}  // namespace detail

/// Owns any value that an argument can have: null, a bool, a number, a string, an expression, a
/// list or an object.
///
///     Value{{"a", 1}, {"b", List{true, nullptr}}}  // {"a": 1, "b": [true, null]}
///
/// Braces create objects, whose members keep their order, except that `Value b{a}` copies the
/// `Value` `a`. A copy takes one allocation. An optional does not convert to a `Value`, so take a
/// `std::optional<Value>`. Nor does a `std::vector<Value>` convert implicitly; write
/// `List(values)`.
///
/// @throws Error if constructed from invalid UTF-8, duplicate keys, NaN or infinity.
class Value : public detail::StoredValue {
 public:
  template <class T>
    requires(!std::derived_from<T, Value> && !detail::MayBeEmpty<T>)
  explicit(detail::RangeOf<T, Value>)
      Value(const T& value) {  // NOLINT(google-explicit-constructor)
    encode(value);
  }
  Value(std::initializer_list<MemberView> members) { encode(members); }
  /// Gives a clear compile error for braces that do not contain `{key, value}` pairs.
  template <class T = detail::NotAMember>
  Value(std::initializer_list<detail::NotAMemberOf<Value>> /*parts*/) {
    detail::reject_braces<T>();
  }
  /// @cond
  TFPP_MISTAKE_FOR(
      detail::MayBeEmpty,
      "an empty optional would become null; take a std::optional<Value>, or test it first",
      Value(const T&));
  // Explicit, so that `= {.name = x}` is an error; see designators.hpp.
  explicit Value(const char* value) { encode(value); }
  explicit Value(bool value) { encode(value); }
  explicit Value(int value) { encode(value); }
  explicit Value(double value) { encode(value); }
  explicit Value(const std::string& value) { encode(value); }
  explicit Value(const Expr& value) { encode(value); }
  /// @endcond

 private:
  friend Value raw(const ValueView& value);
  friend Value as_is(const ValueView& value);
  struct Raw {};
  // `values["a"]` on a map needs a default constructor. A deleted one could give advice, but would
  // break `Value{}`. Compilers list this constructor in that error, so its line carries the advice.
  Value(const ValueView& value, Raw);  // Fill a map with insert_or_assign, and read it with at.
  void encode(const ValueView& value);
};

/// Returns a value that is written exactly as given: `${` and `%{` in its strings and keys are not
/// escaped.
///
///     raw("${var.a}-${var.b}")  // "${var.a}-${var.b}"
///
/// Use it for templates produced elsewhere. Otherwise prefer `expr` and `tmpl`, which check syntax.
///
/// @throws Error for invalid UTF-8, duplicate keys, NaN or infinity.
[[nodiscard]] inline Value raw(const ValueView& value) { return Value(value, Value::Raw()); }

/// Says that you mean `value` as it is, although it looks like a mistake. The output is the same as
/// without this call.
///
///     .set("content", as_is("name = \"${var.env}\""))  // "content": "name = \"$${var.env}\""
///
/// Without it, writing the document throws for that string, because a C++ string is never
/// evaluated. It covers all parts of a list, an object, a struct or an expression.
///
/// @throws Error for anything that `Value` rejects.
[[nodiscard]] Value as_is(const ValueView& value);
/// An empty optional stays empty, so `set` still omits the argument.
template <detail::OptionalLike O>
  requires(!detail::EmitsValue<O>)
[[nodiscard]] std::optional<Value> as_is(const O& value) {
  if (!value.has_value()) return std::nullopt;
  return std::optional<Value>(std::in_place, as_is(ValueView(*value)));
}
/// The result for an expression is an expression.
template <std::derived_from<Expr> E>
[[nodiscard]] Expr as_is(const E& value) {
  const ExprView view = value.view();
  return Expr(ExprView{view.text, view.precedence, view.is_template});
}

/// Owns a value that contains no expressions. Constructing it from an `Expr` does not compile.
///
///     Literal{{"env", "dev"}, {"size", 3}}  // {"env": "dev", "size": 3}
///
/// @throws Error if constructed from a `Value`, `Object` or `List` that contains an expression, or
///   from anything that `Value` rejects.
class Literal : public detail::StoredValue {
 public:
  template <class T>
    requires(!std::derived_from<T, Literal> && !detail::MayBeEmpty<T>)
  explicit(detail::RangeOf<T, Literal>)
      Literal(const T& value) {  // NOLINT(google-explicit-constructor)
    encode(value);
  }
  Literal(std::initializer_list<LiteralMember> members) { encode(members); }
  /// Gives a clear compile error for braces that do not contain `{key, value}` pairs.
  template <class T = detail::NotAMember>
  Literal(std::initializer_list<detail::NotAMemberOf<Literal>> /*parts*/) {
    detail::reject_braces<T>();
  }
  /// @cond
  TFPP_MISTAKE_FOR(
      detail::MayBeEmpty,
      "an empty optional would become null; take a std::optional<Literal>, or test it first",
      Literal(const T&));
  // Explicit, so that `= {.name = x}` is an error; see designators.hpp.
  explicit Literal(const char* value) { encode(value); }
  explicit Literal(bool value) { encode(value); }
  explicit Literal(int value) { encode(value); }
  explicit Literal(double value) { encode(value); }
  explicit Literal(const std::string& value) { encode(value); }
  /// @endcond

 private:
  void encode(const LiteralView& value);
};

namespace detail {

template <class T>
consteval bool has_members_of_object() {
  if constexpr (std::derived_from<T, StoredValue>) {
    return std::same_as<T, Value> || std::same_as<T, Literal>;
  } else {
    return EmitsValue<T> || KeyedRange<T>;
  }
}

}  // namespace detail

/// An object that can be built incrementally. Members keep their insertion order.
///
///     Object tags{{"Name", "web"}};
///     if (audited) tags.set("Audit", "yes");
class Object : public detail::StoredValue {
 public:
  static constexpr KnownType known_type = types::any_object;

  Object();
  Object(std::initializer_list<MemberView> members);
  /// Gives a clear compile error for braces that do not contain `{key, value}` pairs.
  template <class T = detail::NotAMember>
  Object(std::initializer_list<detail::NotAMemberOf<Object>> /*parts*/) {
    detail::reject_braces<T>();
  }

  /// Copies the members of a map, a range of pairs, or an object value.
  ///
  ///     Object(std::map<std::string, int>{{"http", 80}})  // {"http": 80}
  ///
  /// @throws Error if `members` is not an object.
  template <class T>
    requires(detail::has_members_of_object<T>())
  explicit Object(const T& members) {
    store(ValueView(members), ValueKind::object);
  }

  /// Sets the member `key` to `value`. An existing member keeps its position, and an empty
  /// `std::optional` removes it. A new key takes constant time on average, and an existing one
  /// time linear in the size of the object.
  ///
  ///     Object{{"a", 1}, {"b", 2}}.set("a", 3)  // {"a": 3, "b": 2}
  ///
  /// @throws Error for any input that `Value` rejects.
  template <class Self>
  Self set(this Self&& me, const BasicKey<true>& key, const ValueView& value) {
    detail::changeable<Object>(me).set_member(key, value);
    return me;
  }

  /// Adds a comment on its own line, after the members so far. Requires <tfpp/body.hpp>.
  ///
  ///     Object{{"a", 1}}.comment_here("b = 2")  // In HCL, the last line in the braces is # b = 2
  ///
  /// @throws Error if `text` is not valid UTF-8.
  template <class Self>
  Self comment_here(this Self&& me, std::string_view text) {
    detail::changeable<Object>(me).comment_at_end(text);
    return me;
  }

 private:
  void set_member(const BasicKey<true>& key, const ValueView& value);
  /// Returns false if `key` is certainly new. It then counts as one of the keys.
  bool may_have(std::string_view key);

  /// For a large object, the hashes of all keys that it has had.
  detail::Memo hashes_{};
};

/// A list of values of any types (a tuple, in Terraform's type system). Nested braces create
/// objects.
///
///     List{1, "x", {{"k", 2}}}  // [1, "x", {"k": 2}]
///     List{List{1}}             // [[1]]
///
/// `Nesting` is always deduced. It exists only so that the second example nests instead of copying.
/// If the type is not deduced, as in `List<> b{a}`, braces around one list of that type copy it.
template <int Nesting = 0>
class List;

namespace detail {

/// The part of `List` that does not depend on its template parameter.
class StoredList : public StoredValue {
 public:
  static constexpr KnownType known_type = types::any_tuple;

  /// Appends an element. Takes amortized time linear in the size of the element.
  ///
  ///     List{1, 2}.add("x")  // [1, 2, "x"]
  ///
  /// @throws Error for any input that `Value` rejects. The list is then unchanged.
  template <class Self>
  Self add(this Self&& me, const ValueView& element) {
    detail::changeable<StoredList>(me).add_element(element);
    return me;
  }
  /// Adds a comment on its own line, after the elements so far. Requires <tfpp/body.hpp>.
  ///
  ///     List{1}.comment_here("2,")  // In HCL, the last line in the brackets is # 2,
  ///
  /// @throws Error if `text` is not valid UTF-8.
  template <class Self>
  Self comment_here(this Self&& me, std::string_view text) {
    detail::changeable<StoredList>(me).comment_at_end(text);
    return me;
  }
  /// @cond
  TFPP_MISTAKE("append to a List with add(element)", void push_back(const ValueView&));
  /// @endcond

 protected:
  StoredList() { begin(); }
  StoredList(std::initializer_list<ValueView> elements);
  template <class R>
  struct ElementsOf {
    const R& range;
  };
  template <class R>
  explicit StoredList(const ElementsOf<R>& elements) {
    store(ValueView(elements.range), ValueKind::list);
  }

 private:
  void add_element(const ValueView& element);
  void begin();
};

}  // namespace detail

namespace detail {

template <class R>
consteval bool has_elements_of_list() {
  if constexpr (std::derived_from<R, StoredValue>) {
    return std::derived_from<R, StoredList>;
  } else {
    return StoresNode<R> || (Range<R> && !KeyedRange<R>);
  }
}

}  // namespace detail

template <int Nesting>
class List : public detail::StoredList {
 public:
  List() = default;
  List(std::initializer_list<ValueView> elements) : StoredList(elements) {}
  /// @cond
  // Makes `List<> b{a}` copy `a`, although braces prefer a list constructor.
  template <std::derived_from<List> L>
  List(std::initializer_list<L> lists) {
    if (lists.size() == 1) {
      *this = *lists.begin();
    } else {
      for (const List& list : lists) add(list);
    }
  }
  /// @endcond

  /// Copies the elements of a range or a list value.
  ///
  ///     List(std::vector{1, 2})  // [1, 2]
  ///
  /// @throws Error if `range` is a value that is not a list.
  template <class R>
    requires(detail::has_elements_of_list<R>())
  explicit List(const R& range) : StoredList(ElementsOf<R>{range}) {}
};

/// @cond
// A braced list of values deduces the plain list.
List(std::initializer_list<ValueView>) -> List<0>;
// A list in braces becomes an element instead of being copied.
template <int Nesting>
explicit List(List<Nesting>) -> List<Nesting + 1>;
template <std::derived_from<List<0>> Derived>
  requires(!std::same_as<Derived, List<0>>)
explicit List(Derived) -> List<1>;
/// @endcond

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/tape/value.ipp>
#endif
