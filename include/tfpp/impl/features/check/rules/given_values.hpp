// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/features/check/module/declared_values.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>
#include <tfpp/impl/features/check/rules/missing_library.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/features/functions/evaluator/forwarding_scope.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A module's scope in which the value of one variable is known.
class ScopeWithVariable : public ForwardingScope {
 public:
  /// @param is_secret whether the variable is sensitive or ephemeral
  ScopeWithVariable(ModuleScope& module, std::string_view name, const EvaluatedValue& value,
                    bool is_secret = false)
      : ForwardingScope(module), name_(name), value_(value), is_secret_(is_secret) {}

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    if (steps.starts_with(AddressKind::variable) && steps.is_name(1) && steps[1] == name_)
      return {value_, 1};
    return ForwardingScope::value_of(reference);
  }
  bool hides_values() override { return is_secret_; }

 private:
  std::string_view name_;
  const EvaluatedValue& value_;
  bool is_secret_;
};

/// Returns the end of a sentence about a failed condition, with its `error_message` unless that
/// might disclose a secret.
inline std::string with_error_message(const EvaluatedValue& message) {
  const bool is_shown = message.has_content() && message.kind() == EvaluatedKind::string &&
                        deep_marks_of(message) == EvaluatedMarks::none;
  return is_shown ? joined({": ", message.as_string()}) : ".";
}

/// Ends the detail of a finding with the `message` of a failed condition. The report drops a
/// computed message if it turns out to have a secret.
inline Finding with_message_of(Finding finding, const BlockView& condition,
                               const EvaluatedValue& message) {
  const std::string start = finding.detail;
  finding.detail += with_error_message(message);
  if (const ValueReader text = condition.argument("error_message");
      text.exists() && refers_to_anything(text))
    SecretWording{finding.detail, start + '.'}.attach_to(finding);
  return finding;
}

inline Finding failed_validation(const BlockView& variable, const BlockView& validation,
                                 const EvaluatedValue& message) {
  return with_message_of(
      {rules::failed_validation, "The value fails a validation of " + variable.address()},
      validation, message);
}

/// Returns whether the result of a condition is known to be false.
inline bool is_false_condition(const EvaluatedValue& result, EvaluationBudget& budget) {
  const Converted holds = convert(result, EvaluatedType::boolean(), budget);
  return holds.ok() && holds.value.has_content() && !holds.value.as_bool();
}

/// Checks input values against the type, nullability and validations of a module's variables.
class GivenValues {
 public:
  explicit GivenValues(const CheckedModule& module)
      : module_(module), overrides_(module), scope_(module, overrides_) {
    for (const CheckedFile& file : module.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks()) {
        if (block.row() != grammar::variable_block) continue;
        Variable& variable = variables_[std::string(block.label(0))];
        if (!file.is_override || !variable.block) variable.block = block;
        variable.is_secret = is_secret_variable(module.merged_block(block));
        // Validations in an override file replace the earlier validations.
        if (!has_validations(block)) continue;
        variable.validated = block;
        validated_.emplace(block.label(0), &variable);
      }
    }
  }

  /// Returns whether there is nothing to check: the variable accepts any value or does not exist.
  [[nodiscard]] bool accepts_anything(std::string_view name) const {
    const auto found = variables_.find(name);
    if (found == variables_.end()) return true;
    const Variable& variable = found->second;
    return !variable.validated && !overrides_.get(variable.block, "type").exists() &&
           overrides_.get(variable.block, "nullable").try_as<bool>().value_or(true);
  }

  /// Checks a value for the variable `name`.
  /// @param value a value that evaluated without errors
  /// @param part the location at which to report problems
  void check(std::string_view name, const EvaluatedValue& value, const DocumentPart& part,
             CheckProblems& problems) {
    const auto found = variables_.find(name);
    if (found == variables_.end()) return;
    const Variable& variable = found->second;
    const TypeConstraint& constraint = module_.constraint(overrides_.get(variable.block, "type"));
    const Converted converted = constraint.convert(value);
    if (!converted.ok()) {
      return problems.add_at_value(
          wrong_variable_type(variable.block, constraint, marked(variable, value)), part,
          variable.is_secret);
    }
    const Binding binding = binding_of(module_.merged_block(variable.block), &converted.value);
    if (binding == Binding::by_default) return check_default_of(variable, part, problems);
    if (binding == Binding::refused_null) return problems.add(null_variable(name), part);
    check_validations(variable, converted.value, part, problems);
  }

  /// Validates the default of each variable for which `is_given(name)` is false.
  template <class IsGiven>
  void check_defaults(const IsGiven& is_given, const DocumentPart& part, CheckProblems& problems) {
    for (const auto& [name, found] : validated_)
      if (!is_given(name)) check_default_of(*found, part, problems);
  }

 private:
  struct Variable {
    BlockView block{};
    /// The block that contains the variable's validations, if any.
    BlockView validated{};
    bool is_secret = false;
  };

  static EvaluatedValue marked(const Variable& variable, const EvaluatedValue& value) {
    return with_marks(value, variable.is_secret ? EvaluatedMarks::sensitive : EvaluatedMarks::none);
  }

  static bool has_validations(const BlockView& block) {
    for (const BlockView& nested : block.blocks()) {
      if (nested.row() == grammar::validation_block) return true;
    }
    return false;
  }

  void check_default_of(const Variable& variable, const DocumentPart& part,
                        CheckProblems& problems) {
    const ValueReader value = overrides_.get(variable.block, "default");
    if (!value.exists()) return;
    const EvaluatedArgument result = scope_.evaluate(value);
    const Converted converted =
        module_.constraint(overrides_.get(variable.block, "type")).convert(result.value);
    if (result.ok() && converted.ok()) check_validations(variable, converted.value, part, problems);
  }

  void check_validations(const Variable& variable, const EvaluatedValue& value,
                         const DocumentPart& part, CheckProblems& problems) {
    if (!variable.validated) return;
    for (const BlockView& validation : variable.validated.blocks()) {
      if (validation.row() != grammar::validation_block || problems.is_full()) continue;
      const ValueReader condition = validation.argument("condition");
      // `ConditionCheck` already reports a condition without references.
      if (!condition.exists() || !refers_to_anything(condition)) continue;
      // With a mark, the evaluator would leave more results unknown.
      ScopeWithVariable scope(scope_, variable.block.label(0), value, variable.is_secret);
      const EvaluatedArgument result =
          evaluate_condition(condition, scope_, scope, part, problems,
                             [&] { return evaluate_value(condition, scope, scope_.budget()); });
      if (const bool is_false = report_condition(condition, result, problems); !is_false) continue;
      CheckProblem problem{
          failed_validation(variable.block, validation, message_of(validation, variable, value)),
          part};
      problem.hides_source = variable.is_secret;
      problem.error_message = node_of(validation.argument("error_message"));
      problems.add(std::move(problem));
    }
  }

  /// Reports the errors that the value causes in a condition. Returns whether the condition is
  /// false.
  bool report_condition(const ValueReader& condition, const EvaluatedArgument& result,
                        CheckProblems& problems) {
    if (!result.ok()) {
      // Errors that also occur without the value are reported when the module is checked.
      if (scope_.evaluate(condition).ok()) problems.add(to_check_problem(result.problems.front()));
      return false;
    }
    if (const auto problem = check_validation_condition(result.value)) {
      if (!check_validation_condition(scope_.evaluate(condition).value))
        problems.add(*problem, part_of(condition));
      return false;
    }
    return is_false_condition(result.value, scope_.budget());
  }

  /// Returns the `error_message`, which is unknown if it might disclose a secret.
  EvaluatedValue message_of(const BlockView& validation, const Variable& variable,
                            const EvaluatedValue& value) {
    const ValueReader text = validation.argument("error_message");
    if (!text.exists() || deep_marks_of(value) != EvaluatedMarks::none) return {};
    if (variable.is_secret && refers_to_anything(text)) return {};
    ScopeWithVariable scope(scope_, variable.block.label(0), value);
    const EvaluatedArgument message = evaluate_value(text, scope, scope_.budget());
    return message.ok() ? message.value : EvaluatedValue();
  }

  const CheckedModule& module_;
  Overrides overrides_;
  ModuleScope scope_;
  std::map<std::string, Variable, std::less<>> variables_{};
  std::map<std::string_view, const Variable*> validated_{};
};

}  // namespace tfpp::detail
