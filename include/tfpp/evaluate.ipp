// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/evaluate/call_evaluator.hpp>
#include <tfpp/evaluate/evaluator.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE Evaluated evaluate(const SyntaxTree& tree, std::string_view source,
                               EvaluationScope& scope, EvaluationBudget& budget) {
  return detail::Evaluator<detail::CallEvaluator>(source, scope, budget).evaluate(tree.root());
}

TFPP_INLINE Evaluated evaluate(const SyntaxTree& tree, std::string_view source,
                               EvaluationScope& scope) {
  EvaluationBudget budget;
  return evaluate(tree, source, scope, budget);
}

namespace detail {

TFPP_INLINE Evaluated evaluate_rendered(const SyntaxTree& tree, std::string_view source,
                                        EvaluationScope& scope, EvaluationBudget& budget) {
  return Evaluator<CallEvaluator>(source, scope, budget).evaluate(tree.root());
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
