// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/evaluate/operator_evaluator.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::unary(const SyntaxNode& node) {
  const EvaluatedType type = result_type(node.op());
  bool failed = false;
  Value operand = value(*node.begin(), failed);
  Converted input = converted(operand, type);
  if (!input.ok())
    report(*node.begin(), rules::invalid_operand, input.problem->about("The operand"));
  if (failed || !input.ok()) return Value::unknown(type);
  if (input.value.is_null()) return fail_null(node, type);
  // Terraform drops the marks of an unknown operand.
  if (!input.value.is_known()) return Value::unknown(type);
  return negated(node.op(), input.value).with_marks(input.value.deep_marks());
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::binary(const SyntaxNode& node) {
  const EvaluatedType type = result_type(node.op());
  SyntaxNode::Iterator child = node.begin();
  const SyntaxNode left = *child;
  const SyntaxNode right = *++child;
  Outcome first = attempt(left);
  Outcome second = attempt(right);
  const bool is_logical = operand_type(node.op()).is(EvaluatedKind::boolean);
  if (is_logical && scope_.may_short_circuit()) {
    if (std::optional<Value> result = short_circuit(node.op(), first, second))
      return std::move(*result);
  }
  const bool left_failed = first.failed();
  const bool right_failed = second.failed();
  report(std::move(first.problems));
  report(std::move(second.problems));
  Value& a = first.value;
  Value& b = second.value;
  const bool is_equality =
      node.op() == SyntaxOperator::equal || node.op() == SyntaxOperator::not_equal;
  const bool is_left_fit = is_equality || convert_operand(left, "The left operand", node.op(), a);
  const bool is_right_fit =
      is_equality || convert_operand(right, "The right operand", node.op(), b);
  if (left_failed || right_failed || !is_left_fit || !is_right_fit) return Value::unknown(type);
  const EvaluatedMarks marks = a.deep_marks() | b.deep_marks();
  if (is_equality) return equality(node.op(), a, b).with_marks(marks);
  if (a.is_null() || b.is_null()) return fail_null(node, type);
  // Logical operators may short-circuit, and versions differ in which marks remain.
  if (is_logical && marks != EvaluatedMarks::none) return Value::unknown(type);
  return (type.is(EvaluatedKind::number) ? arithmetic(node, a, b) : comparison(node.op(), a, b))
      .with_marks(marks);
}

TFPP_INLINE EvaluatedType OperatorEvaluator::result_type(SyntaxOperator op) {
  const bool is_number = (op >= SyntaxOperator::add && op <= SyntaxOperator::negate);
  return is_number ? EvaluatedType::number() : EvaluatedType::boolean();
}

TFPP_INLINE EvaluatedType OperatorEvaluator::operand_type(SyntaxOperator op) {
  const bool is_logical = op == SyntaxOperator::logical_or || op == SyntaxOperator::logical_and;
  return is_logical ? EvaluatedType::boolean() : EvaluatedType::number();
}

TFPP_INLINE std::optional<OperatorEvaluator::Value> OperatorEvaluator::short_circuit(
    SyntaxOperator op, const Outcome& left, const Outcome& right) {
  const auto is_usable = [](const Outcome& one) { return !one.failed() && !one.value.is_null(); };
  if (is_usable(left) && is_usable(right)) return std::nullopt;
  const Converted a = converted(left.value, EvaluatedType::boolean());
  const Converted b = converted(right.value, EvaluatedType::boolean());
  if ((!a.ok() && !left.failed()) || (!b.ok() && !right.failed())) return std::nullopt;
  const bool decisive = op == SyntaxOperator::logical_or;
  const auto decides = [&](const Outcome& one, const Value& truth) {
    if (one.failed() || !truth.is_known()) return false;
    return (!truth.is_null() && truth.as_bool()) == decisive;
  };
  if (decides(left, a.value) || decides(right, b.value))
    return Value::boolean(decisive).with_marks(a.value.marks() | b.value.marks());
  const bool is_left_open = !left.failed() && !a.value.is_known();
  const bool is_right_open = !left.failed() && !right.failed() && !b.value.is_known();
  if (is_left_open || is_right_open) return Value::unknown(EvaluatedType::boolean());
  return std::nullopt;
}

TFPP_INLINE bool OperatorEvaluator::convert_operand(const SyntaxNode& node, std::string_view which,
                                                    SyntaxOperator op, Value& operand) {
  Converted input = converted(operand, operand_type(op));
  if (!input.ok()) report(node, rules::invalid_operand, input.problem->about(which));
  operand = std::move(input.value);
  return input.ok();
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::fail_operation(const SyntaxNode& node,
                                                                       std::string detail) {
  report(places_.inner(node), rules::operation_failed, std::move(detail));
  return Value::unknown(result_type(node.op()));
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::fail_null(const SyntaxNode& node,
                                                                  const EvaluatedType& type) {
  fail_operation(node, "An operand is null. Use coalesce() to provide a fallback.");
  return Value::unknown(type);
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::negated(SyntaxOperator op,
                                                                const Value& operand) {
  if (op == SyntaxOperator::logical_not) return Value::boolean(!operand.as_bool());
  return number(operand.as_number().negated());
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::equality(SyntaxOperator op, const Value& a,
                                                                 const Value& b) {
  budget_.spend(a.weight() < b.weight() ? a.weight() : b.weight());
  const std::optional<bool> result = equal(a, b);
  if (!result) return Value::unknown(EvaluatedType::boolean());
  return Value::boolean(*result == (op == SyntaxOperator::equal));
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::comparison(SyntaxOperator op,
                                                                   const Value& a, const Value& b) {
  if (!a.is_known() || !b.is_known()) return Value::unknown(EvaluatedType::boolean());
  using enum SyntaxOperator;
  if (op == logical_or) return Value::boolean(a.as_bool() || b.as_bool());
  if (op == logical_and) return Value::boolean(a.as_bool() && b.as_bool());
  const auto order = a.as_number() <=> b.as_number();
  if (op == less) return Value::boolean(order < 0);
  if (op == less_equal) return Value::boolean(order <= 0);
  return Value::boolean(op == greater ? order > 0 : order >= 0);
}

TFPP_INLINE OperatorEvaluator::Value OperatorEvaluator::arithmetic(const SyntaxNode& node,
                                                                   const Value& a, const Value& b) {
  if (!a.is_known() || !b.is_known()) return Value::unknown(EvaluatedType::number());
  const EvaluatedNumber& left = a.as_number();
  const EvaluatedNumber& right = b.as_number();
  switch (node.op()) {
    case SyntaxOperator::add:
      return number(add(left, right));
    case SyntaxOperator::subtract:
      return number(subtract(left, right));
    case SyntaxOperator::multiply:
      return number(multiply(left, right));
    case SyntaxOperator::divide:
      if (left.is_zero() && right.is_zero())
        return fail_operation(node, "Cannot divide zero by zero.");
      return number(divide(left, right));
    default:
      return number(remainder(left, right));
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
