// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The keywords of type constraints: one for each `TypeKind`, and `optional`.
///
///     is_collection(type_keyword("set"));  // true
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints
namespace tfpp::detail {

/// A keyword of a type constraint. `none` stands for any other word.
enum class TypeKeyword : std::uint8_t {
  none,
  string,
  number,
  boolean,
  any,
  list,
  set,
  map,
  tuple,
  object,
  optional
};

/// Returns the keyword spelled `word`, or `TypeKeyword::none`.
[[nodiscard]] constexpr TypeKeyword type_keyword(std::string_view word) noexcept {
  using enum TypeKeyword;
  if (word == "optional") return optional;
  constexpr TypeKeyword of_kind[] = {any, boolean, number, string, list, set, map, tuple, object};
  const grammar::TypeKind kind = grammar::type_kind(word);
  return word == grammar::type_word(kind) ? of_kind[static_cast<std::size_t>(kind)] : none;
}

/// Returns whether `keyword` is a complete type without arguments.
[[nodiscard]] constexpr bool is_complete_type(TypeKeyword keyword) noexcept {
  return keyword == TypeKeyword::string || keyword == TypeKeyword::number ||
         keyword == TypeKeyword::boolean || keyword == TypeKeyword::any;
}

/// Returns whether `keyword` takes a single element type.
[[nodiscard]] constexpr bool is_collection(TypeKeyword keyword) noexcept {
  return keyword == TypeKeyword::list || keyword == TypeKeyword::set || keyword == TypeKeyword::map;
}

}  // namespace tfpp::detail
