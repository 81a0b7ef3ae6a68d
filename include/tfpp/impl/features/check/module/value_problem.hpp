// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>

namespace tfpp::detail {

/// Locates an evaluation error in the document that contains the value.
inline CheckProblem to_check_problem(const ValueProblem& error) {
  CheckProblem problem{error.finding(), part_of(error.at)};
  if (!error.is_whole) {
    problem.part.offset = error.begin;
    problem.part.size = error.end - error.begin;
  }
  problem.related = part_of(error.earlier);
  problem.related_note = "first defined here";
  return problem;
}

}  // namespace tfpp::detail
