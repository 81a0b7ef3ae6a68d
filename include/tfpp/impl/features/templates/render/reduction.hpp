// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/templates/render/render_scope.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The state of reducing one expression, which the reducers of steps and loops share.
class Reduction : private EvaluationHooks {
 public:
  Reduction(RenderScope& scope, std::shared_ptr<const ExpressionSource> source,
            EvaluationBudget& budget)
      : scope_(scope), source_(std::move(source)), budget_(budget) {}

  virtual Term reduce(const SyntaxNode& node) = 0;

  [[nodiscard]] RenderScope& scope() const noexcept { return scope_; }
  [[nodiscard]] const ExpressionSource& source() const noexcept { return *source_; }
  [[nodiscard]] EvaluationBudget& budget() const noexcept { return budget_; }

  TermContent reduce_operands(const SyntaxNode& node) {
    TermContent content;
    for (const SyntaxNode& operand : operands_of(node)) content.parts.push_back({reduce(operand)});
    return content;
  }

  /// Lets `term` keep the text of `node`.
  [[nodiscard]] Term at(const SyntaxNode& node, Term term) const {
    term.source = source_;
    term.index = node.index();
    return term;
  }

  [[nodiscard]] TermFailure failure_at(const SyntaxNode& node, const Finding& finding) const {
    return {{finding}, source_, node.index()};
  }

  /// Has the evaluator compute the value of `node` from those of its operands, the parts of `term`.
  /// @param named for a reference, the value of its name
  Term evaluated(const SyntaxNode& node, Term term, const ReferencedValue& named = {}) {
    const std::vector<SyntaxNode> operands = operands_of(node);
    std::size_t i = 0;
    const auto outcome_of = [&](const SyntaxNode& operand) {
      // The evaluator mostly asks in order.
      while (operands[i].index() != operand.index()) i = (i + 1) % operands.size();
      TreeEvaluator::Outcome outcome{term.part(i).value};
      if (term.part(i).failure) outcome.problems.push_back(term.part(i).failure->problem);
      return outcome;
    };
    named_ = named;
    TreeEvaluator evaluator(source_->text(), *this, budget_, evaluate_call);
    const TreeEvaluator::Outcome outcome = evaluator.attempt_with(node, outcome_of);
    term.value = outcome.value;
    if (!outcome.failed() && has_guessed_type(node, term))
      term.value = with_marks(EvaluatedValue(), marks_of(term.value));
    if (outcome.failed()) note_failure(node, outcome.problems.front(), term);
    return at(node, std::move(term));
  }

  /// Whether the next nodes are inside `try` or `can`.
  [[nodiscard]] bool is_catching() const noexcept { return is_catching_; }
  void set_catching(bool is_catching) noexcept { is_catching_ = is_catching; }

  /// Returns `simpler`, unless it has lost an operand of `whole` whose failure `try` or `can` would
  /// notice.
  /// @param evaluated how many of the first operands Terraform certainly evaluates
  [[nodiscard]] Term unless_failure_is_lost(Term whole, Term simpler, std::size_t evaluated) const {
    if (!is_catching_ || !(simpler.cannot_fail || simpler.has_constant_value())) return simpler;
    for (std::size_t i = 0; i < evaluated; ++i) {
      if (whole.part(i).cannot_fail || whole.part(i).has_constant_value() || whole.part(i).failure)
        continue;
      whole.value = with_marks(EvaluatedValue(), marks_of(whole.value));
      return whole;
    }
    return simpler;
  }

 private:
  void note_failure(const SyntaxNode& node, const EvaluationProblem& problem, Term& term) const {
    TermFailure failure = failure_at(node, problem.finding());
    for (std::size_t i = term.content ? term.parts().size() : 0; i-- > 0;) {
      const TermFailure* const inner = term.part(i).failure.get();
      if (inner != nullptr && inner->source == source_ && inner->problem.detail == problem.detail)
        failure.node = inner->node;
    }
    set_failure(term, std::move(failure));
  }

  /// Like Terraform, the evaluator gives some unknown results a type that they may not have once
  /// they are known: `merge` counts the attributes of an object that turns out to be null.
  static bool has_guessed_type(const SyntaxNode& node, const Term& term) {
    const EvaluatedValue& value = term.value;
    if (value.is_wholly_known() || value.type().depth() == 1) return false;
    if (node.kind() == SyntaxKind::call) return !value.is_known() && !value.type().is_collection();
    if (node.kind() != SyntaxKind::conditional || truth_of(term.part(0))) return false;
    return !term.part(1).value.has_known_type() || !term.part(2).value.has_known_type();
  }

  ReferencedValue value_of(const SyntaxNode& /*reference*/) override { return named_; }
  // The result may be for any product and version, so an unknown function is no certain failure.
  std::optional<bool> may_have_function(std::string_view name) override {
    return !grammar::is_removed_function(name);
  }
  std::optional<grammar::Target> target() override { return grammar::Target(); }

  RenderScope& scope_;
  std::shared_ptr<const ExpressionSource> source_;
  EvaluationBudget& budget_;
  ReferencedValue named_{};
  bool is_catching_ = false;
};

}  // namespace tfpp::detail
