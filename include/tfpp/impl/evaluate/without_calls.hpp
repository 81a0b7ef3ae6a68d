// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/scope.hpp>

#include <string_view>

namespace tfpp::detail {

/// Like `evaluate`, but the result of every function call is unknown.
Evaluated evaluate_without_calls(const SyntaxTree& tree, std::string_view source,
                                 EvaluationHooks& scope, EvaluationBudget& budget);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/without_calls.ipp>
#endif
