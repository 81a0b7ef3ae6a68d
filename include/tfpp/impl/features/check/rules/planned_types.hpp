// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/features/check/instances/instances.hpp>
#include <tfpp/impl/features/check/module/harmless_references.hpp>
#include <tfpp/impl/features/check/module/plan_knowledge.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/planned_operands.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds type errors that fail every plan, whatever the values of the variables are. `terraform
/// validate` accepts them because it skips unknown values.
///
/// Only expressions that every plan evaluates are checked, so this applies to the root module.
class PlannedTypeCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks()) check_block(block);
    }
  }

 private:
  void check_block(const BlockView& block) {
    const grammar::BlockType& row = block.row();
    if (row == grammar::variable_block) {
      for (const BlockView& validation : block.static_blocks(grammar::validation_block.name)) {
        check_conversion(validation.argument("condition"), EvaluatedType::boolean(),
                         rules::invalid_validation_result);
      }
    } else if (row == grammar::check_block) {
      for (const BlockView& assertion : block.static_blocks(grammar::assert_block.name))
        check_assertion(assertion.argument("condition"));
    } else if (row == grammar::locals_block || row == grammar::output_block) {
      check_arguments(block);
      check_preconditions(block);
    } else if (row == grammar::resource_block || row == grammar::data_block ||
               row == grammar::module_block) {
      if (!overrides_.replace(block, "count"))
        check_conversion(block.argument("count"), EvaluatedType::number(), rules::value_type);
      const ValueReader source = InstanceList::source_in(module_.merged_block(block));
      const auto admits = [](std::size_t count) { return count <= InstanceList::most_checked; };
      if (source.exists() &&
          !InstanceList::of(source, scope_.evaluate(source).value, admits).has_any())
        return;
      check_arguments(block);
      for (const BlockView& lifecycle : block.static_blocks(grammar::resource_lifecycle_block.name))
        check_preconditions(lifecycle);
    }
  }

  void check_arguments(const BlockView& block) {
    const CheckedModule* child =
        block.row() == grammar::module_block ? children_.called(block.label(0)) : nullptr;
    const auto may_refer = [](ArgumentRef argument) {
      return argument.reading() == grammar::Reading::expression &&
             may_refer_to_anything(argument.value());
    };
    for_each_argument_if(block, may_refer, [&](std::string_view name, const ValueReader& value) {
      if (overrides_.replace(block, name)) return;
      check_templates(value);
      if (child == nullptr) return;
      if (const BlockView variable = child->find(grammar::variable_block.name, {name})) {
        check_conversion(value, constraint_of(variable.argument("type")).type(),
                         rules::invalid_variable_value);
      }
    });
  }

  // Interpolations that are never strings.

  void check_templates(const ValueReader& value) {
    if (value.exists() && node_of(value).depth() > EvaluatedValue::max_depth) return;
    if (problems_.is_full()) return;
    for (const ValueReader element : if_literal(value)) check_templates(element);
    for_each_object_member(value, [&](const ObjectMember& member) {
      // If the object is a nested block, these members may never be evaluated.
      if (member.name != comment_property && member.name != grammar::dynamic_block.name)
        check_templates(member.value);
    });
    if (!may_interpolate_collection(value)) return;
    with_syntax_of(value, false, [&](const SyntaxTree& tree) {
      operands_.check(value, tree);
      if (tree.root().kind() != SyntaxKind::template_text) return;
      for (const SyntaxNode part : tree.root())
        if (part.kind() != SyntaxKind::text) check_interpolation(value, part);
    });
  }

  bool may_interpolate_collection(const ValueReader& value) {
    if (!holds_text(value)) return false;
    const bool is_native = text_role_of(value) == TextRole::native;
    if (is_native && text::is_short_dotted_name(text_in(value))) return false;
    return !harmless_.cover(value, [&](const SyntaxTree& tree, std::string_view text) {
      if (is_whole_resource(tree.root())) return false;
      return !knowledge_.is_known(tree.root()) ||
             !knowledge_.never_converts(detail::evaluate(tree, text, scope_, scope_.budget()).value,
                                        EvaluatedType::string());
    });
  }

  void check_interpolation(const ValueReader& value, const SyntaxNode& part) {
    constexpr std::string_view expected =
        "A template can contain only strings, numbers and bools, but this is ";
    if (is_whole_resource(part)) {
      return report(value, part, rules::invalid_interpolation,
                    joined({expected, "a whole resource. Select an attribute, such as id."}));
    }
    if (!knowledge_.is_known(part)) return;
    const EvaluatedValue result = knowledge_.value_of(value, part);
    // The type of a `for` expression is unknown as long as its collection is.
    if (!result.is_known() && is_for_expression(part)) {
      return report(value, part, rules::invalid_interpolation,
                    joined({expected, "a collection. Use join or jsonencode."}));
    }
    if (!knowledge_.never_converts(result, EvaluatedType::string())) return;
    report(value, part, rules::invalid_interpolation,
           joined({expected, with_article(result.type().name()), ". Use join or jsonencode."}));
  }

  [[nodiscard]] bool is_whole_resource(const SyntaxNode& node) const {
    if (node.kind() != SyntaxKind::reference) return false;
    const ReferenceSteps steps(node);
    return steps.is_whole() && steps.size() == 2 && find_address_root(steps[0]) == nullptr &&
           module_.find(grammar::resource_block.name, {steps[0], steps[1]}).exists();
  }

  // Values that are never bools or numbers.

  void check_preconditions(const BlockView& block) {
    for (const BlockView& precondition : block.static_blocks(grammar::precondition_block.name)) {
      const ValueReader condition = precondition.argument("condition");
      if (condition.exists() && refers_to_anything(condition)) check_condition_type(condition);
    }
  }

  /// No other rule looks at the result of an assertion, so known values are checked too.
  void check_assertion(const ValueReader& condition) {
    if (!condition.exists() || !refers_to_anything(condition)) return;
    check_condition_type(condition);
    if (const auto problem = check_condition(scope_.evaluate(condition).value)) {
      problems_.add({rules::plan_type_mismatch, problem->summary, problem->detail},
                    part_of(condition));
    }
  }

  void check_condition_type(const ValueReader& condition) {
    check_conversion(condition, EvaluatedType::boolean(), rules::invalid_condition_result);
    with_syntax_of(condition, false, [&](const SyntaxTree& tree) {
      operands_.check(condition, tree);
      const EvaluatedValue result = scope_.evaluate(condition).value;
      if (!knowledge_.never_converts(result, EvaluatedType::boolean()) ||
          !knowledge_.is_known(tree.root()))
        return;
      report(condition, tree.root(), rules::invalid_condition_result,
             joined({"A condition must be true or false, but this is ",
                     with_article(result.type().name()), "."}));
    });
  }

  /// Reports a template whose literal text rules out a conversion to `type`, such as
  /// `"${var.n} + 1"` for a number.
  void check_conversion(const ValueReader& value, const EvaluatedType& type, const Rule& cause) {
    if (!type.is(EvaluatedKind::number) && !type.is(EvaluatedKind::boolean)) return;
    with_syntax_of(value, false, [&](const SyntaxTree& tree) {
      // Other rules report known values.
      if (knowledge_.is_wrong_text(tree.root(), type) && !scope_.evaluate(value).value.is_known())
        report(value, tree.root(), cause, wrong_text_detail(type));
    });
  }

  /// @param cause the rule that the value violates once it is known; it supplies the summary
  void report(const ValueReader& value, const SyntaxNode& part, const Rule& cause,
              std::string detail) {
    problems_.add({rules::plan_type_mismatch, cause.summary, std::move(detail)},
                  part_of(value, part));
  }

  PlanKnowledge knowledge_{scope_};
  PlannedOperandCheck operands_{scope_, knowledge_, problems_};
  HarmlessReferences harmless_{};
};

}  // namespace tfpp::detail
