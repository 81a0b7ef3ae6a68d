// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/types.hpp>
#include <tfpp/body.hpp>

#include <string>
#include <string_view>
#include <utility>

/// The base classes of nested blocks and nested attributes, and the ways to fill them.
namespace tfpp {

/// The result of `dynamic_blocks`.
template <class F>
struct DynamicBlocks {
  Value for_each;
  F fill;
  std::string iterator;
};

/// Makes Terraform generate one nested block per element of `for_each`. Pass the result to the
/// setter of any nested block in a generated class.
///
///     .disk(dynamic_blocks(var("sizes"), [](auto& disk, const Iterator& it) { disk.size(it.value); }))
///     // "dynamic": {"disk": {"for_each": "${var.sizes}", "content": {"size": "${disk.value}"}}}
///
/// Terraform has no `dynamic` for nested attributes, so their setters write a `for` expression. In
/// a map, each block or object gets the key of its element.
///
/// @param fill called once, with the nested class and the iterator
/// @param iterator the iterator's name in a `dynamic` block; by default, the block type
/// @throws Error for any `for_each` that `Value` rejects.
/// @see https://developer.hashicorp.com/terraform/language/expressions/dynamic-blocks
template <class F>
[[nodiscard]] DynamicBlocks<F> dynamic_blocks(const ValueView& for_each, F fill,
                                              std::string_view iterator = {}) {
  return {Value(for_each), std::move(fill), std::string(iterator)};
}

namespace detail {

template <class T>
inline constexpr bool is_dynamic_blocks = false;
template <class F>
inline constexpr bool is_dynamic_blocks<DynamicBlocks<F>> = true;

/// Returns whether an item is the argument `name`, a block of that type, or a `dynamic` for it.
bool provides(ItemRef item, std::string_view name) noexcept;

/// Returns the first item of a body that provides `name`, or a null cursor.
ItemRef find_provided(const BodyStore& body, std::string_view name);

/// Returns the value of an object's member, or a null cursor.
ValueRef find_provided(const Object& object, std::string_view name) noexcept;

/// The part of `typed::NestedObject` that does not depend on the generated class.
class TypedObject {
 public:
  static constexpr KnownType known_type = types::any_object;

  /// Returns the attributes that have been set.
  [[nodiscard]] Object& untyped() & noexcept TFPP_LIFETIMEBOUND { return object_; }
  [[nodiscard]] Object untyped() && noexcept { return std::move(object_); }
  [[nodiscard]] const Object& untyped() const& noexcept TFPP_LIFETIMEBOUND { return object_; }

 private:
  Object object_{};
};

/// Emits an object, with null for each of the space-separated `names` that it lacks.
void emit_with_nulls(ValueSink& sink, Object object, std::string_view names);

/// Throws unless a body or object has all of the space-separated `names`.
void require_all(const BodyStore& filled, std::string_view names, std::string_view owner,
                 typed::Location where);
void require_all(const Object& filled, std::string_view names, std::string_view owner,
                 typed::Location where);

/// Unlike `std::invocable`, this adds few lines to an error inside the function.
template <class F, class C>
concept Fills = requires(const F& fill, C& nested) { fill(nested); };

/// Returns a nested class that `fill` has filled. The compiler cannot see which setters a function
/// calls, so this checks the required arguments at run time.
template <const char* Name, class C, class F, class... More>
C filled(typed::Location where, const F& fill, const More&... more) {
  if constexpr (takes_copy<F, C, const More&...>()) typed::fills_a_copy<Name>();
  C nested = [] {
    if constexpr (requires { typename C::Required; }) {
      return C(Blank());
    } else {
      return C();
    }
  }();
  fill(nested, more...);
  require_all(nested.untyped(), C::tfpp_required, Name, where);
  return nested;
}

}  // namespace detail

namespace typed {

/// The base of every generated class that has a body. It is an `Untyped`, such as a `Resource` or a
/// `Body`, whose setters return the generated class.
///
///     aws::Instance("web").comment("Public.").ami("ami-1")  // comment returns an aws::Instance&
///
/// @tparam Derived The generated class, which makes this base depend on its template parameter.
template <class Derived, class Untyped = Body>
class TypedBody : public Untyped {
 public:
  using Untyped::Untyped;

  /// The space-separated names that a function must set if it fills this class.
  static constexpr const char* tfpp_required = "";

  /// Returns this object as its untyped base, whose members no schema name can hide.
  ///
  ///     zone.untyped().comment("Do not edit.");  // "//": "Do not edit."
  [[nodiscard]] Untyped& untyped() & noexcept TFPP_LIFETIMEBOUND { return *this; }
  [[nodiscard]] Untyped untyped() && noexcept { return static_cast<Untyped&&>(*this); }
  [[nodiscard]] const Untyped& untyped() const& noexcept TFPP_LIFETIMEBOUND { return *this; }
};

/// The base of a generated class for an object value. Its values can have comments, but it has no
/// `comment`.
template <class Derived>
class NestedObject : public detail::TypedObject {
 public:
  /// The space-separated names that a function must set if it fills this class.
  static constexpr const char* tfpp_required = "";
  /// The attributes that JSON syntax does not let you omit. They are null unless they are set.
  static constexpr const char* tfpp_nulls = "";

  /// Lets `object` be passed as a value, by emitting it to `sink`. Unset attributes that JSON
  /// syntax requires are null.
  ///
  ///     Locals().set("rule", rule)  // rule is an object of a generated class
  friend void emit_value(ValueSink& sink, const NestedObject& object) {
    detail::emit_with_nulls(sink, object.untyped(), Derived::tfpp_nulls);
  }
};

}  // namespace typed
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/typed/nested.ipp>
#endif
