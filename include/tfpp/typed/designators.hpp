// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/typed/types.hpp>

#include <initializer_list>

/// The members of a generated struct that lists all arguments of a class as designators. A setter
/// takes the required arguments of a nested class in it, and a constructor uses it to recognize an
/// optional argument.
namespace tfpp {
inline namespace v1 {
namespace typed {

/// The first member. No value converts to it, so braces without designators keep their meaning.
struct ByName {
  ByName() = default;
};

/// An argument that is not required. Giving it a value does not compile.
struct NotRequired {
  NotRequired() = default;
  /// @cond
  // NOLINTBEGIN(google-explicit-constructor): any value must reach the error message.
  template <class V>
  NotRequired(const V& /*value*/) {
    use_setter<V>();
  }
  template <class V = void>
  NotRequired(std::initializer_list<detail::NotAMember> /*parts*/) {
    use_setter<V>();
  }
  template <class V = void>
  NotRequired(...) {
    use_setter<V>();
  }
  // NOLINTEND(google-explicit-constructor)
  /// @endcond
};

}  // namespace typed
}  // namespace v1
}  // namespace tfpp
