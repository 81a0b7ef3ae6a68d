// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/plan_knowledge.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

inline std::string wrong_text_detail(const EvaluatedType& type) {
  return joined({"Expected ", with_article(type.name()),
                 ", but the text outside ${ } makes this a string that cannot be converted. "
                 "Put the whole expression between ${ and }."});
}

/// Finds the operands, conditions, indexes and arguments within an expression that are unknown, but
/// whose type or literal text is wrong in every plan. `PlannedTypeCheck` chooses the expressions.
class PlannedOperandCheck {
 public:
  PlannedOperandCheck(ModuleScope& scope, PlanKnowledge& knowledge, CheckProblems& problems)
      : scope_(scope), knowledge_(knowledge), problems_(problems) {}

  /// Reports the first problem in the parts of `value` that are certain to be evaluated.
  void check(const ValueReader& value, const SyntaxTree& tree) {
    value_ = value;
    is_done_ = false;
    pending_.assign(1, tree.root());
    while (!pending_.empty() && !is_done_) {
      const SyntaxNode node = pending_.back();
      pending_.pop_back();
      check_node(node);
      // If the right operand decides the result, the errors within the left one are dropped too.
      if (!may_short_circuit(node)) push_evaluated(pending_, node);
    }
  }

 private:
  /// A function that checks the kind of a collection only once it is known.
  struct Taker {
    std::string_view name;
    bool takes_set;
    /// Whether all arguments are collections, and not only the first.
    bool takes_many;
  };
  static constexpr Taker takers[] = {{"coalescelist", false, true},
                                     {"contains", true, false},
                                     {"flatten", true, false},
                                     {"index", false, false}};

  bool may_short_circuit(const SyntaxNode& node) {
    return is_and_or(node) && scope_.may_short_circuit();
  }

  void check_node(const SyntaxNode& node) {
    switch (node.kind()) {
      case SyntaxKind::unary:
      case SyntaxKind::binary:
        return check_operands(node);
      case SyntaxKind::conditional:
      case SyntaxKind::template_if:
        return check_choice(*node.begin());
      case SyntaxKind::reference:
        return check_indexes(node);
      case SyntaxKind::call:
        return check_call(node);
      default:
        return;
    }
  }

  void check_operands(const SyntaxNode& node) {
    using enum SyntaxOperator;
    if (node.op() == equal || node.op() == not_equal) return;
    const bool takes_bool =
        is_and_or(node) || (node.kind() == SyntaxKind::unary && node.op() != negate);
    for (const SyntaxNode operand : node) {
      check_text(operand, takes_bool ? EvaluatedType::boolean() : EvaluatedType::number(),
                 rules::invalid_operand);
      if (may_short_circuit(node)) return;
    }
  }

  void check_choice(const SyntaxNode& condition) {
    check_text(condition, EvaluatedType::boolean(), rules::condition_type);
    const bool is_loop = is_for_expression(condition);
    const bool may_be_other = is_loop || condition.kind() == SyntaxKind::reference ||
                              condition.kind() == SyntaxKind::call;
    if (!may_be_other) return;
    const std::string_view text = text_in(value_).substr(
        condition.begin_offset(), condition.end_offset() - condition.begin_offset());
    if (harmless_conditions_.contains(text) || !knowledge_.is_known(condition)) return;
    const EvaluatedValue result = knowledge_.value_of(value_, condition);
    if (!is_loop && !knowledge_.never_converts(result, EvaluatedType::boolean())) {
      harmless_conditions_.insert(text);
      return;
    }
    report(condition, rules::condition_type,
           joined({"A condition must be true or false, but this is ",
                   is_loop ? "a collection" : with_article(result.type().name()), "."}));
  }

  void check_indexes(const SyntaxNode& reference) {
    for (const SyntaxNode step : reference) {
      if (step.kind() == SyntaxKind::splat) return;
      if (step.kind() != SyntaxKind::index ||
          !knowledge_.is_wrong_text(*step.begin(), EvaluatedType::number()))
        continue;
      const EvaluatedKind kind =
          knowledge_.value_of(value_, reference.begin_offset(), step.begin_offset()).kind();
      if (kind == EvaluatedKind::list || kind == EvaluatedKind::tuple)
        report(step, rules::invalid_index, wrong_text_detail(EvaluatedType::number()));
      return;
    }
  }

  void check_call(const SyntaxNode& call) {
    const BuiltInFunction* function = find_function(call.text());
    if (function == nullptr || function->traits.is_newer || call.expands()) return;
    const FunctionSignature signature = function->signature();
    std::size_t index = 0;
    for (const SyntaxNode argument : call) {
      if (index >= signature.count && !signature.is_variadic) return;
      const std::string_view type = signature.parameter(index++).type;
      if (type == "number")
        check_text(argument, EvaluatedType::number(), rules::invalid_function_argument);
    }
    for (const Taker& taker : takers)
      if (taker.name == function->name) check_collections(call, taker);
  }

  void check_collections(const SyntaxNode& call, const Taker& taker) {
    for (const SyntaxNode argument : call) {
      const EvaluatedType type = knowledge_.value_of(value_, argument).type();
      const bool is_taken =
          type.is_dynamic() ||
          (type.is_sequence() && (taker.takes_set || !type.is(EvaluatedKind::set)));
      if (!is_taken && knowledge_.is_known(call)) {
        return report(argument, rules::function_error,
                      joined({taker.name, " takes a list", taker.takes_set ? ", set" : "",
                              " or tuple, but this is ", with_article(type.name()), "."}));
      }
      if (!taker.takes_many) return;
    }
  }

  void check_text(const SyntaxNode& node, const EvaluatedType& type, const Rule& cause) {
    if (knowledge_.is_wrong_text(node, type)) report(node, cause, wrong_text_detail(type));
  }

  /// @param cause the rule that the value violates once it is known; it supplies the summary
  void report(const SyntaxNode& part, const Rule& cause, std::string detail) {
    // `EvaluationCheck` reports the errors that known values cause.
    if (std::exchange(is_done_, true) || !scope_.evaluate(value_).ok()) return;
    problems_.add({rules::plan_type_mismatch, cause.summary, std::move(detail)},
                  part_of(value_, part));
  }

  ModuleScope& scope_;
  PlanKnowledge& knowledge_;
  CheckProblems& problems_;
  ValueReader value_{};
  bool is_done_ = false;
  std::vector<SyntaxNode> pending_{};
  /// Most conditions occur many times. The keys refer to the module's tapes.
  std::unordered_set<std::string_view> harmless_conditions_{};
};

}  // namespace tfpp::detail
