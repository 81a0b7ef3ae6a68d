// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/expr/static_type.hpp>
#include <tfpp/impl/document/model/body_store.hpp>

#include <concepts>
#include <source_location>
#include <string_view>
#include <type_traits>
#include <utility>

/// @private The remedy for an optional argument in braces.
#define TFPP_USE_SETTER                                                                      \
  "this argument is optional; pass each optional one to its setter: Class(...).name(x), or " \
  "replace the braces of a block with [](auto& it) { it.required(x).name(y); }"
/// @private The remedy for designators where a typed argument or nested block is expected.
#define TFPP_NOT_IN_BRACES                                                                  \
  "only required arguments go in braces; pass the nested class, or [](auto& it) { "         \
  "it.name(x); }; for a map, write {{key, value}}, or Object{{key, value}} inside a list; " \
  "call an attribute: a.id()"

/// @private `TFPP_NAMED_REMEDY` and `TFPP_REFUSED_BY` enclose a constructor whose error must name
/// the class. Clang omits the class of an unavailable constructor, so it gets a definition that
/// fails instead.
#if TFPP_SHOWS_DELETED
#define TFPP_NAMED_REMEDY TFPP_REMEDY
#define TFPP_REFUSED_BY(initializer, failure) = delete
#else
#define TFPP_NAMED_REMEDY(text) template <class = void>
// NOLINTNEXTLINE(bugprone-macro-parentheses): an initializer takes none.
#define TFPP_REFUSED_BY(initializer, failure) : initializer { failure; } \
  static_assert(true)
#endif

/// The types of a schema as C++ types, and the test of whether a C++ value fits them.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion
namespace tfpp {

class Variable;

namespace detail {

/// Returns `word(element)`, or `word(any)` if that is too long for a `KnownType`.
constexpr KnownType collection_type(std::string_view word, KnownType element) {
  const bool is_too_long = word.size() + element.text().size() + 3 > KnownType::capacity;
  return (is_too_long ? types::any : element).inside(word);
}

}  // namespace detail

/// The vocabulary of generated headers, which call this namespace `tf`.
namespace typed {

using Location = std::source_location;
using detail::Blank;

/// The schema type `string`.
struct String {
  static constexpr KnownType type = types::string;
};
/// The schema type `number`.
struct Number {
  static constexpr KnownType type = types::number;
};
/// The schema type `bool`.
struct Bool {
  static constexpr KnownType type = types::bool_;
};
/// The type of an attribute that may have any type.
struct Any {
  static constexpr KnownType type = types::any;
};
/// A tuple whose element types are not checked.
struct Tuple {
  static constexpr KnownType type = types::any_tuple;
};

/// The schema type `list(T)`.
template <class T>
struct List {
  using Element = T;
  static constexpr KnownType type = detail::collection_type("list", T::type);
};
/// The schema type `set(T)`.
template <class T>
struct Set {
  using Element = T;
  static constexpr KnownType type = detail::collection_type("set", T::type);
};
/// The schema type `map(T)`.
template <class T>
struct Map {
  using Element = T;
  static constexpr KnownType type = detail::collection_type("map", T::type);
};

/// An object that the generated class `C` builds.
template <class C>
struct Object {
  using Builder = C;
  static constexpr KnownType type = types::any_object;
};

/// An object that the generated class `R` refers to.
template <class R>
struct Attributes {
  static constexpr KnownType type = types::any_object;
};

/// What a schema says about an argument or a nested block, apart from its type.
enum Flag : unsigned {
  required = 1U << 0,
  nullable = 1U << 1,    ///< A required argument may be null.
  single = 1U << 2,      ///< There is at most one block.
  labeled = 1U << 3,     ///< The blocks form a map, so each has a key.
  overloaded = 1U << 4,  ///< Another overload takes designators.
  inner = 1U << 5,       ///< An element in the braces of a list.
};

/// @cond
template <const char* Name, class T, unsigned Flags = 0, class Owner = void>
class Argument;
/// @endcond

// The message of a static_assert cannot contain a template argument. An unavailable function puts
// both the argument's name and a sentence on the first line of the error.
/// @cond

template <const char* Name, class Expected, class Found>
TFPP_UNAVAILABLE("Terraform cannot convert this value to the argument's type")
void wrong_type();
template <const char* Name>
TFPP_UNAVAILABLE(
    "this argument is required; pass it to the constructor, in alphabetical order; for an empty "
    "value, write List{} or Object{}")
void missing();
template <const char* Name>
TFPP_UNAVAILABLE("a required argument cannot be null or optional")
void not_nullable();
template <const char* Name>
TFPP_UNAVAILABLE("this attribute is read-only and cannot be set")
void read_only();
template <const char* Name, class Expected, class Found>
TFPP_UNAVAILABLE(
    "expected the nested class, a function such as [](auto& it) { it.name(x); }, or "
    "dynamic_blocks(...); only required arguments go in braces")
void not_a_block();
template <const char* Name>
TFPP_UNAVAILABLE("at most one such block is allowed")
void too_many();
template <const char* Name>
TFPP_UNAVAILABLE("these blocks form a map; pass a key before the block")
void needs_key();
template <const char* Name>
TFPP_UNAVAILABLE("take the parameter by reference: [](auto& block) { ... }")
void fills_a_copy();
template <const char* Name>
TFPP_UNAVAILABLE("omit the braces, or write {{key, value}} for a map, or List{a, b} for objects")
void not_a_list();
/// @endcond

}  // namespace typed

namespace detail {

class TypedObject;

template <class T>
concept CollectionType = requires { typename T::Element; };
template <class T>
concept BuiltType = requires { typename T::Builder; };
/// A list, set or map of objects that have a generated class.
template <class T>
concept BuiltCollection = CollectionType<T> && BuiltType<typename T::Element>;

template <class T>
concept SequenceType = CollectionType<T> && !T::type.is(types::Word::map);
/// An object without required arguments. Instantiating its `tfpp_advice` prints how to fill it.
template <class T>
concept AdvisedType = std::is_class_v<typename T::Builder::tfpp_advice>;
/// A collection whose parts may have braces of their own.
template <class T>
concept NestedType = CollectionType<typename T::Element> || BuiltCollection<T>;
/// A list or set of objects that have required arguments, and so take designators.
template <class T>
concept DesignatedList =
    NestedType<T> && SequenceType<T> && std::is_class_v<typename T::Element::Builder::tfpp_braces>;

/// Returns false if the C++ type `V` shows that Terraform cannot convert its values to `T`.
template <class V, class T>
consteval bool fits_type() {
  if constexpr (!std::same_as<V, Bare<V>>) {
    return fits_type<Bare<V>, T>();
  } else if constexpr (std::derived_from<V, TypedObject> && BuiltType<T>) {
    return std::derived_from<V, typename T::Builder>;
  } else if constexpr (std::derived_from<V, BodyStore>) {
    // Any block but a variable stands for an object, or for a collection of instances.
    return Referable<V> && (std::derived_from<V, Variable> || !T::type.is_scalar());
  } else if constexpr (!converts(static_type<V>(), T::type)) {
    return false;
  } else if constexpr (!HasKnownType<V> && !EmitsValue<V>) {
    if constexpr (OptionalLike<V>) {
      return fits_type<std::remove_cvref_t<decltype(*std::declval<const V&>())>, T>();
    } else if constexpr (CollectionType<T> && KeyedRange<V>) {
      return fits_type<MappedOf<V>, typename T::Element>();
    } else if constexpr (CollectionType<T> && Range<V>) {
      return fits_type<ElementOf<V>, typename T::Element>();
    }
  }
  return true;
}

}  // namespace detail
}  // namespace tfpp
