// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>
#include <string_view>

/// The keywords of type constraints, and the strings that convert to a bool.
///
///     is_collection(type_keyword("set"));  // true
///     converts_to_bool("yes");             // false
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints
namespace tfpp {
inline namespace v1 {
namespace grammar {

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
  if (word == "string") return TypeKeyword::string;
  if (word == "number") return TypeKeyword::number;
  if (word == "bool") return TypeKeyword::boolean;
  if (word == "any") return TypeKeyword::any;
  if (word == "list") return TypeKeyword::list;
  if (word == "set") return TypeKeyword::set;
  if (word == "map") return TypeKeyword::map;
  if (word == "tuple") return TypeKeyword::tuple;
  if (word == "object") return TypeKeyword::object;
  if (word == "optional") return TypeKeyword::optional;
  return TypeKeyword::none;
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

/// Returns whether Terraform converts a string to `true`, as it does `"true"` and `"1"`.
[[nodiscard]] constexpr bool converts_to_true(std::string_view text) noexcept {
  return text == "true" || text == "1";
}
/// Returns whether Terraform converts a string to `false`, as it does `"false"` and `"0"`.
[[nodiscard]] constexpr bool converts_to_false(std::string_view text) noexcept {
  return text == "false" || text == "0";
}
/// Returns whether Terraform accepts a string where it expects a bool.
[[nodiscard]] constexpr bool converts_to_bool(std::string_view text) noexcept {
  return converts_to_true(text) || converts_to_false(text);
}

}  // namespace grammar
}  // namespace v1
}  // namespace tfpp
