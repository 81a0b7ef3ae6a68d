// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/typed/types.hpp>

#include <initializer_list>

/// The members of a generated struct that lists all arguments of a class as designators. A setter
/// takes the required arguments of a nested class in it. A constructor uses it to recognize an
/// optional argument, and to take a required block as bare designators.
namespace tfpp {
inline namespace v1 {
namespace typed {

/// The first member. No value converts to it, so braces without designators keep their meaning.
struct ByName {
  ByName() = default;
};

/// Internal. The `Owner` for a `Class` that has no required arguments to show.
template <class Class>
struct NothingRequired {
  static void tfpp_usage() { static_assert(detail::is_value<Class>, TFPP_USE_SETTER); }
};

/// Internal. An argument that is not required. Giving it a value does not compile, and the
/// generated class `Owner` shows its call. That is one error, however many such arguments there
/// are.
template <class Owner, bool IgnoresEmptyBraces = false>
struct Unexpected {
  // NOLINTBEGIN(google-explicit-constructor): any value must reach the error message.
  /// Stands for an argument that is left out.
  Unexpected(ByName /*first*/) {}
  /// @cond
  Unexpected() {
    if constexpr (!IgnoresEmptyBraces) Owner::tfpp_usage();
  }
  template <class V>
  Unexpected(const V& /*value*/) {
    Owner::tfpp_usage();
  }
  template <class = void>
  Unexpected(std::initializer_list<detail::NotAMember> /*parts*/) {
    Owner::tfpp_usage();
  }
  TFPP_MISTAKE(TFPP_USE_SETTER, Unexpected(...));
  // NOLINTEND(google-explicit-constructor)
  /// @endcond
};

/// What the classes of releases up to 0.5 have in place of `Unexpected`.
using NotRequired = Unexpected<NothingRequired<void>, true>;

/// Internal. A required block that is passed as its class, a function or a range, and not as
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

}  // namespace typed
}  // namespace v1
}  // namespace tfpp
