// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/types.hpp>

#include <initializer_list>

/// @private Declares the designator of an optional argument. As a reference, which is never read,
/// it spares the compiler a class for each argument that is left out.
#define TFPP_OPTIONAL(name)                                \
  const ::tfpp::typed::Optional<Base::names::name>& name = \
      reinterpret_cast<decltype(name)>(::tfpp::detail::member_without_value)

/// The members of a generated struct that lists all arguments of a class as designators. A setter
/// takes the required arguments of a nested class in it. A constructor uses it to recognize an
/// optional argument, and to take a required block as bare designators.
namespace tfpp::typed {

/// The first member. No value converts to it, so braces without designators keep their meaning.
struct ByName {
  ByName() = default;
};

/// @private The optional argument `Name`. Giving it a value does not compile. With g++, the
/// error comes from the call and not from a function body, so it precedes any about the
/// designators' order.
template <const char* Name>
struct Optional {
  // NOLINTBEGIN(google-explicit-constructor): any value must reach the error message.
  /// @cond
#if !TFPP_SHOWS_DELETED
  template <class V>
  Optional(const V& /*value*/) {
    static_assert(detail::is_value<Optional, V>, TFPP_USE_SETTER);
  }
  Optional(std::initializer_list<detail::NotAMember> /*parts*/) : Optional(0) {}
#endif
  TFPP_NAMED_REMEDY(TFPP_USE_SETTER) Optional(...) TFPP_REFUSED_BY(Optional(0), );
  // NOLINTEND(google-explicit-constructor)
  /// @endcond
};

/// @private A required block that is passed as its class, a function or a range, and not as
/// designators. Only an aggregate takes designators, and no aggregate takes a function, so each
/// mixture of the two needs its own struct. This member cannot be omitted, so exactly one of those
/// structs fits a call.
template <class Pending>
struct Given : Pending {
  template <class V>
  // NOLINTNEXTLINE(google-explicit-constructor): implicit conversion is the purpose of this type.
  Given(const V& value, Location where = Location::current()) : Pending(value, where) {}

  /// Returns the member of `Required`, as the generated structs do.
  template <class>
  [[nodiscard]] const Pending& tfpp_as(Location /*where*/) const {
    return *this;
  }
};

}  // namespace tfpp::typed
