// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// A parameter of a function.
struct FunctionParameter {
  std::string_view name{};
  /// A type constraint, such as `list(string)`.
  std::string_view type{};
  bool is_nullable = false;
};

/// A view of the signature of a built-in function or of a provider's function.
struct FunctionSignature {
  std::string_view name{};
  /// A type constraint. It contains `any` where the type depends on the arguments.
  std::string_view result{};
  const FunctionParameter* parameters = nullptr;
  /// The number of required parameters.
  std::size_t count = 0;
  /// Whether an extra parameter takes all remaining arguments.
  bool is_variadic = false;

  /// Returns the parameter that takes the argument at `index`.
  [[nodiscard]] constexpr const FunctionParameter& parameter(std::size_t index) const noexcept {
    return parameters[index < count ? index : count];
  }
};

}  // namespace tfpp::detail
