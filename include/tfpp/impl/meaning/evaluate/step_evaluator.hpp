// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/meaning/evaluate/conditional_evaluator.hpp>

#include <cstddef>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates references and traversal steps: attributes, indexes and splats.
class StepEvaluator : public ConditionalEvaluator {
 protected:
  using ConditionalEvaluator::ConditionalEvaluator;

  Value reference(const SyntaxNode& node);

  Value postfix(const SyntaxNode& node);

 private:
  /// A range of a node's steps.
  struct Steps {
    SyntaxNode node;
    SyntaxNode::Iterator first{};
    SyntaxNode::Iterator end{};
    /// The number of errors before the node was evaluated.
    std::size_t problems = 0;
  };

  Value steps(Value at, const Steps& all);

  /// Returns true if a step after a splat applies to each element.
  static bool belongs_to(const SyntaxNode& splat, const SyntaxNode& step) noexcept;

  Value fail_step(const SyntaxNode& step, const Rule& rule, std::string detail);

  // ---- attributes

  Value attribute(const SyntaxNode& step, const Value& from);

  Value fail_attribute(const SyntaxNode& step, std::string detail) {
    return fail_step(step, rules::unsupported_attribute, std::move(detail));
  }

  Value fail_missing_attribute(const SyntaxNode& step, const EvaluatedType& object);

  static std::string no_attributes(const EvaluatedType& type);

  // ---- indexes

  Value index(const SyntaxNode& step, const Value& from, const Value& key);

  /// Returns the type of the element at an unknown index. Terraform knows nothing about it, but the
  /// objects that one schema describes are all alike.
  EvaluatedType any_element(const EvaluatedType& from);

  Value fail_index(const SyntaxNode& step, std::string detail) {
    return fail_step(step, rules::invalid_index, std::move(detail));
  }
  /// @param marks the marks of the value and the index; if there are any, the detail is hidden
  Value fail_missing(const SyntaxNode& step, EvaluatedMarks marks, std::string detail) {
    return fail_index(step, marks == EvaluatedMarks::none && !has_secret_
                                ? std::move(detail)
                                : "There is no such element.");
  }

  Value element(const SyntaxNode& step, const Value& from, const Value& key);

  Value member(const SyntaxNode& step, const Value& from, const Value& key);

  // ---- splats

  Value splat(const Value& from, const SyntaxNode& marker, const Steps& each);

  /// Infers the result type of a splat by applying its steps to unknown elements.
  EvaluatedType splat_type(const EvaluatedType& from, const Steps& each);

  /// Returns the result of a splat whose errors were already reported. Its type is still useful.
  Value failed_splat(const Value& from, const Steps& each);
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/step_evaluator.ipp>
#endif
