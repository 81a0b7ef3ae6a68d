// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/triggers.hpp>
#include <tfpp/impl/features/check/rules/evaluation.hpp>
#include <tfpp/impl/features/check/rules/imports.hpp>
#include <tfpp/impl/features/check/rules/marks.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/check/rules/typed_values.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_set>
#include <utility>

namespace tfpp::detail {

/// Finds errors that appear only once the instances and types of resources are known. They pass
/// `terraform validate` but fail every plan. In a block that may have no instances, such as any
/// block of a child module, only type errors are reported, as warnings.
class PlanCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Runs the check in linear time.
  /// @pre All validation rules have run.
  void on_finish() override {
    if (!is_root_ && problems_.is_disabled(rules::planned_value)) return;
    if (!(knows_instances() && has_instances()) && !module_.schemas().describes(module_.merged()))
      return;
    for (const CheckProblem& problem : problems_.list()) {
      is_new(problem);
      if (problem.severity == Severity::error) reported_.insert(problem.part.node);
    }
    check_values();
  }

 private:
  [[nodiscard]] bool knows_instances() const noexcept {
    return is_root_ && !module_.is_for_opentofu();
  }

  /// Returns false if the same rule has already been reported at the same location.
  bool is_new(const CheckProblem& problem) {
    return seen_.emplace(problem.part.node, problem.part.offset, problem.rule->id).second;
  }

  /// Returns whether a plan knows more than validation does, which justifies a second evaluation.
  [[nodiscard]] bool has_instances() const {
    for (const BlockView& block : module_.merged().blocks()) {
      const grammar::BlockType& row = block.row();
      if (row == grammar::module_block) return true;
      if (row != grammar::resource_block && row != grammar::data_block) continue;
      const bool is_repeated =
          block.argument("count").exists() || block.argument("for_each").exists();
      if (is_repeated || block.static_block(grammar::resource_lifecycle_block.name)) return true;
    }
    return false;
  }

  [[nodiscard]] RuleContext context_with(ModuleScope& scope, CheckProblems& found) const {
    return {module_,   is_root_, context_.root,     overrides_, scope,
            children_, folders_, context_.disabled, found};
  }

  /// Returns whether an output is sensitive only through an instance that may not be read.
  bool rests_on_assumed_mark(const TypedValues& tree, const CheckProblem& problem) {
    if (!problem.violates(rules::sensitive_output) || !tree.has_assumed_mark()) return false;
    if (!exposed_) {
      CheckProblems found(context_.disabled);
      TypedValues certain(module_, folders_, is_root_, found);
      certain.assume_no_marks();
      TypedValues::RuleScope scope(certain);
      MarkCheck(context_with(scope, found)).on_finish();
      exposed_.emplace();
      for (const CheckProblem& other : found.list())
        if (other.violates(rules::sensitive_output)) exposed_->insert(other.part.node);
    }
    return !exposed_->contains(problem.part.node);
  }

  /// Returns whether a value is wrong only if there are instances that a plan may lack.
  bool rests_on_instances(const TypedValues& tree, const CheckProblem& problem) {
    if (problem.violates(rules::sensitive_output) || !tree.has_approximated()) return false;
    if (!wrong_without_instances_) {
      CheckProblems found(context_.disabled);
      TypedValues empty(module_, folders_, is_root_, found);
      empty.assume_no_instances();
      TypedValues::RuleScope scope(empty);
      evaluate_all(empty, context_with(scope, found));
      wrong_without_instances_.emplace();
      for (const CheckProblem& other : found.list())
        if (other.severity == Severity::error) wrong_without_instances_->insert(other.part.node);
    }
    return !wrong_without_instances_->contains(problem.part.node);
  }

  void evaluate_all(TypedValues& tree, const RuleContext& in_plan) const {
    for (const ArgumentView& local : module_.merged().locals()) tree.local(tree.root(), local.name);
    EvaluationCheck(in_plan).check_planned();
  }

  void check_values() {
    CheckProblems found(context_.disabled);
    TypedValues tree(module_, folders_, is_root_, found);
    TypedValues::RuleScope scope(tree);
    const RuleContext in_plan = context_with(scope, found);
    // `report_value` would drop what these find in the other cases.
    if (!problems_.is_disabled(rules::planned_value)) evaluate_all(tree, in_plan);
    if (is_root_) {
      MarkCheck(in_plan).on_finish();
      for (const BlockView& block : tree.root().facts.blocks)
        TriggerFindings::report(tree, tree.root(), block);
    }
    for (const BlockView& block : tree.root().facts.written(grammar::import_block)) {
      if (knows_instances() && !reported_.contains(node_of(block.argument("to"))))
        ImportCheck::check_instances(tree, scope, block, problems_);
    }
    for (CheckProblem& problem : std::exchange(found.list(), {})) {
      if (!reported_.contains(problem.part.node) && is_new(problem) &&
          !tree.may_have_caused(problem))
        report_value(tree, std::move(problem));
    }
  }

  void report_value(TypedValues& tree, CheckProblem problem) {
    if (problem.violates(rules::missing_trigger)) return problems_.add(std::move(problem));
    const bool is_about_types = problem.violates(rules::argument_type, rules::unsupported_attribute,
                                                 rules::sensitive_output);
    const bool is_certain =
        problem.severity == Severity::error && is_root_ && is_planned(tree, problem.part) &&
        !rests_on_assumed_mark(tree, problem) && !rests_on_instances(tree, problem);
    if (!is_about_types && !(is_certain && knows_instances())) return;
    if (!problem.violates(rules::sensitive_output)) problem.rule = &rules::planned_value;
    problem.severity = is_certain ? Severity::error : Severity::warning;
    problem.detail += is_certain ? " Terraform reports this when it plans."
                                 : " A plan fails if it evaluates this expression.";
    problems_.add(std::move(problem));
  }

  /// Returns whether every plan evaluates `part`.
  bool is_planned(InstanceTree& tree, const DocumentPart& part) {
    const BlockView block = module_.around(part).block();
    if (!block) return false;
    const grammar::BlockType& row = block.row();
    if (row == grammar::locals_block || row == grammar::output_block || row == grammar::check_block)
      return true;
    return is_resource_or_call(row) && is_planned_in(tree, block, part);
  }
  bool is_planned_in(InstanceTree& tree, const BlockView& block, const DocumentPart& part) {
    for (const std::string_view name : {"count", "for_each"})
      if (is_within(part, name_part_of(block, name))) return true;
    // These blocks may not be evaluated until the plan is applied.
    for (const BlockView& nested : block.blocks()) {
      const bool is_late = is_row_named(nested.row(), grammar::provisioner_block) ||
                           is_row_named(nested.row(), grammar::connection_block) ||
                           is_row_named(nested.row(), grammar::dynamic_block);
      if (is_late && is_within(part, part_of(nested))) return false;
    }
    return tree.instances(tree.root(), module_.merged_block(block)).list.has_any();
  }

  /// Values for which another rule has already reported an error.
  std::unordered_set<NodeRef, NodeHash> reported_{};
  /// The outputs that are sensitive without any assumed mark.
  std::optional<std::unordered_set<NodeRef, NodeHash>> exposed_{};
  std::optional<std::unordered_set<NodeRef, NodeHash>> wrong_without_instances_{};
  std::set<std::tuple<NodeRef, std::size_t, std::string_view>> seen_{};
};

}  // namespace tfpp::detail
