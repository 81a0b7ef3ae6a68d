// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A parameter of one of Terraform's functions.
struct FunctionParameter {
  std::string_view name{};
  /// A type constraint, such as `list(string)`.
  std::string_view type{};
  bool is_nullable = false;
};

/// One of Terraform's functions.
struct FunctionSignature {
  std::string_view name{};
  /// A type constraint. It contains `any` where the type depends on the arguments.
  std::string_view result{};
  /// The index of the first parameter in `function_parameters`.
  std::uint16_t first = 0;
  std::uint16_t count = 0;
  /// Whether an extra parameter takes all remaining arguments.
  bool is_variadic = false;
  /// The parameters of a function that is not in the table of built-in functions.
  const FunctionParameter* own_parameters = nullptr;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
