// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/evaluate.hpp>

#include <vector>

namespace tfpp::detail {

/// An error in part of an argument's value. `begin` and `end` refer to the text of `at`.
struct ValueProblem : EvaluationProblem {
  /// The value or key that has the error.
  ValueReader at{};
  bool is_key = false;
  /// Whether the error applies to all of `at` rather than to a range in its text.
  bool is_whole = false;
  /// For a duplicate key, its first occurrence.
  ValueReader earlier{};
};

/// The result of evaluating an argument.
struct EvaluatedArgument {
  EvaluatedValue value{};
  std::vector<ValueProblem> problems{};

  [[nodiscard]] bool ok() const noexcept { return problems.empty(); }
};

/// Evaluates an argument's value, or part of it, as Terraform does at that position.
///
///     "value": {"a": 1, "${"a"}": 2}                    Duplicate object attribute
///
/// A string that does not parse is unknown; the loader has already reported it.
EvaluatedArgument evaluate_value(const ValueReader& value, EvaluationHooks& scope,
                                 EvaluationBudget& budget);
/// Evaluates with the default budget.
EvaluatedArgument evaluate_value(const ValueReader& value, EvaluationHooks& scope);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/functions/evaluator/value_evaluator.ipp>
#endif
