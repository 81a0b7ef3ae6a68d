// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/function_versions.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/features/functions/evaluator/provider_functions.hpp>

namespace tfpp::detail {

TFPP_INLINE void ProviderFunctions::add(std::string_view name, std::string_view result,
                                        std::vector<FunctionParameter> parameters,
                                        bool is_variadic) {
  Function& function = functions_[name];
  function.parameters = std::move(parameters);
  function.signature = {.name = keep(std::string(source_).append("::").append(name)),
                        .result = result,
                        .parameters = function.parameters.data(),
                        .count = function.parameters.size() - (is_variadic ? 1 : 0),
                        .is_variadic = is_variadic};
}

TFPP_INLINE const FunctionSignature* ProviderFunctions::find(std::string_view name) const {
  const auto found = functions_.find(name);
  return found == functions_.end() ? nullptr : &found->second.signature;
}

TFPP_INLINE std::string ProviderFunctions::suggestion(std::string_view name) const {
  SimilarNames similar(name);
  for (const auto& entry : functions_) similar.consider(entry.first);
  return similar.suggestion();
}

TFPP_INLINE bool has_function(std::optional<grammar::Target> target, std::string_view name) {
  constexpr grammar::Target assumed{grammar::Product::terraform, {1, 15}};
  const BuiltInFunction* function = find_function(name);
  return function != nullptr && grammar::available(function->since, target.value_or(assumed));
}

}  // namespace tfpp::detail
