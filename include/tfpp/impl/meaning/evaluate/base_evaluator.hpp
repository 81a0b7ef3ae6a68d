// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/scope.hpp>
#include <tfpp/impl/meaning/evaluate/convert.hpp>
#include <tfpp/impl/meaning/evaluate/quoted_text.hpp>
#include <tfpp/impl/meaning/evaluate/syntax_place.hpp>

#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The evaluator's base class: loop variables, errors and limits. Each derived class evaluates one
/// kind of node and calls `value` for the children.
class BaseEvaluator {
 public:
  BaseEvaluator(const BaseEvaluator&) = delete;
  BaseEvaluator& operator=(const BaseEvaluator&) = delete;

 protected:
  using Value = EvaluatedValue;
  using Problems = std::vector<EvaluationProblem>;

  BaseEvaluator(std::string_view source, EvaluationScope& scope, EvaluationBudget& budget) noexcept
      : scope_(scope), budget_(budget), places_(source), has_secret_(scope.hides_values()) {}
  ~BaseEvaluator() = default;

  /// Evaluates a child node. The result is unknown once the budget is exhausted.
  virtual Value value(const SyntaxNode& node) = 0;

  // ---- Errors

  void report(SyntaxPlace place, const Rule& rule, std::string detail) {
    // Errors use memory, so they count against the budget.
    budget_.spend(16);
    problems_.push_back({{rule, std::move(detail)}, place.begin, place.end});
  }
  void report(const SyntaxNode& node, const Rule& rule, std::string detail) {
    report(places_.whole(node), rule, std::move(detail));
  }

  /// A value and the errors found while evaluating it.
  struct Outcome {
    Value value{};
    Problems problems{};
    [[nodiscard]] bool failed() const noexcept { return !problems.empty(); }
  };
  /// Evaluates a node without reporting its errors.
  Outcome attempt(const SyntaxNode& node) {
    Problems before = std::exchange(problems_, {});
    Outcome outcome{value(node), {}};
    outcome.problems = std::exchange(problems_, std::move(before));
    return outcome;
  }
  /// Like `attempt`, for the argument of `try` or `can`, where errors are intended.
  Outcome attempt_expecting_errors(const SyntaxNode& node) {
    Problems before = std::exchange(latent_, {});
    Outcome outcome = attempt(node);
    latent_ = std::move(before);
    return outcome;
  }

  void report(Problems problems) {
    problems_.insert(problems_.end(), std::make_move_iterator(problems.begin()),
                     std::make_move_iterator(problems.end()));
  }

  /// Evaluates a node and sets `failed` if that reported an error.
  Value value(const SyntaxNode& node, bool& failed) {
    const std::size_t before = problems_.size();
    Value result = value(node);
    failed = problems_.size() != before;
    return result;
  }

  // ---- Variables of `for`

  struct Variable {
    std::string_view name{};
    Value value{};
  };

  [[nodiscard]] const Value* variable(std::string_view name) const noexcept {
    for (std::size_t i = variables_.size(); i > 0; --i) {
      if (variables_[i - 1].name == name) return &variables_[i - 1].value;
    }
    return nullptr;
  }

  /// Binds loop variables for the lifetime of this object.
  class Variables {
   public:
    explicit Variables(BaseEvaluator& evaluator) noexcept
        : all_(evaluator.variables_), size_(all_.size()) {}
    Variables(const Variables&) = delete;
    Variables& operator=(const Variables&) = delete;
    ~Variables() { all_.resize(size_); }
    void add(std::string_view name, Value value) { all_.push_back({name, std::move(value)}); }

   private:
    std::vector<Variable>& all_;
    std::size_t size_;
  };

  // ---- Values

  Converted converted(const Value& value, const EvaluatedType& type) {
    Converted result = convert(value, type, budget_);
    if (result.ok() || !has_secret_) return result;
    result.problem->message = discreet(result.problem->message);
    result.problem->path = discreet(result.problem->path);
    return result;
  }

  /// Returns a message that quotes parts of values, or one without them if they may be secret.
  [[nodiscard]] std::string discreet(const std::string& message) const {
    return has_secret_ ? without_quoted_texts(message) : message;
  }

  EvaluationScope& scope_;
  EvaluationBudget& budget_;
  SyntaxPlaces places_;
  Problems problems_{};
  /// Errors that deserve a warning if they are suppressed, as in an untaken branch.
  Problems latent_{};
  /// Whether a sensitive or ephemeral value has been computed. Its parts lose the mark in loops.
  bool has_secret_;

 private:
  std::vector<Variable> variables_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
