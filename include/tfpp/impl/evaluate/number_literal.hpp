// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Tells the scope if a numeric text may have given no number only for lack of the library.
inline void note_unread_number(EvaluationHooks& scope) {
  if (!Numbers::has_library()) scope.lacks_library("a long number");
}

/// Evaluates a number literal of either syntax.
inline EvaluatedValue number_literal(std::string_view text, EvaluationHooks& scope,
                                     EvaluationBudget& budget) {
  const std::optional<EvaluatedNumber> number = EvaluatedNumber::parse(text);
  budget.spend(text.size() / 16 + (number ? Numbers::cost(*number) : 0));
  if (number) return EvaluatedValue::number(*number);
  note_unread_number(scope);
  return EvaluatedValue::unknown(EvaluatedType::number());
}

}  // namespace tfpp::detail
