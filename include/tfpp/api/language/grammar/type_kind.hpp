// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The kinds of Terraform's types, and their spellings. Constraints, evaluated values and schemas
/// all use these.
///
///     type_kind("set") == TypeKind::set;  // true
///     type_word(TypeKind::boolean);       // "bool"
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
namespace tfpp::grammar {

/// The outermost kind of a type: `list` for a list of strings.
enum class TypeKind : std::uint8_t {
  any,  ///< Any type in a constraint, or a type that is not known.
  boolean,
  number,
  string,
  list,
  set,
  map,
  tuple,
  object,
  dynamic = any,  ///< What Terraform calls `any` outside of constraints.
};

/// The keyword of each `TypeKind`, in order.
inline constexpr std::string_view type_words[] = {"any", "bool", "number", "string", "list",
                                                  "set", "map",  "tuple",  "object"};

/// Returns the keyword of `kind` in a type constraint.
[[nodiscard]] constexpr std::string_view type_word(TypeKind kind) noexcept {
  return type_words[static_cast<std::size_t>(kind)];
}

/// Returns the kind whose keyword is `word`, or `any` if there is none.
[[nodiscard]] constexpr TypeKind type_kind(std::string_view word) noexcept {
  std::uint8_t kind = 0;
  for (const std::string_view each : type_words) {
    if (each == word) return static_cast<TypeKind>(kind);
    ++kind;
  }
  return TypeKind::any;
}

/// Returns true for a bool, number or string.
[[nodiscard]] constexpr bool is_primitive(TypeKind kind) noexcept {
  return kind >= TypeKind::boolean && kind <= TypeKind::string;
}
/// Returns true for a list, set or map, which have a single element type.
[[nodiscard]] constexpr bool is_collection(TypeKind kind) noexcept {
  return kind >= TypeKind::list && kind <= TypeKind::map;
}
/// Returns true for a list, set or tuple.
[[nodiscard]] constexpr bool is_sequence(TypeKind kind) noexcept {
  return kind == TypeKind::list || kind == TypeKind::set || kind == TypeKind::tuple;
}
/// Returns true for a map or object.
[[nodiscard]] constexpr bool has_keys(TypeKind kind) noexcept {
  return kind == TypeKind::map || kind == TypeKind::object;
}

}  // namespace tfpp::grammar
