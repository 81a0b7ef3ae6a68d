// SPDX-License-Identifier: BSL-1.0
#pragma once

// Implements operators, conditionals and traversal steps, and converts values to expressions.

#include <tfpp/api/document/expr/expr.hpp>

#include <string>

namespace tfpp {

/// Builds the conditional `condition ? yes : no`. Terraform converts both results to a common type.
///
///     cond(var("env") == "prod", 3, 1)   // var.env == "prod" ? 3 : 1
///
/// @throws Error if an operand is NaN or infinite.
/// @see https://developer.hashicorp.com/terraform/language/expressions/conditionals
[[nodiscard]] Expr cond(const ValueView& condition, const ValueView& yes, const ValueView& no);

/// Returns `value` in native syntax, on one line. Use it to pass variable values in the environment
/// or on the command line.
///
///     to_native(List{"a", {{"b", 1}}})   // ["a", { b = 1 }]
///
/// Terraform parses `TF_VAR_x` and `-var x=...` as native syntax if the variable's type is a list,
/// map, set, object, tuple or `any`. If the type is `string`, `number`, `bool` or unspecified, it
/// takes the string literally, so pass it without quotes.
/// @throws Error if `value` contains invalid UTF-8, NaN or infinity.
/// @see https://developer.hashicorp.com/terraform/language/values/variables
[[nodiscard]] std::string to_native(const ValueView& value);

/// Converts any value to an expression, so that it supports operators and traversal steps.
///
///     to_expr(List{"a", "b"})[count::index]   // ["a", "b"][count.index]
///
/// The result has the comments inside a list or an object, but not those on `value` itself.
/// @throws Error if `value` is a string that is not valid UTF-8, or contains NaN or infinity.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
[[nodiscard]] Expr to_expr(const ValueView& value);

namespace detail {
/// Like `to_expr`, but also keeps the comments on `value` itself.
[[nodiscard]] Expr to_operand(const ValueView& value);
}  // namespace detail

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/operators.ipp>
#endif
