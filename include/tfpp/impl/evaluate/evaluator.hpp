// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/syntax_place.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates a syntax tree as Terraform does.
///
/// In: a tree, and an `EvaluationHooks` that resolves its references.
/// Out: a known, null or unknown value of some type, and the errors that Terraform would report.
///
/// The evaluator knows nothing about modules, files or line numbers. When it cannot be sure of
/// Terraform's result, the value is unknown and no error is reported. That includes nodes deeper
/// than `max_depth`, so no tree can overflow the stack.
///
/// A loop and a call have state of their own, and are evaluated by `LoopEvaluator` and
/// `CallEvaluator` through the public members.
///
/// @see https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md
class TreeEvaluator {
 public:
  static constexpr std::size_t max_depth = 400;

  using Problems = std::vector<EvaluationProblem>;
  using EvaluateCall = EvaluatedValue (*)(TreeEvaluator& evaluator, const SyntaxNode& call);

  /// @param source the text that the tree was parsed from
  /// @param evaluate_call null leaves the results of all functions unknown, which halves the time
  /// to compile the evaluator
  TreeEvaluator(std::string_view source, EvaluationHooks& scope, EvaluationBudget& budget,
                EvaluateCall evaluate_call = nullptr) noexcept
      : scope_(scope),
        budget_(budget),
        evaluate_call_(evaluate_call),
        places_(source),
        has_secret_(scope.hides_values()) {}
  TreeEvaluator(const TreeEvaluator&) = delete;
  TreeEvaluator& operator=(const TreeEvaluator&) = delete;

  Evaluated evaluate(const SyntaxNode& root);

  /// Evaluates another text, such as a template that a function renders, with the same budget.
  Evaluated evaluate_nested(const SyntaxTree& tree, std::string_view source,
                            EvaluationHooks& scope) {
    TreeEvaluator nested(source, scope, budget_, evaluate_call_);
    nested.checks_versions_ = true;
    return nested.evaluate(tree.root());
  }

  [[nodiscard]] EvaluationHooks& scope() const noexcept { return scope_; }
  [[nodiscard]] EvaluationBudget& budget() const noexcept { return budget_; }
  [[nodiscard]] const SyntaxPlaces& places() const noexcept { return places_; }
  /// Returns true inside `try`, `can` and rendered templates. Elsewhere, a rule of `check` reports
  /// the functions that the target lacks.
  [[nodiscard]] bool checks_versions() const noexcept { return checks_versions_; }

  // ---- Child nodes

  /// Evaluates a node. The result is unknown once the budget is exhausted.
  EvaluatedValue value(const SyntaxNode& node);
  /// Evaluates a node and sets `failed` if that reported an error.
  EvaluatedValue value(const SyntaxNode& node, bool& failed);

  /// A value and the errors found while evaluating it.
  struct Outcome {
    EvaluatedValue value{};
    Problems problems{};
    [[nodiscard]] bool failed() const noexcept { return !problems.empty(); }
  };
  /// Evaluates a node without reporting its errors.
  Outcome attempt(const SyntaxNode& node);
  /// Like `attempt`, for the argument of `try` or `can`, where errors are intended.
  Outcome attempt_expecting_errors(const SyntaxNode& node);
  using ChildOutcome = FunctionRef<Outcome(const SyntaxNode&)>;
  /// Like `attempt`, for a caller that has evaluated the node's operands already.
  Outcome attempt_with(const SyntaxNode& node, const ChildOutcome& outcome_of);
  /// Turns the misspellings in a part that Terraform may evaluate into warnings.
  void warn_of_slips(const Problems& problems);

  /// Terraform drops the marks of an unknown value in a few places. An input variable is known when
  /// Terraform plans, so its marks will arrive. Returns them if `node` is such a variable.
  [[nodiscard]] static EvaluatedMarks lasting_marks(const SyntaxNode& node,
                                                    const EvaluatedValue& its_value) noexcept;

  // ---- Errors

  /// Returns the new problem.
  EvaluationProblem& report(SyntaxPlace place, const Rule& rule, std::string detail);
  EvaluationProblem& report(const SyntaxNode& node, const Rule& rule, std::string detail) {
    return report(places_.whole(node), rule, std::move(detail));
  }
  [[nodiscard]] std::size_t problem_count() const noexcept { return problems_.size(); }
  /// Counts the steps that depend on something unknown. Only an expression with one can fail later.
  [[nodiscard]] std::size_t open_results() const noexcept {
    return open_results_ + scope_.open_splats();
  }

  /// Returns the `hidden` words if the expression has a secret. Otherwise returns the `shown` ones,
  /// and the next problem keeps both, in case its value turns out to be secret later.
  std::string worded(SecretWording wording);
  /// Quotes a part of a value for the next problem.
  std::string shown(std::string_view text);

  /// Converts a value. The message of a failure respects `secrecy`.
  Converted converted(const EvaluatedValue& value, const EvaluatedType& type);
  /// Returns the marks with which a message must treat any value of this expression.
  [[nodiscard]] EvaluatedMarks secrecy() const noexcept {
    return has_secret_ ? EvaluatedMarks::sensitive : EvaluatedMarks::none;
  }

  // ---- Variables of `for`

  struct Variable {
    std::string_view name{};
    EvaluatedValue value{};
  };

  /// Binds loop variables for the lifetime of this object.
  class Variables {
   public:
    explicit Variables(TreeEvaluator& evaluator) noexcept
        : all_(evaluator.variables_), size_(all_.size()) {}
    Variables(const Variables&) = delete;
    Variables& operator=(const Variables&) = delete;
    ~Variables() { all_.resize(size_); }
    void add(std::string_view name, EvaluatedValue value) {
      all_.push_back({name, std::move(value)});
    }

   private:
    LeanVector<Variable>& all_;
    std::size_t size_;
  };

 private:
  // ---- evaluator.ipp

  EvaluatedValue evaluated(const SyntaxNode& node);
  EvaluatedValue given_value(const SyntaxNode& node);
  EvaluatedValue tuple(const SyntaxNode& node);
  EvaluatedValue object(const SyntaxNode& node);
  [[nodiscard]] bool is_affordable(const EvaluatedValue& built) noexcept;
  void report(Problems problems);

  // ---- operators.ipp

  EvaluatedValue unary(const SyntaxNode& node);
  EvaluatedValue binary(const SyntaxNode& node);
  std::optional<EvaluatedValue> short_circuit(SyntaxOperator op, const Outcome& left,
                                              const Outcome& right);
  bool convert_operand(const SyntaxNode& node, std::string_view which, SyntaxOperator op,
                       EvaluatedValue& operand);
  EvaluatedValue equality(SyntaxOperator op, const EvaluatedValue& a, const EvaluatedValue& b);
  EvaluatedValue arithmetic(const SyntaxNode& node, const EvaluatedValue& a,
                            const EvaluatedValue& b);
  EvaluatedValue fail_operation(const SyntaxNode& node, std::string detail);
  EvaluatedValue fail_null_operand(const SyntaxNode& node);

  // ---- conditional.ipp

  struct CommonType;
  EvaluatedValue conditional(const SyntaxNode& node);
  CommonType common_type(const Outcome& yes_outcome, const Outcome& no_outcome);
  EvaluatedValue chosen_result(const SyntaxNode& node, std::string_view which,
                               const Outcome& chosen, const Outcome& other,
                               const CommonType& common);

  // ---- steps.ipp

  struct Steps;
  EvaluatedValue reference(const SyntaxNode& node);
  EvaluatedValue postfix(const SyntaxNode& node);
  [[nodiscard]] const EvaluatedValue* variable(std::string_view name) const noexcept;
  EvaluatedValue steps(EvaluatedValue at, const Steps& all);
  EvaluatedValue attribute(const SyntaxNode& step, const EvaluatedValue& from);
  EvaluatedValue index(const SyntaxNode& step, const EvaluatedValue& from,
                       const EvaluatedValue& key);
  EvaluatedValue element(const SyntaxNode& step, const EvaluatedValue& from,
                         const EvaluatedValue& key);
  EvaluatedValue member(const SyntaxNode& step, const EvaluatedValue& from,
                        const EvaluatedValue& key);
  EvaluatedType any_element(const EvaluatedType& from);
  EvaluatedValue splat(const EvaluatedValue& from, const SyntaxNode& marker, const Steps& each);
  EvaluatedType splat_type(const EvaluatedType& from, const Steps& each);
  EvaluatedValue failed_splat(const EvaluatedValue& from, const Steps& each);
  EvaluatedValue fail_step(const SyntaxNode& step, const Rule& rule, std::string detail);
  EvaluatedValue fail_missing_attribute(const SyntaxNode& step, const EvaluatedType& object);
  EvaluatedValue fail_index(const SyntaxNode& step, std::string detail);
  EvaluatedValue fail_missing_element(const SyntaxNode& step, EvaluatedMarks marks,
                                      std::string detail);

  // ---- loops.ipp

  EvaluatedValue for_expression(const SyntaxNode& node);

  // ---- templates.ipp

  EvaluatedValue template_text(const SyntaxNode& node);
  EvaluatedValue template_loop(const SyntaxNode& node);

  EvaluationHooks& scope_;
  EvaluationBudget& budget_;
  EvaluateCall evaluate_call_;
  SyntaxPlaces places_;
  Problems problems_{};
  std::size_t open_results_ = 0;
  /// Counts the results that have a part of unknown type.
  std::size_t untyped_results_ = 0;
  /// Errors that deserve a warning if they are suppressed, as in an untaken branch.
  Problems latent_{};
  /// Whether a sensitive or ephemeral value has been computed. Its parts lose the mark in loops.
  bool has_secret_;
  /// What `worded` has returned since the last problem.
  LeanVector<SecretWording> wordings_{};
  bool checks_versions_ = false;
  LeanVector<Variable> variables_{};
  std::size_t depth_ = 0;
  /// Is set during `attempt_with`.
  const ChildOutcome* child_outcome_ = nullptr;
};

/// The `EvaluateCall` that runs the functions. `<tfpp/evaluate.hpp>` brings its definition.
EvaluatedValue evaluate_call(TreeEvaluator& evaluator, const SyntaxNode& call);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/evaluator.ipp>
#endif
