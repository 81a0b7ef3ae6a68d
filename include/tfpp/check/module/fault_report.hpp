// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/report.hpp>
#include <tfpp/evaluate/argument_rules.hpp>
#include <tfpp/evaluate/value_evaluator.hpp>
#include <tfpp/rules.hpp>

#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The rule that a fault of evaluation belongs to.
inline std::string_view rule_of_summary(std::string_view summary) noexcept {
  for (const Rule& rule : all_rules) {
    if (rule.stage == RuleStage::evaluation && rule.summary == summary) return rule.id;
  }
  for (const Rule& rule : all_rules) {
    if (rule.stage == RuleStage::load && rule.summary == summary) return rule.id;
  }
  return "evaluation";
}

/// Reports what went wrong when a value was evaluated.
inline void report_fault(CheckProblems& problems, const ValueFault& fault) {
  CheckProblem problem;
  problem.rule = rule_of_summary(fault.fault.summary);
  problem.summary = fault.fault.summary;
  problem.detail = fault.fault.detail;
  problem.part = {fault.at.node()};
  if (!fault.is_whole) {
    problem.part.offset = fault.fault.begin;
    problem.part.size = fault.fault.end - fault.fault.begin;
  }
  problem.related.node = fault.earlier ? fault.earlier.node() : nullptr;
  problem.related_note = "first defined here";
  problems.add(std::move(problem));
}

/// Reports what is wrong with a value as a whole.
inline void report_fault(CheckProblems& problems, const ValueReader& value,
                         const ArgumentFault& fault) {
  problems.add(rule_of_summary(fault.summary), fault.summary, fault.detail, {value.node()});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
