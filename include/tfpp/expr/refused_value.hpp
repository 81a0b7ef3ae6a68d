// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/value_shape.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <tuple>
#include <type_traits>

/// What compilers say about that which is not a value. Each message is their first error line.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// False, and depends on a type that compilers name.
template <class... T>
inline constexpr bool is_value = false;

/// What stands in braces and is not a member of an object. Anything converts to it, so that
/// braces which are not an object have a constructor to choose, which explains them.
struct NotAMember {
  template <class T>
  NotAMember(const T& /*part*/) noexcept {}  // NOLINT(google-explicit-constructor)
  NotAMember(std::initializer_list<NotAMember> /*parts*/) noexcept {}
};

/// The same for a class whose copies may be made with braces: `Object tags{others}`.
template <class Copied>
struct NotAMemberOf {
  template <class T>
  requires(!std::derived_from<T, Copied>) NotAMemberOf(const T& /*part*/)
  noexcept {}  // NOLINT(google-explicit-constructor)
  NotAMemberOf(std::initializer_list<NotAMember> /*parts*/) noexcept {}
};

template <class T>
void refuse_braces() {
  static_assert(is_value<T>,
                "braces hold the members of an object, {{\"key\", value}}; a list is written "
                "List{\"a\", \"b\"}, and a single value without braces");
}

/// What a member in braces that has a key only is initialised with.
struct MemberWithoutValue {};
inline constexpr MemberWithoutValue member_without_value{};

template <class T>
concept DurationLike = requires(const T& t) {
  typename T::rep;
  typename T::period;
  t.count();
};
template <class T>
concept TimePointLike = requires(const T& t) {
  t.time_since_epoch();
};
template <class T>
concept PointerLike = std::is_pointer_v<T> || std::is_member_pointer_v<T> || requires(const T& t) {
  t.get();
  t.operator->();
};
template <class T>
concept TupleLike = requires {
  std::tuple_size<T>::value;
};
/// A block or a body; what is not a reference cannot be a value.
template <class T>
concept BlockLike = requires(const T& t) {
  t.is_block();
  t.tape();
};
/// A view that changes while it is read, and cannot be copied.
template <class T>
concept UncopiedRange = requires(T& t) {
  t.begin();
  t.end();
}
&&!std::copy_constructible<T>;
template <class T>
concept Function = std::is_function_v<std::remove_pointer_t<T>> || requires {
  &T::operator();
};

template <class T>
using CharacterOf = std::remove_cv_t<std::remove_pointer_t<std::decay_t<T>>>;

template <class T, bool Expressions>
void refuse_value() {
  if constexpr (!Expressions && (std::derived_from<T, Expr> || Referable<T>)) {
    static_assert(is_value<T>,
                  "Terraform reads this literally: an expression, or a block for its reference, "
                  "is not allowed here; write a value without expressions");
  } else if constexpr (!Expressions && std::same_as<T, ValueView>) {
    static_assert(is_value<T>,
                  "a ValueView may hold an expression, which is not allowed here; take a "
                  "LiteralView as the parameter");
  } else if constexpr (std::same_as<T, MemberWithoutValue>) {
    static_assert(is_value<T>,
                  "a member in braces is a key and a value, {\"key\", value}; a list is written "
                  "List{\"a\", \"b\"}");
  } else if constexpr (text::Character<T>) {
    static_assert(is_value<T>,
                  "a character is neither text nor a number: write \"c\" for text, "
                  "static_cast<int>(c) for its code");
  } else if constexpr (text::Character<CharacterOf<T>>) {
    static_assert(is_value<T>,
                  "text is UTF-8 in char: convert wchar_t, char8_t, char16_t and char32_t to "
                  "std::string first");
  } else if constexpr (std::is_enum_v<T>) {
    static_assert(is_value<T>,
                  "an enumeration has no text: write the text, or static_cast<int>(e) for the "
                  "number, or define emit_value(tfpp::ValueSink&, E) in its namespace");
  } else if constexpr (DurationLike<T>) {
    static_assert(is_value<T>,
                  "a std::chrono duration has no one text: write the number, d.count(), or text "
                  "such as \"30s\", as the argument wants it");
  } else if constexpr (TimePointLike<T>) {
    static_assert(is_value<T>,
                  "a std::chrono time point has no one text: write text such as "
                  "\"2026-01-31T00:00:00Z\"");
  } else if constexpr (Function<T>) {
    static_assert(is_value<T>, "a function is not a value: call it");
  } else if constexpr (PointerLike<T>) {
    static_assert(is_value<T>,
                  "a pointer is not a value: write *pointer; null is nullptr, and what may be "
                  "left out is a std::optional");
  } else if constexpr (std::same_as<T, Type> || std::same_as<T, KnownType>) {
    static_assert(is_value<T>, "a type constraint is not a value: pass it to .type(...)");
  } else if constexpr (std::same_as<T, Expansion>) {
    static_assert(is_value<T>,
                  "expand(...) is not a value: it can only be the last argument of a call");
  } else if constexpr (BlockLike<T>) {
    static_assert(is_value<T>,
                  "a body, or a block that nothing refers to, is not a value: add it with "
                  ".block(...); an object is written {{\"key\", value}}");
  } else if constexpr (UncopiedRange<T>) {
    static_assert(is_value<T>,
                  "this view changes while it is read, and cannot be copied: copy its elements "
                  "into a std::vector");
  } else if constexpr (TupleLike<T>) {
    static_assert(is_value<T>,
                  "a pair or tuple is not a value: a list is written List{a, b}, an object "
                  "{{\"key\", value}}");
  } else {
    static_assert(is_value<T>,
                  "this type is not a value: define emit_value(tfpp::ValueSink& sink, const T& t) "
                  "in its namespace, or write its members as {{\"name\", t.member}}");
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
