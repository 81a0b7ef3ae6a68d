// SPDX-License-Identifier: BSL-1.0
#pragma once

// Deduces the Terraform type of a C++ type at compile time.
// See https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion

#include <tfpp/api/document/expr/known_type.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <concepts>
#include <cstddef>
#include <type_traits>
#include <utility>

namespace tfpp::detail {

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

/// Returns the kind of a type's values. A splat is a list, and null fits any type.
constexpr grammar::TypeKind known_kind(const KnownType& type) noexcept {
  using enum grammar::TypeKind;
  constexpr grammar::TypeKind of_word[] = {string, number, boolean, any,  list, set,
                                           map,    object, tuple,   list, any};
  return of_word[static_cast<std::size_t>(type.word())];
}

/// Returns false if the types alone show that Terraform cannot convert `from` to `to`.
constexpr bool converts(KnownType from, KnownType to) noexcept {
  using grammar::TypeKind;
  while (true) {
    const TypeKind given = known_kind(from);
    const TypeKind wanted = known_kind(to);
    if (given == TypeKind::any) return true;
    if (wanted == TypeKind::any) return to.is(types::Word::any);
    // `any_tuple` stands for every sequence.
    if (wanted == TypeKind::tuple) return grammar::is_sequence(given);
    if (!kind_converts(given, wanted)) return false;
    if (!grammar::is_collection(given) || !grammar::is_collection(wanted)) return true;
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

}  // namespace tfpp::detail
