// SPDX-License-Identifier: BSL-1.0
#pragma once

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A sentence as a template argument, which g++ prints with the name of a function.
struct Remedy {
  char text[160];
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

/// Internal. Declares a member that cannot be called, not even for a type trait, and puts `remedy`
/// on the first line of the error. Clang prints nothing about a deleted function there, and the
/// traits of g++ take an unavailable function for a valid one.
#if defined(__clang__)
#define TFPP_MISTAKE(remedy, ...) \
  template <class = void>         \
  __attribute__((unavailable(remedy))) __VA_ARGS__
#else
#define TFPP_MISTAKE(remedy, ...)                                    \
  template <::tfpp::detail::Remedy = ::tfpp::detail::Remedy{remedy}> \
  __VA_ARGS__ = delete
#endif
