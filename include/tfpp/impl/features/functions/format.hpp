// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/formatter.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions that format values.
namespace tfpp::detail::functions {
namespace formatting {

/// Runs `body` unless the target gives up at an argument without a type.
inline CallResult for_target(const FunctionCall& call, Behavior::Body body,
                             const EvaluatedType& type) {
  bool has_untyped = false;
  for (const EvaluatedValue& argument : call.arguments)
    has_untyped = has_untyped || argument.type().is_dynamic();
  if (has_untyped && coding::is_target_before(call, untyped_format_arguments_since))
    return unknown();
  CallResult result = call[0].is_known() ? body(call) : CallResult();
  // Older versions report no error here.
  if (has_untyped && !call.evaluator.scope().target()) result.problem.reset();
  if (!result.value && !result.problem) result.value = EvaluatedValue::unknown(type);
  return result;
}

inline CallResult one_string(const FunctionCall& call) {
  if (are_wholly_known(call)) return Formatter(call).format(call.arguments);
  const std::string_view given = call[0].as_string();
  const std::size_t first_verb = given.find('%');
  if (!call.budget().spend(call[0].weight()) || first_verb == std::string_view::npos) return {};
  return known(Formatter(call).with_known_parts(
      EvaluatedValue::starting_with(given.substr(0, first_verb)), call.arguments));
}

/// Returns true if `formatlist` takes one element of the argument for each string.
inline bool is_iterated(const EvaluatedValue& argument) {
  return argument.type().is_sequence() && !argument.is_null();
}

inline std::optional<std::size_t> length_of(const EvaluatedValue& sequence) {
  if (is_tuple(sequence)) return sequence.type().elements().size();
  if (!sequence.has_known_size()) return std::nullopt;
  return sequence.size();
}

inline CallResult strings_for(const FunctionCall& call, std::size_t count) {
  std::vector<EvaluatedValue> results;
  std::vector<EvaluatedValue> row = call.arguments;
  bool lacks_library = false;
  for (std::size_t element = 0; element < count; ++element) {
    if (!call.budget().spend(call.size())) return {};
    bool is_known = true;
    for (std::size_t i = 1; i < call.size(); ++i) {
      if (is_iterated(call[i])) row[i] = call[i].elements()[element];
      is_known = is_known && row[i].is_wholly_known();
    }
    const CallResult one = is_known ? Formatter(call).format(row) : CallResult();
    if (one.problem)
      return fail(joined({"for element ", std::to_string(element), ", ", one.problem->message}));
    lacks_library = lacks_library || one.lacks_library;
    const EvaluatedValue result =
        one.value.value_or(EvaluatedValue::unknown(EvaluatedType::string()).never_null());
    results.push_back(is_known ? result : Formatter(call).with_known_parts(result, row));
  }
  return {EvaluatedValue::list(EvaluatedType::string(), std::move(results)), {}, lacks_library};
}

inline CallResult all_strings(const FunctionCall& call) {
  std::optional<std::size_t> count;
  bool is_known = true;
  for (std::size_t i = 1; i < call.size(); ++i) {
    // A value of unknown type may be a list.
    if (call[i].type().is_dynamic() && !call[i].is_known()) is_known = false;
    if (!is_iterated(call[i])) continue;
    const std::optional<std::size_t> size = length_of(call[i]);
    if (size && count && *size != *count) {
      return fail(joined({"its length is ", std::to_string(*size),
                          ", but that of an earlier list is ", std::to_string(*count)}),
                  i);
    }
    if (size) count = size;
    is_known = is_known && size && call[i].is_known() && call[i].has_known_order();
  }
  return is_known ? strings_for(call, count.value_or(1)) : CallResult();
}

inline CallResult format(const FunctionCall& call) {
  return for_target(call, one_string, EvaluatedType::string());
}

inline CallResult formatlist(const FunctionCall& call) {
  return for_target(call, all_strings, EvaluatedType::list(EvaluatedType::string()));
}

}  // namespace formatting

inline constexpr NamedBehavior format_family[] = {
    {"format", {.rule = formatting::format}},
    {"formatlist", {.rule = formatting::formatlist}},
};

}  // namespace tfpp::detail::functions
