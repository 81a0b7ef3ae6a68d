// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/template_evaluator.hpp>

#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Leaves the results of all functions unknown, which halves the time to compile the evaluator.
class WithoutCalls : public TemplateEvaluator {
 protected:
  using TemplateEvaluator::TemplateEvaluator;

  static Value call(const SyntaxNode& /*node*/) { return {}; }
};

/// Evaluates a syntax tree as Terraform does.
///
/// In: a tree, and an `EvaluationScope` that resolves its references.
/// Out: a known, null or unknown value of some type, and the errors that Terraform would report.
///
/// The evaluator knows nothing about modules, files or line numbers. When it cannot be sure of
/// Terraform's result, the value is unknown and no error is reported. That includes nodes deeper
/// than `max_depth`, so no tree can overflow the stack.
///
/// @see https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md
/// @tparam Calls `CallEvaluator`, or `WithoutCalls`
template <class Calls>
class Evaluator final : public Calls {
  using Value = EvaluatedValue;
  using Calls::budget_, Calls::has_secret_, Calls::latent_, Calls::problems_;

 public:
  static constexpr std::size_t max_depth = 400;

  /// @param source the text that the tree was parsed from
  Evaluator(std::string_view source, EvaluationScope& scope, EvaluationBudget& budget) noexcept
      : Calls(source, scope, budget) {}

  Evaluated evaluate(const SyntaxNode& root) {
    Value result = value(root);
    if (problems_.empty()) {
      problems_ = std::move(latent_);
      for (EvaluationProblem& problem : problems_) problem.severity = Severity::warning;
    }
    return {std::move(result), std::move(problems_)};
  }

 private:
  Value value(const SyntaxNode& node) override {
    if (depth_ == max_depth || !budget_.spend()) return {};
    ++depth_;
    Value result = evaluated(node);
    --depth_;
    if (result.has_content() && result.deep_marks() != EvaluatedMarks::none) has_secret_ = true;
    return result;
  }
  using Calls::value;

  Value evaluated(const SyntaxNode& node) {
    switch (node.kind()) {
      case SyntaxKind::null:
        return Value::null();
      case SyntaxKind::boolean:
        return Value::boolean(node.text() == "true");
      case SyntaxKind::number: {
        const auto number = EvaluatedNumber::parse(node.text());
        return number ? Value::number(*number) : Value::unknown(EvaluatedType::number());
      }
      case SyntaxKind::text:
        budget_.spend(node.text().size() / 16);
        return Value::string(node.text());
      case SyntaxKind::reference:
        return this->reference(node);
      case SyntaxKind::postfix:
        return this->postfix(node);
      case SyntaxKind::unary:
        return this->unary(node);
      case SyntaxKind::binary:
        return this->binary(node);
      case SyntaxKind::conditional:
      case SyntaxKind::template_if:
        return this->conditional(node);
      case SyntaxKind::call:
        return this->call(node);
      case SyntaxKind::tuple:
        return this->tuple(node);
      case SyntaxKind::object:
        return this->object(node);
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
        return this->for_expression(node);
      case SyntaxKind::template_text:
        return this->template_text(node);
      case SyntaxKind::template_for:
        return this->template_loop(node);
      default:
        // Steps and names are handled by their parent nodes.
        return {};
    }
  }

  std::size_t depth_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
