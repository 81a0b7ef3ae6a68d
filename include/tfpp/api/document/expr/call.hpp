// SPDX-License-Identifier: BSL-1.0
#pragma once

// Function calls by name, and argument expansion. The built-in functions are in functions.hpp.

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/document/expr/value_view.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <string_view>

namespace tfpp {

/// A list to be expanded into the final arguments of a call. Created by `expand`.
struct Expansion {
  Expr list;
};

/// Passes each element of a list, tuple or set as a separate argument.
///
///     fn::max(expand(var("sizes")))      // max(var.sizes...)
///     call("f", 1, expand(List{2, 3}))   // f(1, [2, 3]...)
///
/// Compiles only as the last argument of `call` or of a variadic function in `fn`.
/// @see https://developer.hashicorp.com/terraform/language/expressions/function-calls
[[nodiscard]] inline Expansion expand(const ValueView& list) { return {detail::to_operand(list)}; }

namespace detail {

template <class T>
inline constexpr bool is_expansion = std::same_as<T, Expansion>;

template <class... Arguments>
consteval bool expands_last() {
  bool last = false;
  ((last = is_expansion<Arguments>), ...);
  return last;
}

template <class T>
ValueView argument_view(const T& argument) {
  if constexpr (is_expansion<T>) {
    return argument.list;
  } else {
    return argument;
  }
}

Expr call(std::string_view name, std::initializer_list<const ValueView*> fixed,
          const ValueView* more = nullptr, std::size_t more_count = 0, bool expands = false);

template <class... More>
Expr call_variadic(std::string_view name, std::initializer_list<const ValueView*> fixed,
                   const More&... more) {
  constexpr bool expands = expands_last<More...>();
  static_assert((std::size_t{is_expansion<More>} + ... + 0U) == std::size_t{expands},
                "expand(...) can only be the last argument of a call");
  const ValueView views[] = {argument_view(more)..., ValueView(nullptr)};
  return call(name, fixed, views, sizeof...(More), expands);
}

void check_function_name(std::string_view name);

}  // namespace detail

/// Builds a call to the function `name` with `arguments`. Use it for provider functions and for
/// functions that are not in `fn` yet. The last argument may be `expand(list)`.
///
///     call("provider::aws::arn_parse", var("arn"))   // provider::aws::arn_parse(var.arn)
///
/// @throws Error if `name` is not an identifier or several identifiers joined by `::`.
/// @see https://developer.hashicorp.com/terraform/language/expressions/function-calls
template <class... Arguments>
[[nodiscard]] Expr call(std::string_view name, const Arguments&... arguments) {
  detail::check_function_name(name);
  return detail::call_variadic(name, {}, arguments...);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/call.ipp>
#endif
