// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <optional>
#include <string_view>

/// What the functions that encode and decode share.
namespace tfpp::detail::functions::coding {

/// Charges the budget for reading or writing `bytes`. Returns false if it is exhausted.
inline bool pay_for(const FunctionCall& call, std::string_view bytes) {
  return call.budget().spend(cost::of_text(bytes));
}

/// Returns a limit for a result whose size is not known in advance. It is less than twice what the
/// budget can pay for.
inline std::size_t byte_limit(const FunctionCall& call) {
  std::size_t limit = bytes_per_step;
  while (limit < max_string_size && EvaluationBudget(call.budget()).spend(limit / bytes_per_step))
    limit *= 2;
  return limit;
}

inline CallResult paid_string(const FunctionCall& call, std::string_view result) {
  return pay_for(call, result) ? known_string(result) : CallResult();
}

/// Returns bytes that Terraform turns into a string without validating them. A value can hold only
/// UTF-8, so other bytes are unknown.
inline CallResult unchecked_string(const FunctionCall& call, std::string_view bytes) {
  return text::find_invalid_utf8(bytes) == std::string_view::npos ? paid_string(call, bytes)
                                                                  : CallResult();
}

inline bool has_known_orders(const EvaluatedValue& value) {
  for (const EvaluatedValue& element : value.elements())
    if (!has_known_orders(element)) return false;
  return value.has_known_order();
}

/// Charges the budget for the first argument. Returns whether its text can be written.
inline bool may_encode(const FunctionCall& call) {
  return call.budget().spend(cost::element * call[0].weight()) && has_known_orders(call[0]);
}

/// Returns whether there is a target and it is at least as new as `since`.
inline bool is_target_from(const FunctionCall& call, grammar::Since since) {
  const std::optional<grammar::Target> target = call.evaluator.scope().target();
  return target && grammar::available(since, *target);
}

/// Returns whether there is a target and it is older than `since`.
inline bool is_target_before(const FunctionCall& call, grammar::Since since) {
  return call.evaluator.scope().target() && !is_target_from(call, since);
}

/// Returns whether the target names a release that is newer than those tfpp was compared with.
inline bool is_target_uncompared(const FunctionCall& call) {
  const std::optional<grammar::Target> target = call.evaluator.scope().target();
  return target && target->version != grammar::latest &&
         grammar::available(uncompared_encodings_since, *target);
}

}  // namespace tfpp::detail::functions::coding
