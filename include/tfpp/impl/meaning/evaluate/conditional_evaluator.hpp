// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/meaning/evaluate/operator_evaluator.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates `condition ? yes : no` and the `%{ if }` directive.
class ConditionalEvaluator : public OperatorEvaluator {
 protected:
  using OperatorEvaluator::OperatorEvaluator;

  Value conditional(const SyntaxNode& node);

 private:
  /// The common type of the two results.
  struct Common {
    EvaluatedType type{};
    bool exists = true;
    /// Whether the common type cannot be determined.
    bool is_open = false;
    /// Whether the type may change once unknown values are known.
    bool may_change = false;
  };

  Common common_type(const Outcome& yes_outcome, const Outcome& no_outcome);

  Value result(const SyntaxNode& node, std::string_view which, const Value& chosen,
               const Common& common);
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/conditional_evaluator.ipp>
#endif
