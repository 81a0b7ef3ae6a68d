// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/fwd.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
namespace types {

/// The outermost keyword of a `KnownType`.
enum class Word : std::uint8_t {
  string,
  number,
  bool_,
  any,
  list,
  set,
  map,
  object,  ///< An object with unspecified attributes.
  tuple,   ///< A tuple with unspecified elements.
  splat,   ///< The result of `[*]`: a list whose traversal steps apply to each element.
  null,
};

}  // namespace types

/// A Terraform type that is known at compile time and can be a template argument. Converts to
/// `Type`.
///
///     constexpr KnownType ports = types::list(types::number);
///     ports.text()                  // list(number)
///     ports.is(types::Word::list)   // true
///     ports.element().is_scalar()   // true
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
struct KnownType {
  static constexpr std::size_t capacity = 48;
  /// Stored as a string, such as `list(number)`, so that it is readable in compiler errors.
  char spelling[capacity]{};

  friend constexpr bool operator==(const KnownType&, const KnownType&) = default;

  /// Returns the spelling, such as `list(number)`.
  [[nodiscard]] constexpr std::string_view text() const noexcept TFPP_LIFETIMEBOUND {
    return spelling;
  }

  /// Returns the outermost keyword: `Word::list` for `list(number)`.
  [[nodiscard]] constexpr types::Word word() const noexcept {
    using types::Word;
    switch (spelling[0]) {
      case 's':
        return spelling[1] == 't' ? Word::string : spelling[1] == 'e' ? Word::set : Word::splat;
      case 'n':
        return spelling[2] == 'm' ? Word::number : Word::null;
      case 'b':
        return Word::bool_;
      case 'l':
        return Word::list;
      case 'm':
        return Word::map;
      case 'o':
        return Word::object;
      case 't':
        return Word::tuple;
      default:
        return Word::any;
    }
  }
  /// Returns whether the outermost keyword is `which`.
  [[nodiscard]] constexpr bool is(types::Word which) const noexcept { return word() == which; }
  /// Returns true for a string, number or bool.
  [[nodiscard]] constexpr bool is_scalar() const noexcept { return word() <= types::Word::bool_; }

  /// Returns the element type. This type must be a collection.
  [[nodiscard]] constexpr KnownType element() const noexcept {
    KnownType out;
    const std::string_view all = text();
    const std::size_t open = all.find('(');
    for (std::size_t i = open + 1; i + 1 < all.size(); ++i) out.spelling[i - open - 1] = all[i];
    return out;
  }
  /// Returns the collection type `name(...)` whose elements have this type.
  /// @throws Error if the spelling does not fit in `capacity`. `Type` has no such limit.
  [[nodiscard]] constexpr KnownType inside(std::string_view name) const {
    const std::string_view inner = text();
    if (name.size() + inner.size() + 3 > capacity)
      throw Error("this type is too long for a KnownType; convert the element type to Type first");
    KnownType out;
    std::size_t at = 0;
    for (const char c : name) out.spelling[at++] = c;
    out.spelling[at++] = '(';
    for (const char c : inner) out.spelling[at++] = c;
    out.spelling[at] = ')';
    return out;
  }
};

/// Type constraints, named as in Terraform. type.hpp adds objects and tuples.
namespace types {

inline constexpr KnownType string{"string"};
inline constexpr KnownType number{"number"};
inline constexpr KnownType bool_{"bool"};
inline constexpr KnownType any{"any"};
/// An object with unspecified attributes. Valid only for `Ref`; use `types::object` to write a type
/// constraint.
inline constexpr KnownType any_object{"object"};
/// The type of a C++ range or a `List`. Not valid as a type constraint.
inline constexpr KnownType any_tuple{"tuple"};
/// The type of `nullptr`. Not valid as a type constraint.
inline constexpr KnownType null{"null"};

/// Returns the type of a list of `element`.
///
///     types::map(types::set(types::string))   // map(set(string))
///
/// @throws Error if the spelling exceeds 47 characters. Convert `element` to `Type` in that case.
[[nodiscard]] constexpr KnownType list(const KnownType& element) { return element.inside("list"); }
/// Returns the type of a set of `element`. Fails like `list`.
///
///     types::set(types::string)   // set(string)
[[nodiscard]] constexpr KnownType set(const KnownType& element) { return element.inside("set"); }
/// Returns the type of a map of `element`. Fails like `list`.
///
///     types::map(types::number)   // map(number)
[[nodiscard]] constexpr KnownType map(const KnownType& element) { return element.inside("map"); }

}  // namespace types
}  // namespace tfpp
