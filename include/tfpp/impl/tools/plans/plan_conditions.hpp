// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/tools/plans/plan_scope.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates validations, preconditions, postconditions and assertions.
class PlanConditions {
 public:
  explicit PlanConditions(PlanContext& plan) : plan_(plan) {}

  /// Returns one result for each object that has conditions.
  [[nodiscard]] const std::vector<CheckResult>& results() const noexcept { return results_; }

  /// Checks a variable, an output or a `check` block.
  void check(ModuleInstance& module, const BlockView& block) {
    PlanScope scope(plan_, module.site(block));
    check_all(scope, block);
  }

  /// Checks an instance of a resource or a data source.
  void check(BlockInstances& block, std::size_t index) {
    const BlockView lifecycle = block.block.static_block(grammar::resource_lifecycle_block.name);
    if (!lifecycle) return;
    PlanScope scope(plan_, block.site(index));
    check_all(scope, lifecycle);
  }

 private:
  /// From the best to the worst.
  enum class Status : std::uint8_t { pass, unknown, fail, error };

  void check_all(PlanScope& scope, const BlockView& owner) {
    constexpr std::size_t steps_per_result = 16;
    std::optional<Status> worst;
    std::vector<std::string> messages;
    for_each_block_in(owner, [&](const BlockView& nested) {
      if (nested.argument("condition").exists() && nested.row() != grammar::scoped_data_block)
        worst = (std::max)(worst.value_or(Status::pass), check_one(scope, nested, messages));
    });
    if (!worst || !scope.spend(steps_per_result)) return;
    constexpr std::string_view words[] = {"pass", "unknown", "fail", "error"};
    results_.push_back({scope.site().address(),
                        std::string(words[static_cast<std::size_t>(*worst)]), std::move(messages)});
  }

  Status check_one(PlanScope& scope, const BlockView& block, std::vector<std::string>& messages) {
    const bool is_validation = block.row() == grammar::validation_block;
    const ValueReader source = block.argument("condition");
    const Traced condition = scope.evaluate(source);
    // Terraform reports the errors in the message even if the condition holds.
    const EvaluatedValue text = scope.evaluate(block.argument("error_message")).value;
    if (std::optional<Finding> problem = is_validation ? check_validation_condition(condition.value)
                                                       : check_condition(condition.value)) {
      scope.report(std::move(*problem), source, condition.value);
      return Status::error;
    }
    if (std::optional<Finding> problem = is_validation ? std::nullopt : check_error_message(text)) {
      scope.report(std::move(*problem), block.argument("error_message"), text);
      return Status::error;
    }
    const EvaluatedValue holds = convert(condition.value, EvaluatedType::boolean()).value;
    if (!holds.has_content()) return undecided(scope, block, condition.causes);
    if (holds.as_bool()) return Status::pass;
    const EvaluatedValue message = convert(text, EvaluatedType::string()).value;
    const bool is_shown = message.has_content() && marks_of(message) == EvaluatedMarks::none &&
                          scope.spend(message.weight());
    messages.emplace_back(is_shown ? trimmed(message.as_string())
                                   : "The error message is sensitive or unknown.");
    Finding finding = failure(scope.site().block, block, messages.back());
    if (is_validation) {
      plan_.reject(scope.site(), std::move(finding),
                   plan_.variable(scope.module(), scope.site().block).value);
    } else {
      scope.report(std::move(finding), source);
    }
    return Status::fail;
  }

  Status undecided(PlanScope& scope, const BlockView& block, const Causes& causes) {
    if (causes.has(Causes::error)) return Status::error;
    if (!causes.notes.empty() && causes.notes.front()->is_about_library) {
      plan_.findings.warn("Condition is not checked",
                          joined({"The ", block.type(), " block of ", scope.site().address(),
                                  " is not checked: ", causes.notes.front()->text, "."}),
                          scope.site(), part_of(block.argument("condition")));
    }
    return Status::unknown;
  }

  static Finding failure(const BlockView& owner, const BlockView& block,
                         const std::string& message) {
    if (block.row() == grammar::validation_block) return {rules::failed_validation, message};
    if (owner.row() == grammar::output_block) return {rules::failed_precondition, message};
    if (owner.row() != grammar::check_block)
      return {rules::failed_condition, joined({"Resource ", block.type(), " failed"}), message};
    Finding finding(rules::failed_condition, "Check block assertion failed", message);
    finding.severity = Severity::warning;
    return finding;
  }

  PlanContext& plan_;
  std::vector<CheckResult> results_{};
};

}  // namespace tfpp::detail
