// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/rules/marks.hpp>
#include <tfpp/impl/project/plan/plan_scope.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns a local value.
inline Traced local_value(PlanContext& plan, PlannedModule& module, std::string_view name) {
  const ValueReader source = module.facts.scope.local_source(name);
  if (!source) return Traced::failed();
  const PlanSite site = module.site({}, source.place().name);
  return plan.once(module.values[source.node()], site, [&plan, &module, site, source] {
    return PlanScope(plan, module, site).evaluate(source);
  });
}

/// Returns whether a part of a value has `mark` in Terraform too. A value of unknown type may have
/// a mark that Terraform gives only to a part that is not read.
inline bool is_surely_marked(const EvaluatedValue& value, EvaluatedMarks mark) {
  if (!has_mark(value.deep_marks(), mark)) return false;
  if (has_mark(value.marks(), mark)) return value.is_known() || !value.type().is_dynamic();
  for (const EvaluatedValue& element : value.elements())
    if (is_surely_marked(element, mark)) return true;
  return false;
}

/// Converts the value of a variable or an output to its type, and gives it the declared marks.
inline std::optional<ConversionProblem> apply_declaration(Traced& given, const BlockView& block,
                                                          PlanScope& scope) {
  const TypeConstraint& constraint = scope.module().facts.constraint(block);
  const EvaluatedType& type = constraint.type();
  given.value = given.value.with_marks(declared_marks(block));
  if (type.is_dynamic() || given.value.type() == type || !scope.spend(given.value.weight()))
    return std::nullopt;
  Converted result = constraint.convert(given.value);
  given.value = result.value.with_marks(declared_marks(block));
  if (!result.ok()) given.causes = {Causes::error};
  // Terraform may know more of such a result than tfpp.
  if (!type.is_primitive() && !(type.is_collection() && type.element().is_primitive()))
    given.causes.flags |= Causes::other;
  return std::move(result.problem);
}

/// Returns the value of an output.
inline Traced output_value(PlanContext& plan, PlannedModule& module, const BlockView& block) {
  return plan.once(module.values[block.node()], module.site(block), [&plan, &module, block] {
    PlanScope scope(plan, module, module.site(block));
    Traced result = scope.evaluate(block.get("value"));
    if (const std::optional<ConversionProblem> problem = apply_declaration(result, block, scope))
      scope.report({rules::output_type, problem->about("The value")}, block.get("value"),
                   result.value);
    const bool is_root = module.call == nullptr;
    const bool is_ephemeral = is_surely_marked(result.value, EvaluatedMarks::ephemeral);
    if (!is_ephemeral && !(is_root && is_surely_marked(result.value, EvaluatedMarks::sensitive)))
      return result;
    const std::optional<CheckProblem> problem =
        output_mark_problem(module.facts.module, is_root, block, block.get("value"), result.value);
    if (!problem) return result;
    plan.report.add(problem->finding(), scope.site(), problem->part, /*is_secret=*/true);
    return is_ephemeral ? Traced::failed() : result;
  });
}

/// An input variable in one instance of a module.
class PlanVariable {
 public:
  PlanVariable(PlanContext& plan, PlannedModule& module, BlockView block)
      : plan_(plan), module_(module), block_(std::move(block)) {}

  /// Returns the value, converted to the variable's type.
  [[nodiscard]] Traced value() const {
    return plan_.once(module_.values[block_.node()], module_.site(block_),
                      [variable = *this] { return variable.computed(); });
  }

  /// Reports a problem with the value where it is given, or else at the declaration.
  void report(Finding finding, bool is_secret) const {
    const PlanSite own = module_.site(block_);
    const ValueReader source = given();
    const bool is_written = source && (module_.call != nullptr || !option());
    const PlanSite site = is_written && module_.call != nullptr
                              ? module_.call->module.site(module_.call->block)
                              : own;
    plan_.report.add(std::move(finding), site, is_written ? part_of(source) : part_of(block_),
                     is_secret || is_secret_variable(block_), own.address());
  }

 private:
  [[nodiscard]] ValueReader option() const {
    const auto found = plan_.inputs.variables.find(block_.label(0));
    return found == plan_.inputs.variables.end() ? ValueReader() : found->second;
  }

  [[nodiscard]] ValueReader given() const {
    if (module_.call != nullptr) return module_input(module_.call->block, block_.label(0));
    return option() ? option() : plan_.files.get(block_.label(0));
  }

  [[nodiscard]] Traced computed() const {
    PlanScope scope(plan_, module_, module_.site(block_));
    std::optional<Traced> result;
    if (const ValueReader source = given()) {
      result = module_.call == nullptr
                   ? scope.evaluate(source)
                   : PlanScope(plan_, *module_.call, module_.index).evaluate(source);
    }
    const bool is_rejected_null =
        result && result->value.is_null() && !block_.get("nullable").try_as<bool>().value_or(true);
    const ValueReader otherwise = block_.get("default");
    if (otherwise && (!result || is_rejected_null)) {
      result = scope.evaluate(otherwise);
    } else if (is_rejected_null) {
      report({rules::null_module_argument,
              joined({scope.site().address(),
                      " is not nullable and has no default. Pass a value other than null."})},
             false);
      result = Traced::failed();
    } else if (!result) {
      result = unset(scope.site());
    }
    if (module_.call != nullptr && !is_flag_set(block_, "ephemeral") &&
        is_surely_marked(result->value, EvaluatedMarks::ephemeral)) {
      report(ephemeral_argument(module_.facts.module, module_.call->block, block_.label(0)), true);
      result = Traced::failed();
    }
    const bool is_secret = result->value.deep_marks() != EvaluatedMarks::none;
    if (const std::optional<ConversionProblem> problem =
            apply_declaration(*result, block_, scope)) {
      report({rules::invalid_variable_value,
              joined({"The value does not fit the type of ", scope.site().address(), ": ",
                      problem->text(), "."})},
             is_secret);
    }
    return std::move(*result);
  }

  [[nodiscard]] Traced unset(const PlanSite& site) const {
    const std::string address = site.address();
    plan_.report.warn("No value for required variable",
                      address +
                          " has no value, so it is unknown. Terraform would ask for one. Set "
                          "it in OfflineOptions::variables.",
                      site, part_of(block_));
    return {{},
            plan_.inputs.notes.offline(address + " has no value (use OfflineOptions::variables)")};
  }

  PlanContext& plan_;
  PlannedModule& module_;
  BlockView block_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
