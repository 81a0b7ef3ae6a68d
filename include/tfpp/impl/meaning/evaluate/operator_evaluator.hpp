// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/base_evaluator.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates unary and binary operators.
class OperatorEvaluator : public BaseEvaluator {
 protected:
  using BaseEvaluator::BaseEvaluator;

  Value unary(const SyntaxNode& node);

  Value binary(const SyntaxNode& node);

 private:
  static EvaluatedType result_type(SyntaxOperator op);
  static EvaluatedType operand_type(SyntaxOperator op);

  /// Returns the result of `&&` or `||` if it makes an invalid or null operand irrelevant. Either
  /// operand can decide, null counts as false, and both must convert to a bool.
  std::optional<Value> short_circuit(SyntaxOperator op, const Outcome& left, const Outcome& right);

  /// Converts an operand, or reports why that fails.
  bool convert_operand(const SyntaxNode& node, std::string_view which, SyntaxOperator op,
                       Value& operand);

  Value fail_operation(const SyntaxNode& node, std::string detail);
  Value fail_null(const SyntaxNode& node, const EvaluatedType& type);

  static Value negated(SyntaxOperator op, const Value& operand);

  static Value number(const std::optional<EvaluatedNumber>& result) {
    return result ? Value::number(*result) : Value::unknown(EvaluatedType::number());
  }

  Value equality(SyntaxOperator op, const Value& a, const Value& b);

  static Value comparison(SyntaxOperator op, const Value& a, const Value& b);

  Value arithmetic(const SyntaxNode& node, const Value& a, const Value& b);
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/operator_evaluator.ipp>
#endif
