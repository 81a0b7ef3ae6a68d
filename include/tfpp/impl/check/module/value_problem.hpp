// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/report.hpp>
#include <tfpp/impl/meaning/evaluate/value_evaluator.hpp>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Locates an evaluation error in the document that contains the value.
inline CheckProblem to_check_problem(const ValueProblem& error) {
  CheckProblem problem{error.finding(), {error.at.node()}};
  if (!error.is_whole) {
    problem.part.offset = error.begin;
    problem.part.size = error.end - error.begin;
  }
  problem.related.node = error.earlier ? error.earlier.node() : nullptr;
  problem.related_note = "first defined here";
  return problem;
}

}  // namespace detail

}  // namespace v1
}  // namespace tfpp
