// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/without_calls.hpp>

namespace tfpp::detail {

TFPP_INLINE Evaluated evaluate_without_calls(const SyntaxTree& tree, std::string_view source,
                                             EvaluationHooks& scope, EvaluationBudget& budget) {
  return TreeEvaluator(source, scope, budget).evaluate(tree.root());
}

}  // namespace tfpp::detail
