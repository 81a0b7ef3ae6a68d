// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/move_findings.hpp>
#include <tfpp/impl/features/check/instances/triggers.hpp>
#include <tfpp/impl/features/check/rules/certain_values.hpp>
#include <tfpp/impl/features/check/rules/given_values.hpp>
#include <tfpp/impl/features/check/rules/imports.hpp>
#include <tfpp/impl/features/check/rules/missing_library.hpp>
#include <tfpp/impl/features/check/rules/typed_values.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Follows values and marks into called modules and out of their outputs, and reports the errors
/// that they cause in every plan. A call whose instances are unknown is not followed.
class CallFlowCheck final : private CertainValues {
 public:
  /// @param called has loaded all modules below `top`
  /// @param earlier what the other rules have found, which is not reported again
  CallFlowCheck(const CheckedModule& top, ModuleFolders& called,
                const std::vector<CheckProblem>& earlier, CheckProblems& problems)
      : CertainValues(top, called, /*is_root=*/true, 8 * size_of_all(called)), problems_(problems) {
    for (const CheckProblem& problem : earlier) {
      if (problem.severity == Severity::error || problem.violates(rules::planned_value))
        reported_.insert(problem.part.node);
    }
  }

  void run() {
    // Checking an instance can append to `modules()`.
    for (std::size_t i = 0; i < modules().size();) {
      ModuleInstance& module = modules()[i++];
      for (const BlockView& block : module.facts.blocks) {
        if (problems_.is_full()) return;
        check_block(module, block);
        if (budget().is_exhausted())
          return problems_.add(out_of_steps(module.site(block).in_file(part_of(block)),
                                            "Following values into all instances of the modules"));
      }
    }
    MoveFindings::report_all(*this);
    if (!root().facts.module.is_for_opentofu()) check_imports();
  }

 private:
  static std::size_t size_of_all(const ModuleFolders& called) {
    std::size_t size = 0;
    for (std::size_t i = 0; i < called.size(); ++i)
      if (called[i].module() != nullptr) size += size_of(*called[i].module());
    return size;
  }

  /// The outputs of modules may decide the keys of an import or of its resource.
  void check_imports() {
    const std::vector<BlockView>& imports = root().facts.written(grammar::import_block);
    if (imports.empty()) return;
    TypedValues::RuleScope scope(*this);
    for (const BlockView& block : imports)
      if (!reported_.contains(node_of(block.argument("to"))))
        ImportCheck::check_instances(*this, scope, block, problems_);
  }

  void check_block(ModuleInstance& module, const BlockView& block) {
    const grammar::BlockType& row = block.row();
    if (row == grammar::module_block) instances(module, block);
    if (row == grammar::output_block) output(module, block);
    if (row == grammar::variable_block && module.call != nullptr) variable(module, block);
    if (row == grammar::resource_block || row == grammar::data_block) check_resource(module, block);
    if (row != grammar::locals_block) return;
    for (const ArgumentView& one : block.arguments()) local(module, one.name);
  }

  Traced evaluate(const Site& site, const ValueReader& value) override {
    ModuleScope& scope = site.module->facts.scope;
    Traced result;
    if (!scope.skips_absolute_path([&] { result = CertainValues::evaluate(site, value); }))
      return result;
    // `EvaluationCheck` notes the paths that do not come from a call.
    scope.evaluate(value);
    if (!scope.with_absolute_path().contains(node_of(value)) &&
        noted_.insert(node_of(value)).second)
      problems_.add(unread_path(site.in_file(part_of(value))));
    return result;
  }

  // Conditions. A value that fails one becomes unknown, so that it causes no further errors.

  Traced accepted(const Site& site, Traced given) override {
    Traced result = CertainValues::accepted(site, std::move(given));
    if (site.module->call == nullptr) return result;
    // The validations refer to the variable itself.
    site.module->values[node_of(site.block)].result = result;
    for (const BlockView& validation : site.block.static_blocks(grammar::validation_block.name)) {
      if (!fails(site, validation)) continue;
      const bool is_secret = deep_marks_of(result.value) != EvaluatedMarks::none;
      reject(site,
             failed_validation(site.block, validation,
                               is_secret ? EvaluatedValue() : message_of(site, validation)),
             {}, message_in_file(site, validation));
      return {};
    }
    return result;
  }

  Traced exported(const Site& site) override {
    return breaks_precondition(site, site.block) ? Traced() : CertainValues::exported(site);
  }

  /// Returns whether the `condition` of a block is false.
  bool fails(const Site& site, const BlockView& block) {
    const ValueReader condition = block.argument("condition");
    // `ConditionCheck` already reports a condition without references.
    if (!condition.exists() || !refers_to_anything(condition)) return false;
    const bool is_validation = block.row() == grammar::validation_block;
    Scope inputs(*this, site);
    CheckProblems notes;
    const EvaluatedValue result =
        evaluate_condition(condition, site.module->facts.scope, inputs, {}, notes, [&] {
          return EvaluatedArgument{evaluate(site, condition).value, {}};
        }).value;
    for (CheckProblem& note : notes.list()) {
      note.part = is_validation ? place_of_value(site) : site.in_file(part_of(condition));
      problems_.add(std::move(note));
    }
    if (const auto problem =
            is_validation ? check_validation_condition(result) : check_condition(result))
      report(site, {*problem, part_of(condition)});
    return is_false_condition(result, budget());
  }

  EvaluatedValue message_of(const Site& site, const BlockView& block) {
    Scope scope(*this, site);
    const EvaluatedArgument message = evaluate_in(scope, block.argument("error_message"));
    return message.ok() ? message.value : EvaluatedValue();
  }

  static NodeRef message_in_file(const Site& site, const BlockView& block) {
    const ValueReader message = block.argument("error_message");
    return message.exists() ? site.in_file(part_of(message)).node : NodeRef();
  }

  /// Reports the first precondition in `body` that is false, and returns whether there is one.
  bool breaks_precondition(const Site& site, const BlockView& body) {
    for (const BlockView& precondition : body.static_blocks(grammar::precondition_block.name)) {
      if (!fails(site, precondition)) continue;
      const std::string start = joined({"The precondition of ", site.block.address(), " is false"});
      const Finding finding =
          is_same_block(site.block, body)
              ? Finding(rules::failed_precondition, start)
              : Finding(rules::planned_value, "Resource precondition failed", start);
      CheckProblem problem{with_message_of(finding, precondition, message_of(site, precondition)),
                           part_of(precondition.argument("condition"))};
      problem.error_message = message_in_file(site, precondition);
      report(site, problem);
      return true;
    }
    return false;
  }

  // Resources.

  /// Collects the expressions that a plan evaluates for each instance.
  static void collect(const ValueReader& value, std::vector<ValueReader>& out) {
    if (!may_refer_to_anything(value)) return;
    if (holds_text(value)) return out.push_back(value);
    for (const ValueReader element : if_literal(value)) collect(element, out);
    for_each_object_member(value, [&](const ObjectMember& member) {
      // If the object is a nested block, these members may never be evaluated.
      if (member.name != comment_property && member.name != grammar::dynamic_block.name)
        collect(member.value, out);
    });
  }
  static void collect(const BlockView& body, std::vector<ValueReader>& out) {
    Access::for_each_argument(body, [&](std::string_view name, const ValueReader& value) {
      if (place_of(value).reading == grammar::Reading::expression &&
          grammar::find_argument(body.row(), name) == nullptr)
        collect(value, out);
    });
    for_each_block_in(body, [&](const BlockView& nested) {
      for (const grammar::BlockType* late :
           {&grammar::provisioner_block, &grammar::connection_block, &grammar::dynamic_block,
            &grammar::resource_lifecycle_block})
        if (is_row_named(nested.row(), *late)) return;
      collect(nested, out);
    });
  }

  /// A quick test that is never false for an expression with a reference to `each` or `count`.
  static bool may_read_instance(const ValueReader& value) {
    return text_in(value).contains("each") || text_in(value).contains("count");
  }

  void check_resource(ModuleInstance& module, const BlockView& block) {
    std::vector<ValueReader> values;
    collect(block, values);
    const BlockView lifecycle = block.static_block(grammar::resource_lifecycle_block.name);
    if (lifecycle) TriggerFindings::report(*this, module, block);
    BlockInstances& all = instances(module, block);
    for (std::size_t i = 0; all.list.is_known && i < all.list.all.size(); ++i) {
      const Site site = all.site(i);
      if (!budget().spend(values.size()) || breaks_precondition(site, lifecycle)) return;
      for (const ValueReader& value : values)
        if (i == 0 || may_read_instance(value)) evaluate(site, value);
    }
  }

  void report(const Site& site, const CheckProblem& found) override {
    CheckProblem problem = found;
    problem.part = site.in_file(problem.part);
    if (problem.severity == Severity::note) return problems_.add(std::move(problem));
    // `EvaluationCheck` reports a default that does not fit.
    if (problem.violates(rules::invalid_variable_value) &&
        !site.module->call->arguments.get(site.block.label(0)).exists())
      return;
    const bool is_about_value = problem.rule->stage == RuleStage::evaluation;
    if (problems_.is_disabled(*problem.rule) || !reported_.insert(problem.part.node).second) return;
    if (is_about_value) problem.rule = &rules::planned_value;
    if (const BlockInstances* outermost = site.module->call) {
      while (outermost->module.call != nullptr) outermost = outermost->module.call;
      problem.detail += joined({"\nThis happens in ", site.module->address(), "."});
      if (const DocumentPart call = outermost->site().in_file(part_of(outermost->block));
          !is_within(problem.part, call)) {
        problem.related = call;
        problem.related_note = "called from here";
      }
    }
    if (is_about_value) problem.detail += " Terraform reports this when it plans.";
    problems_.add(std::move(problem));
  }

  CheckProblems& problems_;
  /// Each value gets one error, however many instances evaluate it.
  std::unordered_set<NodeRef, NodeHash> reported_{};
  std::unordered_set<NodeRef, NodeHash> noted_{};
};

}  // namespace tfpp::detail
