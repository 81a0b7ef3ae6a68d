// SPDX-License-Identifier: BSL-1.0
#pragma once

// Deduces the Terraform type of a C++ type at compile time.
// See https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion

#include <tfpp/expr/known_type.hpp>
#include <tfpp/expr/value_view.hpp>

#include <concepts>
#include <cstddef>
#include <type_traits>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A class that declares the Terraform type of its values.
template <class T>
concept HasKnownType = requires {
  { T::known_type } -> std::convertible_to<KnownType>;
};

/// Returns the Terraform type of values of the C++ type `T`, or `any` if it is unknown.
template <class T>
consteval KnownType static_type() {
  if constexpr (HasKnownType<T>) {
    return T::known_type;
  } else if constexpr (std::same_as<T, bool>) {
    return types::bool_;
  } else if constexpr (text::Integer<T> || text::Real<T> || std::same_as<T, Number>) {
    return types::number;
  } else if constexpr (std::same_as<T, std::nullptr_t>) {
    return types::null;
  } else if constexpr (std::derived_from<T, Expr> || EmitsValue<T> || Referable<T> ||
                       !(TextLike<T> || PathLike<T> || OptionalLike<T> || Range<T>)) {
    return types::any;
  } else if constexpr (TextLike<T> || PathLike<T>) {
    return types::string;
  } else if constexpr (OptionalLike<T>) {
    return static_type<std::remove_cvref_t<decltype(*std::declval<const T&>())>>();
  } else if constexpr (KeyedRange<T>) {
    return types::any_object;
  } else {
    return types::any_tuple;
  }
}

/// Returns false if the types alone show that Terraform cannot convert `from` to `to`.
constexpr bool converts(KnownType from, KnownType to) noexcept {
  using types::Word;
  while (true) {
    if (from.is(Word::any) || from.is(Word::null) || to.is(Word::any)) return true;
    const bool from_sequence = from.is(Word::list) || from.is(Word::set) || from.is(Word::splat);
    switch (to.word()) {
      case Word::string:
        return from.is_scalar();
      case Word::number:
      case Word::bool_:
        return from == to || from == types::string;
      case Word::list:
      case Word::set:
      case Word::splat:
        if (!from_sequence) return from.is(Word::tuple);
        break;
      case Word::map:
        if (!from.is(Word::map)) return from.is(Word::object);
        break;
      case Word::object:
        return from.is(Word::object) || from.is(Word::map);
      default:
        return from_sequence || from.is(Word::tuple);
    }
    from = from.element();
    to = to.element();
  }
}

/// Returns whether a value of type `T` can be interpolated into a template.
template <class T>
consteval bool has_text() {
  constexpr KnownType type = static_type<T>();
  return !type.is(types::Word::null) && converts(type, types::string);
}

template <class T>
consteval void check_template_operand() {
  static_assert(has_text<T>(),
                "operand_is_not_a_string: a template can interpolate only strings, numbers and "
                "bools; convert a collection or object with fn::join or fn::jsonencode, or use "
                ".as<types::any>() to skip this check");
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
