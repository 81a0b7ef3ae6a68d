// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/arithmetic.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Evaluates unary and binary operators.
namespace tfpp::detail {

inline EvaluatedType operation_type(SyntaxOperator op) {
  const bool is_number = (op >= SyntaxOperator::add && op <= SyntaxOperator::negate);
  return is_number ? EvaluatedType::number() : EvaluatedType::boolean();
}

inline EvaluatedType operand_type(SyntaxOperator op) {
  const bool is_logical = op == SyntaxOperator::logical_or || op == SyntaxOperator::logical_and;
  return is_logical ? EvaluatedType::boolean() : EvaluatedType::number();
}

inline EvaluatedValue unknown_result(SyntaxOperator op) {
  return EvaluatedValue::unknown(operation_type(op)).never_null();
}

inline EvaluatedValue negation(SyntaxOperator op, const EvaluatedValue& operand) {
  if (op == SyntaxOperator::logical_not) return EvaluatedValue::boolean(!operand.as_bool());
  const std::optional<EvaluatedNumber> opposite = negated(operand.as_number());
  return opposite ? EvaluatedValue::number(*opposite) : unknown_result(op);
}

inline EvaluatedValue comparison(SyntaxOperator op, const EvaluatedValue& a,
                                 const EvaluatedValue& b) {
  using enum SyntaxOperator;
  if (!a.is_known() || !b.is_known()) {
    const int sign = compare_bounds(a, b);
    if (sign == 0) return unknown_result(op);
    return EvaluatedValue::boolean((sign < 0) == (op == less || op == less_equal));
  }
  if (op == logical_or) return EvaluatedValue::boolean(a.as_bool() || b.as_bool());
  if (op == logical_and) return EvaluatedValue::boolean(a.as_bool() && b.as_bool());
  const auto order = a.as_number() <=> b.as_number();
  if (op == less) return EvaluatedValue::boolean(order < 0);
  if (op == greater) return EvaluatedValue::boolean(order > 0);
  // Fractions of different precisions can be equal although one is less.
  return EvaluatedValue::boolean((op == less_equal ? order < 0 : order > 0) ||
                                 a.as_number() == b.as_number());
}

inline std::optional<EvaluatedNumber> calculate(char symbol, const EvaluatedNumber& a,
                                                const EvaluatedNumber& b) {
  if (symbol == '+') return add(a, b);
  if (symbol == '-') return subtract(a, b);
  if (symbol == '*') return multiply(a, b);
  return symbol == '/' ? divide(a, b) : remainder(a, b);
}

TFPP_INLINE EvaluatedValue TreeEvaluator::unary(const SyntaxNode& node) {
  const EvaluatedType type = operation_type(node.op());
  bool failed = false;
  EvaluatedValue operand = value(*node.begin(), failed);
  Converted input = converted(operand, type);
  if (!input.ok())
    report(*node.begin(), rules::invalid_operand, input.problem->about("The operand"));
  if (failed || !input.ok()) return EvaluatedValue::unknown(type);
  if (input.value.is_null()) return fail_null_operand(node);
  // Terraform drops the marks of an unknown operand.
  if (!input.value.is_known()) return unknown_result(node.op());
  return with_marks(negation(node.op(), input.value), deep_marks_of(input.value));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::binary(const SyntaxNode& node) {
  const EvaluatedType type = operation_type(node.op());
  SyntaxNode::Iterator child = node.begin();
  const SyntaxNode left = *child;
  const SyntaxNode right = *++child;
  Outcome first = attempt(left);
  Outcome second = attempt(right);
  const bool is_logical = operand_type(node.op()).is(EvaluatedKind::boolean);
  if (is_logical && scope_.may_short_circuit()) {
    if (std::optional<EvaluatedValue> result = short_circuit(node.op(), first, second))
      return std::move(*result);
  }
  const bool left_failed = first.failed();
  const bool right_failed = second.failed();
  report(std::move(first.problems));
  report(std::move(second.problems));
  EvaluatedValue& a = first.value;
  EvaluatedValue& b = second.value;
  const bool is_equality =
      node.op() == SyntaxOperator::equal || node.op() == SyntaxOperator::not_equal;
  const bool is_left_fit = is_equality || convert_operand(left, "The left operand", node.op(), a);
  const bool is_right_fit =
      is_equality || convert_operand(right, "The right operand", node.op(), b);
  if (left_failed || right_failed || !is_left_fit || !is_right_fit)
    return EvaluatedValue::unknown(type);
  const EvaluatedMarks marks = deep_marks_of(a) | deep_marks_of(b);
  if (is_equality) return with_marks(equality(node.op(), a, b), marks);
  if (a.is_null() || b.is_null()) return fail_null_operand(node);
  return with_marks(
      (type.is(EvaluatedKind::number) ? arithmetic(node, a, b) : comparison(node.op(), a, b)),
      marks);
}

/// Returns the result of `&&` or `||` if one operand makes the other irrelevant. Either
/// operand can decide, null counts as false, and both must convert to a bool.
TFPP_INLINE std::optional<EvaluatedValue> TreeEvaluator::short_circuit(SyntaxOperator op,
                                                                       const Outcome& left,
                                                                       const Outcome& right) {
  const Converted a = converted(left.value, EvaluatedType::boolean());
  const Converted b = converted(right.value, EvaluatedType::boolean());
  if ((!a.ok() && !left.failed()) || (!b.ok() && !right.failed())) return std::nullopt;
  // Terraform also converts what is left of a failed operand, and may have other remains of it.
  if (!a.ok() || !b.ok()) return unknown_result(op);
  const bool decisive = op == SyntaxOperator::logical_or;
  const auto decides = [&](const Outcome& one, const EvaluatedValue& truth) {
    if (one.failed() || !truth.is_known()) return false;
    return (!truth.is_null() && truth.as_bool()) == decisive;
  };
  const EvaluatedMarks marks = marks_of(a.value) | marks_of(b.value);
  if (decides(left, a.value) || decides(right, b.value))
    return with_marks(EvaluatedValue::boolean(decisive), marks);
  const bool is_left_open = !left.failed() && !a.value.is_known();
  const bool is_right_open = !left.failed() && !right.failed() && !b.value.is_known();
  if (is_left_open || is_right_open) return with_marks(unknown_result(op), marks);
  return std::nullopt;
}

/// Converts an operand, or reports why that fails.
TFPP_INLINE bool TreeEvaluator::convert_operand(const SyntaxNode& node, std::string_view which,
                                                SyntaxOperator op, EvaluatedValue& operand) {
  Converted input = converted(operand, operand_type(op));
  if (!input.ok()) report(node, rules::invalid_operand, input.problem->about(which));
  operand = std::move(input.value);
  return input.ok();
}

TFPP_INLINE EvaluatedValue TreeEvaluator::equality(SyntaxOperator op, const EvaluatedValue& a,
                                                   const EvaluatedValue& b) {
  budget_.spend(a.weight() < b.weight() ? a.weight() : b.weight());
  const std::optional<bool> result = equal(a, b);
  if (!result) return unknown_result(op);
  return EvaluatedValue::boolean(*result == (op == SyntaxOperator::equal));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::arithmetic(const SyntaxNode& node,
                                                     const EvaluatedValue& a,
                                                     const EvaluatedValue& b) {
  if (!a.is_known() || !b.is_known()) return unknown_result(node.op());
  const EvaluatedNumber& left = a.as_number();
  const EvaluatedNumber& right = b.as_number();
  const char symbol = spelling(node.op()).front();
  const std::optional<EvaluatedNumber> result = calculate(symbol, left, right);
  budget_.spend(Numbers::cost(left) + Numbers::cost(right) + (result ? Numbers::cost(*result) : 0));
  if (result) return EvaluatedValue::number(*result);
  const std::string_view failure = Numbers::failure(symbol, left, right);
  if (!failure.empty()) return fail_operation(node, std::string(failure));
  if (!Numbers::has_library()) scope_.lacks_library({&symbol, 1});
  return unknown_result(node.op());
}

TFPP_INLINE EvaluatedValue TreeEvaluator::fail_operation(const SyntaxNode& node,
                                                         std::string detail) {
  report(places_.inner(node), rules::operation_failed, std::move(detail));
  return EvaluatedValue::unknown(operation_type(node.op()));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::fail_null_operand(const SyntaxNode& node) {
  return fail_operation(node, "An operand is null. Use coalesce() to provide a fallback.");
}

}  // namespace tfpp::detail
