// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Checks the events, actions and conditions of `action_trigger` blocks.
class ActionTriggerCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    if (block.row() != grammar::resource_block) return;
    for (const BlockView& lifecycle : block.static_blocks(grammar::resource_lifecycle_block.name)) {
      if (lifecycle.row() != grammar::resource_lifecycle_block) continue;
      for (const BlockView& trigger : lifecycle.static_blocks(grammar::action_trigger_block.name))
        check_trigger(trigger);
    }
  }

  /// Checks `expression` if it is an element of `actions`.
  void on_expression(const CheckedExpression& expression) override {
    if (expression.argument_role() != grammar::Role::triggered_actions) return;
    std::size_t actions = 0;
    bool is_valid = true;
    for_each_reference(expression.tree, {},
                       [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
                         const ReferenceSteps steps(node);
                         if (is_valid) is_valid = check_reference(expression, steps, actions);
                       });
    if (!is_valid || actions == 1) return;
    if (actions == 0) return report_no_actions(expression.part());
    report(expression, "Invalid action expression",
           "Each element of \"actions\" must refer to exactly one action. Write a separate element "
           "for each action.");
  }

 private:
  void check_trigger(const BlockView& trigger) {
    std::vector<std::string> seen;
    bool has_before_create = false;
    bool has_destroy = false;
    const ValueReader events = trigger.argument("events");
    for (const ValueReader event : if_literal(events)) {
      const std::string name = event.try_as<std::string>().value_or("");
      if (std::ranges::contains(seen, name)) {
        problems_.add({rules::action_trigger, joined({"Duplicate \"", name, "\" event"}),
                       "Each event may be listed only once. Remove the duplicate."},
                      part_of(event));
      }
      has_before_create = has_before_create || name == "before_create";
      has_destroy = has_destroy || name.ends_with("_destroy");
      seen.push_back(name);
    }
    const ValueReader actions = trigger.argument("actions");
    if (actions.is_list() && actions.empty()) report_no_actions(part_of(trigger));
    if (events.is_list() && seen.empty()) {
      problems_.add({rules::action_trigger, "No events specified",
                     "An action_trigger needs at least one event, such as \"after_create\"."},
                    part_of(trigger));
    }
    const ValueReader condition = trigger.argument("condition");
    if (!condition.exists() || !module_.has(grammar::caller_since)) return;
    if (has_destroy) {
      problems_.add({rules::action_trigger, "Condition on destroy action",
                     "An action triggered by a destroy event cannot have a condition. Remove the "
                     "condition, or move the event to a separate action_trigger."},
                    part_of(condition));
    }
    if (has_before_create && refers_to_self(condition)) {
      problems_.add({rules::action_trigger, "Reference to self in before_create condition",
                     "The attributes of self may be unknown before the resource is created. Move "
                     "before_create to a separate action_trigger."},
                    part_of(condition));
    }
  }
  static bool refers_to_self(const ValueReader& condition) {
    bool found = false;
    for_each_reference_in(condition, [&](const SyntaxNode& reference, const ValueReader&) {
      found = found || root_kind(reference.text()) == AddressKind::self_;
    });
    return found;
  }

  void report_no_actions(const DocumentPart& part) {
    problems_.add(
        {rules::action_trigger, "No actions specified",
         "An action_trigger needs at least one action, such as action.aws_lambda_invoke.notify."},
        part);
  }
  void report(const CheckedExpression& expression, std::string_view summary, std::string detail) {
    problems_.add({rules::action_trigger, summary, std::move(detail)}, expression.part());
  }

  /// Returns whether an element of `actions` may contain the reference. Increments `actions` if the
  /// reference names an action.
  bool check_reference(const CheckedExpression& expression, const ReferenceSteps& steps,
                       std::size_t& actions) {
    const std::string_view root = steps[0];
    if (is_repetition(root_kind(root))) return true;
    if (root_kind(root) == AddressKind::module) {
      report(expression, "Invalid reference to action outside this module",
             "A resource can only trigger actions declared in the same module.");
      return false;
    }
    if (root != grammar::action_block.name || !steps.is_name(1) || !steps.is_name(2)) {
      report(expression, "Invalid action argument inside action_triggers",
             "Expected a reference to an action, such as action.aws_lambda_invoke.notify. Its "
             "index may refer to count.index or each.key.");
      return false;
    }
    ++actions;
    if (module_.is_whole() && !module_.find(root, {steps[1], steps[2]}))
      report_undeclared(expression, joined({steps[1], ".", steps[2]}));
    return true;
  }
  void report_undeclared(const CheckedExpression& expression, const std::string& name) {
    const std::string suggestion = module_.suggest(name, [&](const auto& consider) {
      for (const BlockView& action : module_.merged().blocks(grammar::action_block.name))
        consider(joined({action.label(0), ".", action.label(1)}));
    });
    problems_.add({rules::undeclared_action,
                   joined({"This module does not declare action.", name, ".", suggestion})},
                  expression.part());
  }
};

}  // namespace tfpp::detail
