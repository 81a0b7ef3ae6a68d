// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/functions/evaluator/call_evaluator.hpp>

namespace tfpp {

TFPP_INLINE EvaluatedValue detail::evaluate_call(TreeEvaluator& evaluator, const SyntaxNode& call) {
  return CallEvaluator(evaluator, call).evaluate();
}

TFPP_INLINE Evaluated detail::evaluate(const SyntaxTree& tree, std::string_view source,
                                       EvaluationHooks& scope, EvaluationBudget& budget) {
  return TreeEvaluator(source, scope, budget, evaluate_call).evaluate(tree.root());
}

TFPP_INLINE Evaluated detail::evaluate(const SyntaxTree& tree, std::string_view source,
                                       EvaluationHooks& scope) {
  EvaluationBudget budget;
  return evaluate(tree, source, scope, budget);
}

TFPP_INLINE Evaluated evaluate(const SyntaxTree& tree, std::string_view source,
                               EvaluationScope& scope, EvaluationBudget& budget) {
  return detail::evaluate(tree, source, scope, budget);
}

TFPP_INLINE Evaluated evaluate(const SyntaxTree& tree, std::string_view source,
                               EvaluationScope& scope) {
  EvaluationBudget budget;
  return evaluate(tree, source, scope, budget);
}

}  // namespace tfpp
