// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <string_view>

/// Computes the values and types of expressions without running Terraform.
namespace tfpp {

/// Evaluates an expression or template as far as possible without running Terraform, and reports
/// the errors that Terraform would report.
///
///     const std::string_view text = "[1, 2][3]";
///     const ParsedSyntax parsed = parse_expression(text);
///     EvaluationScope nothing;
///     const Evaluated result = evaluate(parsed.tree(), text, nothing);
///     result.problems.front().summary                     "Invalid index"
///
/// A result is unknown if it depends on an unknown value or exceeds the budget. That is not an
/// error. Errors are returned, not thrown.
///
/// @param tree a tree that parsed without errors
/// @param source the text that `tree` was parsed from
/// @param scope resolves references
/// @param budget limits the work; several calls can share it
/// @see https://developer.hashicorp.com/terraform/language/expressions
Evaluated evaluate(const SyntaxTree& tree, std::string_view source, EvaluationScope& scope,
                   EvaluationBudget& budget);
/// Evaluates with the default budget.
Evaluated evaluate(const SyntaxTree& tree, std::string_view source, EvaluationScope& scope);

namespace detail {

Evaluated evaluate(const SyntaxTree& tree, std::string_view source, EvaluationHooks& scope,
                   EvaluationBudget& budget);
Evaluated evaluate(const SyntaxTree& tree, std::string_view source, EvaluationHooks& scope);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/functions/evaluator/evaluate.ipp>
#endif
