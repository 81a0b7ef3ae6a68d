// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>

#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates a condition. If only a missing library keeps it unknown, adds a note for each function
/// that needs one.
/// @param inputs resolves the condition's references; `module` itself, or a scope within it
/// @param part the location of the notes
/// @param evaluate returns the condition's `EvaluatedArgument`
template <class Evaluate>
EvaluatedArgument evaluate_condition(const ValueReader& condition, ModuleScope& module,
                                     EvaluationHooks& inputs, const DocumentPart& part,
                                     CheckProblems& problems, const Evaluate& evaluate) {
  module.take_lacking();
  EvaluatedArgument result = evaluate();
  const std::vector<std::string> operations = module.take_lacking();
  if (operations.empty() || !result.ok() || result.value.is_known()) return result;
  bool has_known_inputs = true;
  for_each_reference_in(condition, [&](const SyntaxNode& reference, const ValueReader&) {
    has_known_inputs = has_known_inputs && inputs.value_of(reference).value.is_wholly_known();
  });
  if (!has_known_inputs) return result;
  for (const std::string& operation : operations) {
    Finding finding(rules::missing_library,
                    joined({"Conditions that use \"", operation,
                            "\" were not checked, because it needs a library that this program "
                            "lacks. Link the CMake target tfpp::functions."}));
    finding.severity = Severity::note;
    // The line is not shown, because it may hold a secret value.
    problems.add_at_value(std::move(finding), part, true);
  }
  return result;
}

}  // namespace tfpp::detail
