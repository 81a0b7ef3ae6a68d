// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instances.hpp>
#include <tfpp/impl/features/check/module/allowance.hpp>
#include <tfpp/impl/features/check/module/declared_values.hpp>
#include <tfpp/impl/features/check/module/harmless_references.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>
#include <tfpp/impl/features/check/rules/given_values.hpp>
#include <tfpp/impl/features/check/rules/imports.hpp>
#include <tfpp/impl/features/check/rules/missing_library.hpp>
#include <tfpp/impl/features/check/rules/provider_bodies.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/grammar/provisioner_types.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/syntax/type_checker.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>

namespace tfpp::detail {

/// Evaluates the expressions that `terraform validate` evaluates, as far as their values are known,
/// and reports the errors.
class EvaluationCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    // Override files come last.
    for (const bool is_override : {false, true}) {
      for (const CheckedFile& file : module_.files(FileKind::configuration))
        if (file.is_override == is_override) check_file(*file.document, is_override);
    }
    for (const CheckedFile& file : module_.files(FileKind::query))
      if (!is_planning_) check_query(*file.document);
    for (const NodeRef value : scope_.too_costly())
      if (module_.around({value}).block()) problems_.add(out_of_steps({value}, "This value"));
    for (const NodeRef value : scope_.with_absolute_path())
      if (module_.around({value}).block()) problems_.add(unread_path({value}));
  }

  /// Like `on_finish`, but for the expressions that `terraform plan` evaluates, except local
  /// values.
  void check_planned() {
    is_planning_ = true;
    provider_bodies_.check_only_references();
    on_finish();
  }

 private:
  void check_file(const Document& document, bool is_override) {
    for (const BlockView& block : document.blocks()) {
      if (problems_.is_full()) return;
      if (block.row() == grammar::variable_block) {
        check_default_of(block);
        if (is_override && overrides_.is_last(block)) check_merged_default(block);
      }
      check_top(block);
    }
  }

  /// A query file has variables and local values of its own.
  void check_query(const Document& file) {
    const CheckedModule query(file, {}, module_.target(), {}, /*is_whole=*/false);
    const Overrides none(query);
    ModuleScope scope(query, none);
    ProviderBodyCheck bodies(module_, none, scope, problems_);
    for (const BlockView& list : file.blocks(grammar::list_block.name)) bodies.check(list);
  }

  void check_top(const BlockView& block) {
    scope_.enter(block);
    const grammar::BlockType& row = block.row();
    if (row == grammar::locals_block) return check_locals(block);
    check_body(block, block);
    if (row == grammar::output_block) check_preconditions(block);
  }

  void check_locals(const BlockView& block) {
    if (is_planning_) return;
    for (const ArgumentView& local : block.arguments()) {
      if (overrides_.replace(block, local.name)) continue;
      if (const EvaluatedArgument* result = scope_.local(local.name)) report(result->problems);
    }
  }

  /// Checks a default against its own block, as Terraform does before it applies overrides.
  void check_default_of(const BlockView& variable) {
    const ValueReader value = variable.argument("default");
    if (!value.exists()) return;
    const EvaluatedArgument result = scope_.evaluate(value);
    if (!result.ok()) return;
    const auto problem = default_problem(variable, result.value);
    if (problem) {
      invalid_defaults_.insert(variable.address());
      problems_.add_at_value(*problem, part_of(value), is_secret(variable));
    } else {
      invalid_defaults_.erase(variable.address());
    }
  }
  /// Checks the default again after overrides have been applied.
  void check_merged_default(const BlockView& override_block) {
    const BlockView variable = module_.merged_block(override_block);
    const ValueReader value = variable.argument("default");
    if (!value.exists()) return;
    const EvaluatedArgument result = scope_.evaluate(value);
    if (!result.ok()) return;
    // Terraform replaces an invalid default with an unknown value, unless the default is null.
    const bool is_reported =
        invalid_defaults_.contains(variable.address()) && !result.value.is_null();
    const auto problem = is_reported ? std::nullopt : default_problem(variable, result.value);
    if (!problem) return;
    problems_.add_at_value(*problem, part_of(override_block), is_secret(variable));
  }
  [[nodiscard]] bool is_secret(const BlockView& variable) const {
    return is_secret_variable(module_.merged_block(variable));
  }

  [[nodiscard]] std::optional<Finding> default_problem(const BlockView& variable,
                                                       const EvaluatedValue& value) const {
    const bool nullable = variable.argument("nullable").try_as<bool>().value_or(true);
    const EvaluatedMarks marks =
        is_secret(variable) ? EvaluatedMarks::sensitive : EvaluatedMarks::none;
    const TypeConstraint& type = module_.constraint(variable.argument("type"));
    std::optional<Finding> problem =
        detail::check_default(with_marks(value, marks), type, nullable);
    if (problem) note_quoted_keys(*problem, type, with_marks(value, marks));
    return problem;
  }

  /// @param top the top-level block that contains `body`, or `body` itself
  void check_body(const BlockView& top, const BlockView& body) {
    if (body.row() == grammar::import_block) ImportCheck(module_, scope_, problems_).check(body);
    const bool has_schema = provider_bodies_.check(body);
    const bool is_open = body.row().content == grammar::Content::provider_schema;
    const auto may_fail = [&](ArgumentRef argument) {
      return !is_open || may_refer_to_anything(argument.value()) ||
             Name(argument.name()).is_listed();
    };
    for_each_argument_if(body, may_fail, [&](std::string_view name, const ValueReader& value) {
      if (!module_.evaluates(place_of(value).reading)) return;
      const bool is_listed = grammar::find_argument(body.row(), name) != nullptr;
      if (is_listed && !is_evaluated(body, name)) return;
      const bool is_top_level_item = is_same_block(body, top) || Overrides::is_merged(body.row());
      if (is_top_level_item && overrides_.replace(top, name)) return;
      if (is_listed) {
        check_argument(top, body, {name, value});
      } else if (!is_open) {
        report(scope_.evaluate(value).problems);
      } else if (!has_schema) {
        check_open(value);
      }
    });
    for_each_block_in(body, [&](const BlockView& nested) {
      if (has_schema && ProviderBodyCheck::covers(nested.row())) return;
      if (!is_same_block(body, top) || !overrides_.replace(top, nested)) check_body(top, nested);
    });
  }

  /// Returns whether this check evaluates the argument. `ImportCheck` handles the `id` of an
  /// import, and Terraform evaluates the condition of an assertion only when it plans.
  [[nodiscard]] bool is_evaluated(const BlockView& body, std::string_view name) const {
    const grammar::Role role = grammar::role_of(body.row(), name);
    if (role == grammar::Role::import_id) return false;
    return is_planning_ || body.row() != grammar::assert_block || role != grammar::Role::condition;
  }

  void check_argument(const BlockView& top, const BlockView& body, const ArgumentView& argument) {
    const grammar::Role role = grammar::role_of(body.row(), argument.name);
    // `ConditionCheck` already reports a condition without references.
    if (role == grammar::Role::condition && !refers_to_anything(argument.value)) return;
    const EvaluatedArgument result = scope_.evaluate(argument.value);
    report(result.problems);
    if (!result.ok()) return;
    report(argument.value, role_problem(body.row(), role, result.value));
    report(argument.value, check_type(body.row(), argument.name, result.value));
    if (body.row() == grammar::output_block) check_output_type(body, argument.value, result.value);
    if (role == grammar::Role::error_message && is_message_evaluated(top, body))
      report(argument.value, check_error_message(result.value));
  }

  void check_output_type(const BlockView& output, const ValueReader& source,
                         const EvaluatedValue& value) {
    const BlockView merged = module_.merged_block(output);
    const ValueReader declared = merged.argument("type");
    if (!declared.exists()) return;
    const ValueReader own = output.argument("type");
    if (const ParsedSyntax parsed = parse_expression(text_in(own));
        parsed.ok() && is_legacy_type(parsed.tree().root())) {
      return problems_.add({rules::invalid_type, "Invalid type specification",
                            "The type of an output needs an element type, as in list(any)."},
                           part_of(own));
    }
    const bool is_hidden = is_flag_set(merged, "sensitive");
    const Converted converted = constraint_of(declared).convert(
        with_marks(value, is_hidden ? EvaluatedMarks::sensitive : EvaluatedMarks::none));
    if (converted.ok()) return;
    problems_.add_at_value(wrong_output_type(output, converted), part_of(source), is_hidden);
  }

  /// Checks an argument of a connection or a built-in provisioner against its type.
  static std::optional<Finding> check_type(const grammar::BlockType& row, std::string_view name,
                                           const EvaluatedValue& value) {
    const std::string_view expected = provisioner_argument_type(row, name);
    if (expected.empty()) return std::nullopt;
    const Converted converted = TypeConstraint(tfpp::type(expected)).convert(value);
    if (converted.ok()) return std::nullopt;
    return Finding(rules::argument_type, converted.problem->about(name));
  }

  /// Returns whether Terraform is certain to evaluate `error_message`. It skips the message when it
  /// validates a resource, and evaluates a variable's message only if the condition fails.
  [[nodiscard]] bool is_message_evaluated(const BlockView& top, const BlockView& body) const {
    const ValueReader condition = body.argument("condition");
    if (!condition.exists() || !refers_to_anything(condition)) return false;
    if (top.row() == grammar::check_block || top.row() == grammar::output_block) return true;
    return is_planning_ && body.row() != grammar::validation_block;
  }

  /// Checks a value against the rule for its argument's role, if there is such a rule.
  [[nodiscard]] std::optional<Finding> role_problem(const grammar::BlockType& row,
                                                    grammar::Role role,
                                                    const EvaluatedValue& value) const {
    switch (role) {
      case grammar::Role::count:
      case grammar::Role::for_each:
      case grammar::Role::enabled:
        return InstanceList::problem_of(module_, role, value);
      case grammar::Role::dynamic_for_each:
        return check_dynamic_for_each(value);
      case grammar::Role::import_for_each:
        return check_import_for_each(value);
      case grammar::Role::condition:
        return row == grammar::validation_block ? check_validation_condition(value) : std::nullopt;
      default:
        return std::nullopt;
    }
  }

  /// Checks a value that may be an argument or nested blocks, depending on the provider schema. Its
  /// strings are evaluated in either case.
  void check_open(const ValueReader& value) {
    if (holds_text(value)) {
      const auto is_harmless = [&](const SyntaxTree& tree, std::string_view text) {
        const Evaluated result = detail::evaluate(tree, text, scope_, scope_.budget());
        return result.ok() && !scope_.budget().is_exhausted() && fits_any_template(result.value);
      };
      if (!harmless_.cover(value, is_harmless)) report(scope_.evaluate(value).problems);
      return;
    }
    for (const ValueReader element : if_literal(value)) check_open(element);
    for_each_object_member(value, [&](const ObjectMember& member) {
      // In a block, this key would be a comment.
      if (member.name != comment_property) check_open(member.value);
    });
  }
  static bool fits_any_template(const EvaluatedValue& value) {
    return !value.is_null() && (!value.is_known() || value.type().is(EvaluatedKind::string));
  }

  /// Checks the preconditions of an output, which fail as soon as their result is known. Terraform
  /// checks the results of other conditions only when it plans.
  void check_preconditions(const BlockView& output) {
    for (const BlockView& precondition : output.static_blocks(grammar::precondition_block.name)) {
      const ValueReader condition = precondition.argument("condition");
      if (!condition.exists() || !refers_to_anything(condition)) continue;
      const EvaluatedValue value =
          evaluate_condition(condition, scope_, scope_, part_of(condition), problems_, [&] {
            return scope_.evaluate(condition);
          }).value;
      report(condition, check_condition(value));
      if (!is_false_condition(value, scope_.budget())) continue;
      problems_.add({rules::failed_precondition,
                     joined({"The precondition of ", output.address(),
                             " is false for all variable values, so it always fails."})},
                    part_of(condition));
    }
  }

  // Reporting.

  void report(const std::vector<ValueProblem>& problems) {
    for (const ValueProblem& problem : problems) problems_.add(to_check_problem(problem));
  }
  void report(const ValueReader& value, const std::optional<Finding>& problem) {
    if (problem) problems_.add(*problem, part_of(value), problem->severity);
  }
  ProviderBodyCheck provider_bodies_{module_, overrides_, scope_, problems_};
  /// The addresses of the variables whose default was rejected.
  std::unordered_set<std::string> invalid_defaults_{};
  HarmlessReferences harmless_{};
  bool is_planning_ = false;
};

}  // namespace tfpp::detail
