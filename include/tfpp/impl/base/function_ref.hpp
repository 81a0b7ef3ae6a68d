// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <concepts>
#include <type_traits>

namespace tfpp::detail {

template <class Signature>
class FunctionRef;

/// Refers to a callable that outlives it. A template in a public header passes the user's function
/// on in this form, so that the rest of its work is compiled only once.
template <class Result, class... Arguments>
class FunctionRef<Result(Arguments...)> {
 public:
  // NOLINTBEGIN(google-explicit-constructor,bugprone-forwarding-reference-overload)
  template <class F>
  FunctionRef(F&& function) noexcept
    requires(!std::same_as<std::remove_cvref_t<F>, FunctionRef>)
      : function_(&function), call_(&call<std::remove_reference_t<F>>) {}
  // NOLINTEND(google-explicit-constructor,bugprone-forwarding-reference-overload)

  // NOLINTNEXTLINE(performance-unnecessary-value-param): the signature decides.
  Result operator()(Arguments... arguments) const { return call_(function_, arguments...); }

 private:
  template <class F>
  static Result call(const void* function, Arguments... arguments) {
    // NOLINTNEXTLINE(performance-unnecessary-value-param): the signature decides.
    return static_cast<Result>((*const_cast<F*>(static_cast<const F*>(function)))(arguments...));
  }

  const void* function_;
  Result (*call_)(const void*, Arguments...);
};

}  // namespace tfpp::detail
