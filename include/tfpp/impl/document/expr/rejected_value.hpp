// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/expr/value_shape.hpp>

#include <concepts>
#include <initializer_list>
#include <source_location>
#include <string_view>
#include <type_traits>

/// Compile-time errors for C++ types that do not convert to a value. Each message is designed to be
/// the first error that the compiler prints.
namespace tfpp::detail {

class BodyStore;

/// Always false. It depends on `T`, so the compiler names the offending type.
template <class... T>
inline constexpr bool is_value = false;

/// An element in braces that is not an object member. Everything converts to it, so malformed
/// braces select a constructor that can explain the mistake.
struct NotAMember {
  template <class T>
  NotAMember(const T& /*part*/) noexcept {}  // NOLINT(google-explicit-constructor)
  NotAMember(std::initializer_list<NotAMember> /*parts*/) noexcept {}
};

/// Like `NotAMember`, for a class that must remain copyable with braces: `Object tags{others}`.
template <class Copied>
struct NotAMemberOf {
  template <class T>
    requires(!std::derived_from<T, Copied>)
  NotAMemberOf(const T& /*part*/) noexcept {}  // NOLINT(google-explicit-constructor)
  NotAMemberOf(std::initializer_list<NotAMember> /*parts*/) noexcept {}
};

template <class T>
void reject_braces() {
  static_assert(is_value<T>,
                "braces always create an object, and an object member needs a key and a value, as "
                "in {{\"key\", value}}; for a list, write "
                "List{\"a\", \"b\"}; for a single value, omit the braces");
}

/// What an omitted designator of a generated class refers to.
struct MemberWithoutValue {};
inline constexpr MemberWithoutValue member_without_value{};

/// The default value of a braced member, which rejects a key without a value. It must be no error
/// to ask whether a member is constructible from a string, as the conversion operator of
/// nlohmann::json does.
#if TFPP_REEVALUATES_INITIALIZERS
// An error in the member's own file would always be fatal, so only the evaluation at a use fails.
// A failure inside a type trait would turn the lambda that asks into an immediate function.
template <bool>
consteval const char* an_object_member_needs_a_key_and_a_value(
    std::source_location use = std::source_location::current()) {
  const std::string_view file = use.file_name();
  if (file.ends_with("expr/value_view.hpp") || file.ends_with("/type_traits") ||
      file.contains("/__type_traits/"))
    return nullptr;
  throw Error(R"(write {"key", value}; for a list, write List{"a", "b"})");
}
#else
template <bool>
const char* an_object_member_needs_a_key_and_a_value() = delete;
#endif

template <class T>
concept DurationLike = requires(const T& t) {
  typename T::rep;
  typename T::period;
  t.count();
};
template <class T>
concept TimePointLike = requires(const T& t) { t.time_since_epoch(); };
template <class T>
concept PointerLike = std::is_pointer_v<T> || std::is_member_pointer_v<T> || requires(const T& t) {
  t.get();
  t.operator->();
};
template <class T>
concept TupleLike = requires { std::tuple_size<T>::value; };
/// A block or a body. It is a value only if it is also `Referable`.
template <class T>
concept BlockLike = std::is_convertible_v<const T*, const BodyStore*>;
template <class T>
concept Function = std::is_function_v<std::remove_pointer_t<T>> || requires { &T::operator(); };

template <class T>
using CharacterOf = std::remove_cv_t<std::remove_pointer_t<std::decay_t<T>>>;

template <class T>
concept CharacterRange = Range<T> && text::Character<ElementOf<T>>;

template <class T, bool Expressions>
void reject_value() {
  if constexpr (!Expressions && (std::derived_from<T, Expr> || Referable<T>)) {
    static_assert(is_value<T>,
                  "Terraform reads this literally: expressions and block references are not "
                  "allowed here; pass a literal value");
  } else if constexpr (!Expressions && std::same_as<T, ValueView>) {
    static_assert(is_value<T>,
                  "a ValueView may hold an expression, which is not allowed here; take a "
                  "LiteralView as the parameter");
  } else if constexpr (std::same_as<T, Sameness>) {
    static_assert(is_value<T>,
                  "C++ has compared these blocks or values, so Terraform would get a constant: "
                  "write a.ref() == b.ref() or to_expr(a) == to_expr(b), or bool(a == b) if you "
                  "mean the constant");
  } else if constexpr (text::Character<T>) {
    static_assert(is_value<T>,
                  "a character is neither a string nor a number: write \"c\" for a string, or "
                  "static_cast<int>(c) for its code");
  } else if constexpr (text::Character<CharacterOf<T>> || CharacterRange<T>) {
    static_assert(is_value<T>,
                  "strings must be UTF-8 char strings: convert wchar_t, char8_t, char16_t and "
                  "char32_t strings, and ranges of characters, to std::string first");
  } else if constexpr (std::is_enum_v<T>) {
    static_assert(is_value<T>,
                  "an enum is not a value: include <tfpp/structs.hpp> to write its name, pass a "
                  "string or static_cast<int>(e), or define "
                  "emit_value(tfpp::ValueSink&, E) in the enum's namespace; if it has a tag_invoke "
                  "for Boost.JSON, pass boost::json::value_from(e)");
  } else if constexpr (DurationLike<T>) {
    static_assert(is_value<T>,
                  "a std::chrono duration has no standard format in Terraform: pass d.count() or a "
                  "string such as \"30s\", whichever the argument expects");
  } else if constexpr (TimePointLike<T>) {
    static_assert(is_value<T>,
                  "a std::chrono time point has no standard format in Terraform: pass a string "
                  "such as \"2026-01-31T00:00:00Z\"");
  } else if constexpr (Function<T>) {
    static_assert(is_value<T>, "a function is not a value: call it");
  } else if constexpr (PointerLike<T>) {
    static_assert(is_value<T>,
                  "a pointer is not a value: write *pointer; use nullptr for null, or "
                  "std::optional for a value that may be omitted");
  } else if constexpr (std::same_as<T, Type> || std::same_as<T, KnownType>) {
    static_assert(is_value<T>,
                  "a type constraint is not a value: pass it to .type(...) or fn::convert");
  } else if constexpr (std::same_as<T, Expansion>) {
    static_assert(is_value<T>,
                  "expand(...) is not a value: it can only be the last argument of a call");
  } else if constexpr (std::is_convertible_v<const T*, const Document*>) {
    static_assert(is_value<T>,
                  "a Document is not a value: to_json returns its text, and "
                  "boost::json::value_from its tree");
  } else if constexpr (BlockLike<T>) {
    static_assert(is_value<T>,
                  "a body or a block without a reference is not a value: add it with .block(...); "
                  "for an object, write {{\"key\", value}}; for Boost.JSON, add the block to a "
                  "Document, and pass that to boost::json::value_from");
  } else if constexpr (requires(const T& t) { t.if_object(); }) {
    static_assert(is_value<T>, "include <tfpp/json.hpp> to pass a Boost.JSON value");
  } else if constexpr (OnlyIterable<T>) {
    static_assert(is_value<T>,
                  "this type can be iterated, but is not a list: convert it to a string, or define "
                  "emit_value(tfpp::ValueSink& sink, const T& t) in its namespace");
  } else if constexpr (requires { requires std::is_const_v<typename T::first_type>; }) {
    static_assert(is_value<T>,
                  "the key of a map must be a string or an integer; for an enum, include "
                  "<tfpp/structs.hpp> to write its name");
  } else if constexpr (TupleLike<T>) {
    static_assert(is_value<T>,
                  "a pair or tuple is not a value: for a list, write List{a, b}; for an object, "
                  "write {{\"key\", value}}");
  } else {
    static_assert(is_value<T>,
                  "this type is not a value: define emit_value(tfpp::ValueSink& sink, const T& t) "
                  "in its namespace, write its members as {{\"name\", t.member}}, or include "
                  "<tfpp/structs.hpp> if it is a plain struct; if it has a tag_invoke for "
                  "Boost.JSON, write set(\"x\", boost::json::value_from(t))");
  }
}

}  // namespace tfpp::detail
