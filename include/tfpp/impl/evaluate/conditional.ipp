// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/conditional_mismatch.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

/// Evaluates `condition ? yes : no` and the `%{ if }` directive.
namespace tfpp::detail {

/// The common type of the two results.
struct TreeEvaluator::CommonType {
  EvaluatedType type{};
  bool exists = true;
  /// Whether the common type cannot be determined.
  bool is_open = false;
  /// Whether the type may change once unknown values are known.
  bool may_change = false;
};

/// Returns what holds for both results.
inline EvaluatedValue either(const EvaluatedValue& yes, const EvaluatedValue& no,
                             const EvaluatedType& type) {
  if (yes.is_null() && no.is_null()) return EvaluatedValue::null(type);
  EvaluatedValue out = EvaluatedValue::unknown(type);
  if (yes.type() == no.type()) {
    if (type.is(EvaluatedKind::number) && equal(yes, no) == true) return yes;
    const std::optional<EvaluatedValue::Bounds> a = yes.bounds();
    const std::optional<EvaluatedValue::Bounds> b = no.bounds();
    if (a && b) out = out.within({(std::min)(a->low, b->low), (std::max)(a->high, b->high)});
  }
  return yes.is_never_null() && no.is_never_null() ? out.never_null() : out;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::conditional(const SyntaxNode& node) {
  SyntaxNode::Iterator child = node.begin();
  const SyntaxNode condition = *child;
  const SyntaxNode if_so = *++child;
  const SyntaxNode if_not = *++child;
  const Outcome yes = attempt(if_so);
  const Outcome no = attempt(if_not);
  const CommonType common = common_type(yes, no);
  if (!common.exists) {
    const auto reason = [&](EvaluatedMarks marks) {
      return conditional_mismatch(yes.value.type(), no.value.type(), marks);
    };
    report({places_.whole(if_so).begin, places_.whole(if_not).end}, rules::inconsistent_conditional,
           joined({"The two results have no type in common: ",
                   worded({reason(EvaluatedMarks::none), reason(EvaluatedMarks::sensitive)}),
                   ". Convert one of them."}));
    return {};
  }
  const EvaluatedMarks branch_marks = marks_of(yes.value) | marks_of(no.value);
  // Terraform may stop here with an error.
  if (common.is_open)
    return with_marks(EvaluatedValue(), branch_marks | marks_of(attempt(condition).value));
  const EvaluatedValue choice = value(condition);
  if (choice.is_null()) {
    report(condition, rules::null_condition, "The condition is null; it must be true or false.");
    return EvaluatedValue::unknown(common.type);
  }
  const EvaluatedMarks marks = marks_of(choice) | branch_marks;
  if (!choice.is_known()) {
    if (scope_.terraform_knows(choice))
      for (const Outcome* branch : {&yes, &no}) warn_of_slips(branch->problems);
    // Terraform may know a value that tfpp does not compute, and stop here with an error.
    if (!converted(choice, EvaluatedType::boolean()).ok())
      return with_marks(EvaluatedValue(), marks);
    const auto has_type_of_terraform = [&](const Outcome& branch) {
      return (branch.failed() && scope_.is_validation()) || lacks_types_for_terraform(branch.value);
    };
    EvaluatedValue result = either(yes.value, no.value, common.type);
    if (common.type.has_dynamic() && budget_.spend(yes.value.weight() + no.value.weight()) &&
        !(yes.value.has_known_type() && no.value.has_known_type()) && has_type_of_terraform(yes) &&
        has_type_of_terraform(no))
      Access::set_origin(result, origin_without_type);
    budget_.spend(cost::element * result.size());
    return with_marks(result, marks);
  }
  Converted converted_choice = converted(choice, EvaluatedType::boolean());
  if (!converted_choice.ok()) {
    report(condition, rules::condition_type, converted_choice.problem->about("The condition"));
    return EvaluatedValue::unknown(common.type);
  }
  if (!converted_choice.value.is_known()) return with_marks(EvaluatedValue(), marks);
  const bool is_yes = converted_choice.value.as_bool();
  const Outcome& chosen = is_yes ? yes : no;
  report(chosen.problems);
  return with_marks(
      chosen_result(is_yes ? if_so : if_not, is_yes ? "The first result" : "The second result",
                    chosen, is_yes ? no : yes, common),
      marks);
}

TFPP_INLINE TreeEvaluator::CommonType TreeEvaluator::common_type(const Outcome& yes_outcome,
                                                                 const Outcome& no_outcome) {
  const EvaluatedValue& yes = yes_outcome.value;
  const EvaluatedValue& no = no_outcome.value;
  const auto is_bare_null = [](const EvaluatedValue& value) {
    return value.is_null() && value.type().is_dynamic() && marks_of(value) == EvaluatedMarks::none;
  };
  if (is_bare_null(yes)) return {no.type()};
  if (is_bare_null(no)) return {yes.type()};
  // The type of a failed branch cannot become known later.
  const auto is_open = [](const Outcome& outcome) {
    return outcome.value.type().is_dynamic() && !outcome.failed();
  };
  if (yes.type().is_dynamic() || no.type().is_dynamic())
    return {{}, true, false, is_open(yes_outcome) || is_open(no_outcome)};
  const bool is_known = yes.has_known_type() && no.has_known_type();
  const TypeRules rules(
      budget_, is_known ? TypeRules::Dynamic::is_null : TypeRules::Dynamic::may_be_anything);
  std::optional<EvaluatedType> type = rules.unify({yes.type(), no.type()});
  if (rules.is_guess())
    return {{}, !never_unify({yes, no}, {yes.type(), no.type()}, budget_), true};
  if (!type) return {{}, false};
  return {std::move(*type), true, false, !is_known && yes.type() != no.type()};
}

TFPP_INLINE EvaluatedValue TreeEvaluator::chosen_result(const SyntaxNode& node,
                                                        std::string_view which,
                                                        const Outcome& chosen, const Outcome& other,
                                                        const CommonType& common) {
  Converted out = converted(chosen.value, common.type);
  if (common.may_change) {
    if (!out.ok() || chosen.failed()) return {};
    OpenTypes open(std::move(out.value), budget_);
    // The type of a failed branch cannot become known later.
    if (!other.failed()) open.add(other.value);
    return open.add(chosen.value).certain_part();
  }
  if (out.ok()) return std::move(out.value);
  report(node, rules::inconsistent_conditional, out.problem->about(which));
  return EvaluatedValue::unknown(common.type);
}

}  // namespace tfpp::detail
