// SPDX-License-Identifier: BSL-1.0
#pragma once

// `ValueView` and `LiteralView`: the parameter types that accept any C++ value.

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/expr/own_json.hpp>
#include <tfpp/impl/document/expr/rejected_value.hpp>
#include <tfpp/impl/language/grammar/listed_names.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <new>
#include <optional>
#include <string_view>
#include <type_traits>

namespace tfpp {

/// The key of an object member: a string, or an expression that evaluates to a string. A string
/// literal is not copied, and is checked for valid UTF-8 at compile time.
///
///     Object{{"Name", "web"}, {var("key"), 1}}   // {"Name": "web", "${var.key}": 1}
template <bool Expressions>
class BasicKey {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  template <std::size_t N>
  consteval BasicKey(const char (&literal)[N]) : text_(detail::literal_name(literal)) {}
  template <detail::TextLike T>
    requires(!std::same_as<T, Expr> && !std::is_array_v<T>)
  BasicKey(const T& name)
      : text_(detail::text::KeyText::from_text(detail::text::checked_view(name))) {
    static_assert(detail::AlwaysText<T>, "a key does not call emit_value; convert it to a string");
  }
  template <std::size_t N>
  BasicKey(char (&buffer)[N]) : BasicKey(detail::text::c_string(buffer, N)) {}
  BasicKey(const Expr& name)
    requires Expressions
      : text_(detail::text::KeyText::from_text(name.view().text)), expr_(&name) {}
  template <std::derived_from<Expr> T>
    requires(!Expressions)
  BasicKey(const T& /*name*/) : text_(detail::text::KeyText::from_text({})) {
    detail::reject_value<T, Expressions>();
  }
  // NOLINTEND(google-explicit-constructor)
  /// @private Makes a key that is stored as `key` says.
  explicit BasicKey(const detail::text::KeyText& key) noexcept : text_(key) {}

  /// Returns the key if it is a plain string, or null if it is an expression.
  [[nodiscard]] const detail::text::KeyText* as_text() const noexcept {
    return expr_ == nullptr ? &text_ : nullptr;
  }

  /// Returns the string, or the source of the expression.
  [[nodiscard]] const detail::text::KeyText& text() const noexcept { return text_; }

 private:
  friend struct detail::Access;

  /// Passes the key to `sink`.
  template <class Sink>
  decltype(auto) send(Sink& sink) const {
    if (expr_ != nullptr) [[unlikely]]
      return sink.key(expr_->view());
    return sink.key(text_);
  }

  detail::text::KeyText text_;
  const Expr* expr_ = nullptr;
};

template <bool Expressions>
struct BasicMember;

namespace detail {
template <class T>
concept CopiedByView = TFPP_IS(same, T, bool) || TFPP_IS(same, T, float) ||
                       TFPP_IS(same, T, double) || TFPP_IS(same, T, std::string_view) ||
                       (!TFPP_IS(class, T) && text::Integer<T> && sizeof(T) <= sizeof(long long));
template <class T>
inline constexpr bool is_char_array = false;
template <std::size_t N>
inline constexpr bool is_char_array<char[N]> = true;
template <class T>
concept ReferredByView = !is_char_array<T> && !CopiedByView<T> && !TFPP_IS(same, T, const char*) &&
                         !TFPP_IS(same, T, char*);

/// A class that is written as a string, a list or a map only because it looks like one.
template <class T>
concept ConvertedByShape =
    TFPP_IS(class, T) && !std::derived_from<T, Expr> && !EmitsValue<T> && !OptionalLike<T> &&
    !BlockLike<T> && (TextLike<T> || PathLike<T> || (Range<T> && !OnlyIterable<T>));

// Unlike `BasicView::emit`, these are no templates, so a user's file does not compile them.
void emit_view(ValueSink& sink, const ValueView& value);
void emit_view(ValueSink& sink, const LiteralView& value);
/// Emits a string or a number as the key of a member. Throws `Error` for any other value.
void emit_key(ValueSink& sink, const ValueView& key);
/// Emits the `StoredValue` at this address with its comments.
void emit_commented(ValueSink& sink, const void* value);

template <class T>
struct Commented;
/// The type of a value without the comments around it.
template <class T>
struct Uncommented : std::type_identity<T> {};
template <class T>
struct Uncommented<Commented<T>> : Uncommented<T> {};
template <class T>
using Bare = typename Uncommented<T>::type;
}  // namespace detail

/// A non-owning parameter type that accepts anything that converts to a Terraform value.
///
///     .set("ports", std::vector{80, 443})   // "ports": [80, 443]
///     .set("tags", {{"env", var("env")}})   // "tags": {"env": "${var.env}"}
///
/// - Null: `nullptr`.
/// - Bool: `bool`.
/// - Number: integers, floating-point numbers and `number("...")`.
/// - String: strings, and paths in generic format.
/// - Expression: `Expr`, and blocks, which are replaced by their reference.
/// - List: `List`, C arrays, and any input range, which is read once.
/// - Object: braces (in order), `Object`, maps, and ranges of pairs such as
///   `std::views::zip(keys, values)`. Integer and enum keys become strings.
/// - The contained value: `Value`, variants and optionals. An empty optional is absent.
/// - Anything else: types with an `emit_value` function; see `ValueSink`.
///
/// Other types do not compile, and the error says what to write instead. Braces always mean an
/// object, so write `List{"a", "b"}` instead of `{"a", "b"}`. `LiteralView` also rejects
/// expressions and blocks at compile time, however deeply they are nested in braces.
///
/// A view must not outlive its source; clang warns if it does. Use `Value` to store a value.
/// @throws Error if constructed from a null `char*`, a valueless variant, a result that holds an
/// error, or an integer of more than 64 bits.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
template <bool Expressions>
class BasicView {
 public:
  BasicView(const BasicView&) = default;
  BasicView& operator=(const BasicView&) = delete;
  ~BasicView() = default;

  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  BasicView(std::nullptr_t) noexcept : kind_(Kind::null) {}
  BasicView(std::nullopt_t) noexcept : kind_(Kind::absent) {}
  // With `volatile`, an array prefers the next constructor, which knows its size.
  BasicView(const volatile char* text TFPP_LIFETIMEBOUND)
      : kind_(Kind::text), text_(detail::text::c_string(const_cast<const char*>(text))) {}
  template <class T>
    requires detail::is_char_array<T>
  BasicView(const T& text TFPP_LIFETIMEBOUND) noexcept
      : kind_(Kind::text), text_(detail::text::c_string(text, sizeof text)) {}
  // Not a template, so that g++ warns about `NULL`, which no overload can tell from `0L`.
  BasicView(const long& value) noexcept : BasicView(static_cast<long long>(value)) {}
  BasicView(std::initializer_list<BasicMember<Expressions>> members TFPP_LIFETIMEBOUND) noexcept
      : kind_(Kind::members), members_(members) {}
  /// Rejects braces that are not an object. This is a template so that `{}` selects the overload
  /// above.
  template <class T = detail::NotAMember>
  BasicView(std::initializer_list<detail::NotAMember> /*parts*/) noexcept : kind_(Kind::null) {
    detail::reject_braces<T>();
  }
  // These types are copied, so the view may outlive them.
  template <class T>
    requires detail::CopiedByView<T>
  BasicView(const T& value) noexcept {
    if constexpr (std::same_as<T, bool>) {
      kind_ = Kind::boolean;
      boolean_ = value;
    } else if constexpr (detail::text::Integer<T> && std::signed_integral<T>) {
      if (value < 0) {
        kind_ = Kind::integer;
        integer_ = value;
      } else {
        kind_ = Kind::unsigned_integer;
        unsigned_ = static_cast<unsigned long long>(value);
      }
    } else if constexpr (detail::text::Integer<T>) {
      kind_ = Kind::unsigned_integer;
      unsigned_ = value;
    } else if constexpr (std::same_as<T, float>) {
      kind_ = Kind::real32;
      real32_ = value;
    } else if constexpr (std::same_as<T, double>) {
      kind_ = Kind::real64;
      real64_ = value;
    } else {
      kind_ = Kind::text;
      ::new (&text_) std::string_view(value);
    }
  }
  // A single template handles all other types, because overload resolution dominates the compile
  // time of a call.
  template <class T>
    requires detail::ReferredByView<T> && (!std::derived_from<T, BasicView>)
  BasicView(const T& value TFPP_LIFETIMEBOUND) {
    if constexpr (detail::ConvertedByShape<T>) detail::own_json::reject_writer<T>();
    if constexpr (Expressions && std::derived_from<T, Expr>) {
      kind_ = Kind::expression;
      expr_ = &value;
      // NOLINTNEXTLINE(bugprone-branch-clone): an Expr must not reach the string branch.
    } else if constexpr (std::derived_from<T, Expr>) {
      detail::reject_value<T, Expressions>();
    } else if constexpr (detail::AlwaysText<T>) {
      kind_ = Kind::text;
      ::new (&text_) std::string_view(detail::text::checked_view(value));
    } else if constexpr (std::same_as<T, Number>) {
      kind_ = Kind::number;
      ::new (&text_) std::string_view(value.text());
    } else if constexpr (detail::OptionalLike<T> && !detail::EmitsValue<T>) {
      detail::own_json::reject_writer<T, detail::own_json::WritesInOwnNamespace<T>>();
      if constexpr (detail::ResultLike<T>) {
        if (!value.has_value())
          throw Error("this result holds an error instead of a value; handle the error first");
      }
      kind_ = value.has_value() ? Kind::other : Kind::absent;
      other_ = {&value, [](ValueSink& sink, const void* p) {
                  detail::emit_view(sink, BasicView(**static_cast<const T*>(p)));
                }};
    } else if constexpr (Expressions && std::derived_from<T, LiteralView>) {
      kind_ = value.is_absent() ? Kind::absent : Kind::other;
      other_ = {static_cast<const LiteralView*>(&value), &emit_literal};
    } else if constexpr (detail::VariantLike<T> && !detail::EmitsValue<T>) {
      detail::own_json::reject_writer<T, detail::own_json::WritesInOwnNamespace<T>>();
      check_alternative(value);
      visit([this](const auto& alternative) { ::new (this) BasicView(alternative); }, value);
    } else if constexpr (detail::StoresNode<T>) {
      kind_ = detail::Access::node(value) ? Kind::stored : Kind::absent;
      other_ = {detail::Access::node(value).id(), detail::Access::emitter<T>()};
      if constexpr (requires { if_commented(value); }) {
        if (const void* const commented = if_commented(value)) [[unlikely]] {
          kind_ = Kind::other;
          other_ = {commented, &detail::emit_commented};
        }
      }
    } else if constexpr (requires { value.commented_value; }) {
      kind_ = BasicView(value.commented_value).is_absent() ? Kind::absent : Kind::other;
      other_ = {&value, &emit_other<T>};
    } else if constexpr (detail::EmitsValue<T> || (Expressions && detail::Referable<T>) ||
                         detail::text::Real<T> || detail::PathLike<T> || is_range<T>) {
      kind_ = Kind::other;
      other_ = {&value, &emit_other<T>};
    } else if constexpr (detail::BitReference<T>) {
      ::new (this) BasicView(static_cast<bool>(value));
    } else if constexpr (detail::text::Integer<T>) {
      if (value > T{UINT64_MAX} ||
          (value < T{1} && value != static_cast<T>(static_cast<long long>(value))))
        throw Error("this integer has more than 64 bits; pass its digits to number(\"...\")");
      value < T{1} ? ::new (this) BasicView(static_cast<long long>(value))
                   : ::new (this) BasicView(static_cast<unsigned long long>(value));
    } else {
      detail::reject_value<T, Expressions>();
    }
  }
  // NOLINTEND(google-explicit-constructor)

  /// Returns whether the source is an empty optional. An absent value is different from null.
  [[nodiscard]] bool is_absent() const noexcept { return kind_ == Kind::absent; }
  /// Returns whether the value is `nullptr`.
  [[nodiscard]] bool is_nullptr() const noexcept { return kind_ == Kind::null; }

  /// Emits the value to `sink`. If `Sink` is a `final` class, the calls are devirtualized.
  template <class Sink>
  void send(Sink& sink) const {
    if (emit_single(sink)) return;
    if (kind_ != Kind::members) return other_.send(sink, other_.object);
    sink.begin_object();
    for (const BasicMember<Expressions>& member : members_) {
      if (member.value.is_absent()) continue;
      detail::Access::send(member.key, sink);
      member.value.send(sink);
    }
    sink.end_object();
  }

  /// Emits the value and returns true if the view directly holds a scalar or an expression.
  /// Otherwise returns false. `Sink` does not need the functions for lists and objects.
  template <class Sink>
  bool emit_single(Sink& sink) const {
    switch (kind_) {
      case Kind::text:
        sink.text(text_, false);
        return true;
      case Kind::expression:
        sink.expression(expr_->view());
        return true;
      case Kind::integer:
      case Kind::unsigned_integer:
      case Kind::real32:
      case Kind::real64:
        sink.number(number_text().view());
        return true;
      case Kind::boolean:
        sink.boolean(boolean_);
        return true;
      case Kind::absent:
      case Kind::null:
        sink.null();
        return true;
      case Kind::number:
        sink.number(text_);
        return true;
      case Kind::members:
      case Kind::stored:
      case Kind::other:
        break;
    }
    return false;
  }

  /// Returns the members of a braced object, or null for any other value.
  [[nodiscard]] const std::initializer_list<BasicMember<Expressions>>* as_members() const noexcept {
    return kind_ == Kind::members ? &members_ : nullptr;
  }
  /// Returns the tape node of a stored value, or null for any other value.
  [[nodiscard]] const char* as_stored() const noexcept {
    return kind_ == Kind::stored ? static_cast<const char*>(other_.object) : nullptr;
  }
  /// Returns the `StoredValue` if it has comments, or null for any other value.
  [[nodiscard]] const void* as_commented() const noexcept {
    return kind_ == Kind::other && other_.send == &detail::emit_commented ? other_.object : nullptr;
  }
  /// Returns the contents of a plain string, or null for any other value.
  [[nodiscard]] const std::string_view* as_text() const noexcept {
    return kind_ == Kind::text ? &text_ : nullptr;
  }
  /// Returns the `Expr`, or null for any other value, including a block.
  [[nodiscard]] const Expr* as_expr() const noexcept {
    return kind_ == Kind::expression ? expr_ : nullptr;
  }

  /// Returns the `bool`, or null for any other value.
  [[nodiscard]] const bool* as_boolean() const noexcept {
    return kind_ == Kind::boolean ? &boolean_ : nullptr;
  }
  /// Returns the integer if it is not negative, or null for any other value.
  [[nodiscard]] const unsigned long long* as_natural() const noexcept {
    return kind_ == Kind::unsigned_integer ? &unsigned_ : nullptr;
  }
  /// Returns the source if it is a `T` with an `emit_value` function. Null is inconclusive.
  template <class T>
  [[nodiscard]] const T* as_emitter() const noexcept {
    const bool matches = kind_ == Kind::other && other_.send == &emit_other<T>;
    return matches ? static_cast<const T*>(other_.object) : nullptr;
  }

 private:
  /// Formats a number of any C++ type. All sinks share this code.
  [[nodiscard]] detail::text::NumberText number_text() const {
    using detail::text::NumberText;
    if (kind_ == Kind::unsigned_integer) return NumberText(unsigned_);
    if (kind_ == Kind::integer) return NumberText(integer_);
    return kind_ == Kind::real32 ? NumberText(real32_) : NumberText(real64_);
  }

  enum class Kind : std::uint8_t {
    absent,
    null,
    boolean,
    integer,
    unsigned_integer,
    real32,
    real64,
    number,
    text,
    expression,
    members,
    stored,
    other,
  };

  struct Other {
    const void* object;
    void (*send)(ValueSink&, const void*);
  };

  template <class T>
  static void check_alternative(const T& variant) {
    if (variant.valueless_by_exception())
      throw Error("this variant has no value because an assignment to it threw an exception");
  }

  /// Blocks are iterable too, but must not become lists.
  template <class T>
  static constexpr bool is_range =
      detail::Range<T> && (Expressions || !detail::Referable<T>) && !detail::BlockLike<T> &&
      !detail::OnlyIterable<T> && !detail::CharacterRange<T>;

  static void emit_literal(ValueSink& sink, const void* p) {
    detail::emit_view(sink, *static_cast<const LiteralView*>(p));
  }

  template <class T>
  static void emit_other(ValueSink& sink, const void* p) {
    const T& value = *static_cast<const T*>(p);
    if constexpr (detail::EmitsValue<T>) {
      emit_value(sink, value);
    } else if constexpr (detail::Referable<T>) {
      sink.expression(value.ref().view());
    } else if constexpr (detail::text::Real<T>) {
      sink.number(detail::text::NumberText(value).view());
    } else if constexpr (detail::PathLike<T>) {
      sink.text(PathText(value), false);
    } else {
      auto&& range = detail::to_iterate(value);
      emit_range(sink, range);
    }
  }

  template <class R>
  static void emit_range(ValueSink& sink, R& range) {
    using T = std::remove_const_t<R>;
    if constexpr (detail::Hashed<T>) {
      // Hash order must not reach the output.
      detail::PlainArray<const typename T::value_type*> sorted;
      for (const auto& element : range) sorted.push_back(&element);
      detail::sort(sorted, [](auto a, auto b) {
        if constexpr (detail::IntegerKeyed<T> || detail::EnumKeyed<T>) {
          return a->first < b->first;
        } else if constexpr (detail::KeyedRange<T>) {
          return detail::text::checked_view(a->first) < detail::text::checked_view(b->first);
        } else if constexpr (std::is_pointer_v<typename T::value_type> &&
                             detail::TextLike<typename T::value_type>) {
          return detail::text::c_string(*a) < detail::text::c_string(*b);
        } else {
          return *a < *b;
        }
      });
      if constexpr (detail::KeyedRange<T>) {
        sink.begin_object();
        for (const auto* element : sorted) emit_member(sink, *element);
        sink.end_object();
      } else {
        sink.begin_list();
        for (const auto* element : sorted) detail::emit_view(sink, BasicView(*element));
        sink.end_list();
      }
    } else if constexpr (detail::KeyedRange<T>) {
      sink.begin_object();
      for (const auto& element : range) emit_member(sink, element);
      sink.end_object();
    } else {
      sink.begin_list();
      for (const auto& element : range) {
        // Parentheses would select the twin for pointers, which loses the size of an array.
        const BasicView value = element;
        detail::emit_view(sink, value);
      }
      sink.end_list();
    }
  }

  template <class Pair>
  static void emit_member(ValueSink& sink, const Pair& pair) {
    const BasicView value = detail::pair_value(pair);
    if (value.is_absent()) return;
    const auto& key = detail::pair_key(pair);
    if constexpr (detail::text::Integer<std::remove_cvref_t<decltype(key)>>) {
      sink.key(detail::text::NumberText(key).view(), false);
    } else if constexpr (!detail::AlwaysText<std::remove_cvref_t<decltype(key)>>) {
      detail::emit_key(sink, key);
    } else {
      detail::own_json::reject_writer<std::remove_cvref_t<decltype(key)>>();
      sink.key(detail::text::checked_view(key), false);
    }
    detail::emit_view(sink, value);
  }

  Kind kind_;
  union {
    bool boolean_;
    long long integer_;
    unsigned long long unsigned_;
    float real32_;
    double real64_;
    const Expr* expr_;
    std::string_view text_;
    std::initializer_list<BasicMember<Expressions>> members_;
    Other other_;
  };
};

/// One member of a braced object: `{"key", value}`; `{"key"}` does not compile.
template <bool Expressions>
struct BasicMember {
  BasicKey<Expressions> key;
  BasicView<Expressions> value = detail::an_object_member_needs_a_key_and_a_value<Expressions>();
};

/// A member whose value may hold expressions.
using MemberView = BasicMember<true>;
/// A member without expressions.
using LiteralMember = BasicMember<false>;

namespace detail {
TFPP_NOINLINE inline void emit_view(ValueSink& sink, const ValueView& value) { value.send(sink); }
TFPP_NOINLINE inline void emit_view(ValueSink& sink, const LiteralView& value) { value.send(sink); }
}  // namespace detail

inline void ValueSink::value(const ValueView& value) { value.send(*this); }

}  // namespace tfpp
