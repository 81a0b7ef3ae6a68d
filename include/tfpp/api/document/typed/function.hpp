// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/api/document/typed/argument.hpp>
#include <tfpp/api/document/typed/reference.hpp>

/// Support for generated provider functions.
namespace tfpp::typed {

/// Checks one argument for the variadic parameter `Parameter`. It may also be `expand(list)`.
///
///     variadic<Parameter>(values)...  // in the call that a generated function builds
template <class Parameter, class V>
auto variadic(const V& argument) {
  if constexpr (detail::is_expansion<V>) {
    return argument;
  } else {
    return Parameter(argument, Location::current()).value();
  }
}

}  // namespace tfpp::typed
