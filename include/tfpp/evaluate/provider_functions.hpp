// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/function_signature.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

inline constexpr FunctionParameter provider_function_value{"value", "any", false};
inline constexpr FunctionParameter provider_function_source{"src", "string", false};

/// The functions of the provider that is built into Terraform, `terraform.io/builtin/terraform`.
inline constexpr FunctionSignature builtin_provider_functions[] = {
    {"decode_tfvars", "any", 0, 1, false, &provider_function_source},
    {"encode_expr", "string", 0, 1, false, &provider_function_value},
    {"encode_tfvars", "string", 0, 1, false, &provider_function_value},
};

/// Returns the built-in provider's function with this name, or null.
constexpr const FunctionSignature* find_builtin_provider_function(std::string_view name) noexcept {
  for (const FunctionSignature& function : builtin_provider_functions)
    if (function.name == name) return &function;
  return nullptr;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
