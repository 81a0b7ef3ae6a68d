// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/module/declared_values.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds sensitive and ephemeral values in positions that forbid them. `EvaluationCheck` covers
/// `count` and `for_each`, and `AttributeCheck` the arguments of resources.
class MarkCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      if (file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) {
        if (problems_.is_full()) return;
        check(block);
      }
    }
  }

 private:
  void check(const BlockView& block) {
    scope_.enter(block);
    const grammar::BlockType& row = block.row();
    if (row == grammar::output_block) check_output(block);
    if (row == grammar::module_block) check_call(block);
  }

  /// Returns the marks that a value is certain to have in a type. A value with errors has no marks,
  /// because Terraform reports only the errors.
  EvaluatedMarks marks_of(const ValueReader& value, const TypeConstraint& type) {
    const EvaluatedArgument result = scope_.evaluate(value);
    return result.ok()
               ? detail::marks_of(result.value) | deep_marks_of(type.convert(result.value).value)
               : EvaluatedMarks::none;
  }
  [[nodiscard]] bool is_set(const BlockView& block, std::string_view flag) const {
    return overrides_.get(block, flag).try_as<bool>().value_or(false);
  }

  void check_output(const BlockView& block) {
    const bool is_declared_ephemeral = is_set(block, "ephemeral");
    if (is_root_ && is_declared_ephemeral) {
      return problems_.add({rules::ephemeral_root_output,
                            joined({block.address(),
                                    " is ephemeral, but outputs of the root module are stored in "
                                    "the state. Only child modules may have ephemeral outputs."})},
                           part_of(block));
    }
    // `EvaluationCheck` has evaluated the value, and in a child module only this mark matters.
    if (!is_root_ && !is_declared_ephemeral && !scope_.has_given_ephemeral()) return;
    const ValueReader value = overrides_.get(block, "value");
    if (!value.exists()) return;
    const EvaluatedArgument result = scope_.evaluate(value);
    // Terraform reports only the errors of a value that has any.
    if (result.ok()) {
      if (auto problem = output_mark_problem(module_, is_root_, block, value, result.value))
        return problems_.add(std::move(*problem));
    }
    if (is_declared_ephemeral && requires_ephemeral_values() && !may_be_ephemeral(value)) {
      problems_.add(
          {rules::ephemeral_output_without_ephemeral_value,
           joined({block.address(),
                   " is ephemeral, but its value is not. Set ephemeral to false, or upgrade to "
                   "Terraform ",
                   grammar::version_text(grammar::any_ephemeral_output_value_since.terraform),
                   " or later."})},
          part_of(value));
    }
  }
  /// Returns whether the target requires an ephemeral output to have an ephemeral value.
  [[nodiscard]] bool requires_ephemeral_values() const noexcept {
    return !module_.has(grammar::any_ephemeral_output_value_since);
  }

  /// Returns whether any part of the value might be ephemeral.
  bool may_be_ephemeral(const ValueReader& value) {
    const EvaluatedValue known = scope_.evaluate(value).value;
    if (known.is_wholly_known()) return has_mark(deep_marks_of(known), EvaluatedMarks::ephemeral);
    bool may_be = false;
    for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
      may_be = may_be || !is_never_ephemeral(ReferenceSteps(reference));
    });
    return may_be;
  }
  /// Returns whether the referenced object is certain not to be ephemeral.
  [[nodiscard]] bool is_never_ephemeral(const ReferenceSteps& steps) const {
    if (steps.starts_with(AddressKind::path)) return true;
    const bool is_variable = steps.starts_with(AddressKind::variable) && steps.is_name(1);
    const BlockView variable =
        is_variable ? module_.find(grammar::variable_block.name, {steps[1]}) : BlockView();
    return variable && !is_set(variable, "ephemeral");
  }

  /// Checks the values passed to a child module's variables.
  void check_call(const BlockView& call) {
    const CheckedModule* child = children_.called(call.label(0));
    // `EvaluationCheck` has evaluated the arguments.
    if (child == nullptr || !scope_.has_given_ephemeral()) return;
    for (const ArgumentView& argument : call.arguments()) {
      if (grammar::find_argument(call.row(), argument.name) != nullptr) continue;
      const BlockView variable = child->find(grammar::variable_block.name, {argument.name});
      if (!variable || is_flag_set(variable, "ephemeral")) continue;
      const ValueReader value = overrides_.get(call, argument);
      if (!has_mark(marks_of(value, child->constraint(variable.argument("type"))),
                    EvaluatedMarks::ephemeral))
        continue;
      problems_.add(ephemeral_argument(module_, call, argument.name), part_of(value));
    }
  }
};

}  // namespace tfpp::detail
