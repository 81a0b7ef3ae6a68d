// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

// What the declaration of a variable or an output demands of its value.

/// Returns the marks that a variable or an output declares.
inline EvaluatedMarks declared_marks(const BlockView& block) {
  return (is_flag_set(block, "sensitive") ? EvaluatedMarks::sensitive : EvaluatedMarks::none) |
         (is_flag_set(block, "ephemeral") ? EvaluatedMarks::ephemeral : EvaluatedMarks::none);
}

/// Returns the summary of `rules::ephemeral_value` for an "Output" or a "Variable".
inline std::string ephemeral_summary(const CheckedModule& module, std::string_view receiver) {
  return module.is_for_opentofu() ? joined({receiver, " does not allow ephemeral value"})
                                  : std::string(rules::ephemeral_value.summary);
}

/// Returns the error for an ephemeral value that a call passes to an ordinary variable.
inline Finding ephemeral_argument(const CheckedModule& module, const BlockView& call,
                                  std::string_view name) {
  return {
      rules::ephemeral_value, ephemeral_summary(module, "Variable"),
      joined({"The variable \"", name, "\" of the module \"", call.label(0),
              "\" does not accept ephemeral values. Set ephemeral to true in its declaration."})};
}

/// Returns the error for a value with a mark that its output does not declare.
/// @param source the argument that `value` was evaluated from
inline std::optional<CheckProblem> output_mark_problem(const CheckedModule& module, bool is_root,
                                                       const BlockView& output,
                                                       const ValueReader& source,
                                                       const EvaluatedValue& value) {
  if (deep_marks_of(value) == EvaluatedMarks::none) return std::nullopt;
  const BlockView merged = module.merged_block(output);
  if (is_root && has_mark(deep_marks_of(value), EvaluatedMarks::sensitive) &&
      !is_flag_set(merged, "sensitive")) {
    return CheckProblem{{rules::sensitive_output,
                         joined({output.address(),
                                 " would expose sensitive values. Set sensitive to true, or "
                                 "wrap values that are safe to show in nonsensitive()."})},
                        part_of(output)};
  }
  // OpenTofu does not look at the parts of the value.
  const EvaluatedMarks marks = module.is_for_opentofu() ? marks_of(value) : deep_marks_of(value);
  if (!has_mark(marks, EvaluatedMarks::ephemeral) || is_flag_set(merged, "ephemeral"))
    return std::nullopt;
  return CheckProblem{{rules::ephemeral_value, ephemeral_summary(module, "Output"),
                       joined({output.address(), " is not ephemeral, but its value is. ",
                               is_root ? "Wrap the value in ephemeralasnull(), or remove it."
                                       : "Set ephemeral to true."})},
                      part_of(source)};
}

/// Notes how a finding about a failed conversion of `value` reads without the keys of that value.
inline void note_quoted_keys(Finding& finding, const TypeConstraint& constraint,
                             const EvaluatedValue& value) {
  const Converted shown = constraint.convert(value);
  const Converted hidden = constraint.convert(with_marks(value, EvaluatedMarks::sensitive));
  if (shown.ok() || hidden.ok() || shown.problem->text() == hidden.problem->text()) return;
  SecretWording{shown.problem->text(), hidden.problem->text()}.attach_to(finding);
}

/// Returns the error for a value that a variable's type rejects.
/// @param value has the marks of the variable, which keep its parts out of the message
inline Finding wrong_variable_type(const BlockView& variable, const TypeConstraint& constraint,
                                   const EvaluatedValue& value) {
  const Converted shown = constraint.convert(value);
  Finding finding(rules::invalid_variable_value,
                  joined({"The value does not fit the type of ", variable.address(),
                          shown.ok() ? "" : ": " + shown.problem->text(), "."}));
  note_quoted_keys(finding, constraint, value);
  return finding;
}

inline Finding null_variable(std::string_view name) {
  return {rules::null_module_argument,
          joined({"The module's variable \"", name,
                  "\" is not nullable and has no default. Pass a value other than null."})};
}

/// @pre `!converted.ok()`
inline Finding wrong_output_type(const BlockView& output, const Converted& converted) {
  return {rules::output_type, joined({"The value does not fit the type of ", output.address(), ": ",
                                      converted.problem->text(), "."})};
}

/// Returns whether a part of a value has `mark` in Terraform too. A value of unknown type may have
/// a mark that Terraform gives only to a part that is not read.
inline bool is_surely_marked(const EvaluatedValue& value, EvaluatedMarks mark) {
  if (!has_mark(deep_marks_of(value), mark)) return false;
  if (has_mark(marks_of(value), mark)) return value.is_known() || !value.type().is_dynamic();
  for (const EvaluatedValue& element : value.elements())
    if (is_surely_marked(element, mark)) return true;
  return false;
}

}  // namespace tfpp::detail
