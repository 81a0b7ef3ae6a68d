// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <utility>
#include <vector>

/// The functions that change the type or the marks of a value.
namespace tfpp::detail::functions {

// ---- types

inline CallResult to_type(const FunctionCall& call, const EvaluatedType& type) {
  const EvaluatedValue& given = call[0];
  Converted result = convert(given, type, call.budget());
  if (!result.ok()) return fail(call.why_not(given, type), 0);
  // Terraform does not infer the element type of an unknown collection.
  if (!given.is_known()) return {with_marks(EvaluatedValue::unknown(type), marks_of(given)), {}};
  // The elements may be beyond tfpp, but the kind of collection is certain.
  if (result.value.type().is_dynamic())
    return {with_marks(EvaluatedValue::unknown(type), marks_of(result.value)), {}};
  return {std::move(result.value), {}, result.has_unread_number && !Numbers::has_library()};
}

inline CallResult tobool(const FunctionCall& call) {
  return to_type(call, EvaluatedType::boolean());
}
inline CallResult tonumber(const FunctionCall& call) {
  return to_type(call, EvaluatedType::number());
}
inline CallResult tostring(const FunctionCall& call) {
  return to_type(call, EvaluatedType::string());
}
inline CallResult tolist(const FunctionCall& call) {
  return to_type(call, EvaluatedType::list({}));
}
inline CallResult tomap(const FunctionCall& call) { return to_type(call, EvaluatedType::map({})); }
inline CallResult toset(const FunctionCall& call) { return to_type(call, EvaluatedType::set({})); }

// ---- marks

inline CallResult sensitive(const FunctionCall& call) {
  return {with_marks(call[0], EvaluatedMarks::sensitive), {}};
}

inline CallResult nonsensitive(const FunctionCall& call) {
  const EvaluatedMarks rest = without_mark(marks_of(call[0]), EvaluatedMarks::sensitive);
  return {with_marks(unmarked(call[0]), rest), {}};
}

inline CallResult issensitive(const FunctionCall& call) {
  const bool is_marked = has_mark(marks_of(call[0]), EvaluatedMarks::sensitive);
  if (call[0].is_known()) return known_bool(is_marked);
  // OpenTofu has no answer for any unknown value.
  if (is_marked && call.evaluator.scope().product() != grammar::Product::opentofu)
    return known_bool(true);
  return unknown(EvaluatedType::boolean());
}

inline EvaluatedValue without_ephemeral(const EvaluatedValue& value, EvaluationBudget& budget) {
  if (!has_mark(deep_marks_of(value), EvaluatedMarks::ephemeral)) return value;
  if (has_mark(marks_of(value), EvaluatedMarks::ephemeral)) {
    return with_marks((value.is_known() ? EvaluatedValue::null(value.type())
                                        : EvaluatedValue::unknown(value.type())),
                      without_mark(marks_of(value), EvaluatedMarks::ephemeral));
  }
  if (!budget.spend(cost::collection + cost::element * value.size())) return {};
  std::vector<EvaluatedValue> parts;
  parts.reserve(value.size());
  for (const EvaluatedValue& part : value.elements())
    parts.push_back(without_ephemeral(part, budget));
  return rebuilt(value, value.type().is_collection() ? value.type().element() : EvaluatedType(),
                 std::move(parts));
}

inline CallResult ephemeralasnull(const FunctionCall& call) {
  return known(without_ephemeral(call[0], call.budget()));
}

inline constexpr NamedBehavior conversions_family[] = {
    {"ephemeralasnull", {.value = ephemeralasnull}},
    {"issensitive", {.value = issensitive}},
    {"nonsensitive", {.value = nonsensitive}},
    {"sensitive", {.value = sensitive}},
    {"tobool", {.value = tobool}},
    {"tolist", {.value = tolist}},
    {"tomap", {.value = tomap}},
    {"tonumber", {.value = tonumber}},
    {"toset", {.value = toset}},
    {"tostring", {.value = tostring}},
};

}  // namespace tfpp::detail::functions
