// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/grapheme_cluster.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/evaluator/known_parts.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions that count, search or select the elements of a collection.
namespace tfpp::detail::functions {

inline std::size_t clusters(std::string_view text) noexcept {
  std::size_t count = 0;
  for (std::size_t at = 0; at < text.size(); ++count) at += text::cluster_size(text, at);
  return count;
}

namespace selection {

inline CallResult length(const FunctionCall& call) {
  const EvaluatedValue& given = call[0];
  std::optional<EvaluatedValue::Bounds> size = given.bounds();
  if (given.kind() == EvaluatedKind::string) {
    if (!call.budget().spend(given.known_prefix().size())) return {};
    const std::size_t count = clusters(given.known_prefix());
    size = {count, given.is_known() ? count : EvaluatedValue::Bounds::unbounded};
  } else if (given.type().is_primitive()) {
    return fail_type("a string, list, set, map, tuple or object", given);
  }
  EvaluatedValue result = EvaluatedValue::unknown(EvaluatedType::number());
  if (size)
    result = size->low == size->high ? EvaluatedValue::count(size->low) : result.within(*size);
  return known(with_marks(result, marks_of(given)));
}

/// Compares two values. The answer is unknown once the budget is exhausted.
inline std::optional<bool> is_same(const FunctionCall& call, const EvaluatedValue& a,
                                   const EvaluatedValue& b) {
  if (!call.budget().spend((std::min)(a.weight(), b.weight()))) return std::nullopt;
  return equal(a, b);
}

inline CallResult contains(const FunctionCall& call) {
  if (!are_known(call)) return unknown(EvaluatedType::boolean());
  if (!call[0].type().is_sequence()) return fail_type("a list, set or tuple", call[0]);
  bool is_open = false;
  for (const EvaluatedValue& one : call[0].elements()) {
    const std::optional<bool> is_here = is_same(call, call[1], one);
    if (is_here == true) return known_bool(true);
    is_open = is_open || !is_here;
  }
  return is_open ? unknown(EvaluatedType::boolean()) : known_bool(false);
}

inline CallResult index_of(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!are_known(call)) return unknown(EvaluatedType::number());
  if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from);
  if (from.size() == 0) return fail("the list is empty, so it does not contain the value");
  for (std::size_t i = 0; i < from.size(); ++i) {
    const std::optional<bool> is_here = is_same(call, from.elements()[i], call[1]);
    if (!is_here) return unknown(EvaluatedType::number());
    if (*is_here) return known(EvaluatedValue::count(i));
  }
  return fail("the list does not contain the value");
}

inline CallResult element(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from);
  const EvaluatedType type = is_list(from) ? from.type().element() : EvaluatedType();
  if (!call[1].is_known() || (is_list(from) && !from.is_known())) return unknown(type);
  const std::optional<std::int64_t> wanted = call[1].as_number().integer();
  if (!wanted) return fail("the index is a fraction or too large; it must be a whole number");
  const auto size =
      static_cast<std::int64_t>(is_list(from) ? from.size() : from.type().elements().size());
  if (size == 0) return fail("the list is empty, so it has no elements");
  const std::int64_t rest = *wanted % size;
  if (*wanted < 0 && coding::is_target_before(call, negative_list_index_since))
    return unknown(type);
  if (rest < 0 && is_tuple(from) && coding::is_target_before(call, negative_tuple_index_since))
    return fail("this version cannot count from the end of a tuple; convert it with tolist()");
  const auto at = static_cast<std::size_t>(rest < 0 ? rest + size : rest);
  if (!from.is_known()) return unknown(from.type().elements()[at]);
  return known(with_marks(from.elements()[at], marks_of(from)));
}

inline CallResult only_element(const FunctionCall& call) {
  constexpr std::string_view expected = "a list, set or tuple with at most one element";
  const EvaluatedValue& from = call[0];
  if (!from.type().is_sequence()) return fail_type(expected, from, 0);
  if (!is_tuple(from) && !from.has_known_size()) return unknown(from.type().element());
  const std::size_t size = is_tuple(from) ? from.type().elements().size() : from.size();
  if (size > 1)
    return fail(joined({"expected ", expected, ", but this has ", std::to_string(size)}), 0);
  EvaluatedType type = from.type().shared_element();
  if (!from.is_known()) return unknown(std::move(type));
  return known(size == 0 ? EvaluatedValue::null(std::move(type)) : from.elements()[0]);
}

inline CallResult coalesce(const FunctionCall& call) {
  if (call.arguments.empty()) return fail("expected at least one argument");
  std::vector<EvaluatedType> types;
  types.reserve(call.size());
  for (const EvaluatedValue& one : call.arguments) types.push_back(one.type());
  const Unified common = unify(call.arguments, std::move(types), call.budget());
  if (common.is_open) return unknown();
  if (!common.type) return fail("they must all have the same type");
  for (const EvaluatedValue& one : call.arguments) {
    EvaluatedValue candidate = convert(one, *common.type, call.budget()).value;
    EvaluationHooks& scope = call.evaluator.scope();
    if (Access::known_content(candidate) != nullptr && scope.keeps_text_parts() &&
        (has_known_text(candidate) || &one == &call.arguments.back()))
      return known(scope.is_deployed() ? candidate : with_parts_of(candidate));
    if (!candidate.is_known()) return unknown(*common.type);
    if (candidate.is_null() ||
        (common.type->is(EvaluatedKind::string) && candidate.as_string().empty()))
      continue;
    OpenTypes open(std::move(candidate), call.budget());
    for (const EvaluatedValue& source : call.arguments) open.add(source);
    return known(open.certain_part());
  }
  return fail("all of them are null or empty strings");
}

inline CallResult coalescelist(const FunctionCall& call) {
  if (call.arguments.empty()) return fail("expected at least one argument");
  for (const EvaluatedValue& one : call.arguments) {
    if (!one.is_known()) break;
    if (!is_list(one) && !is_tuple(one)) return fail_type("lists or tuples", one);
  }
  for (const EvaluatedValue& one : call.arguments) {
    if (!one.is_known()) return unknown();
    if (one.size() > 0) return known(one);
  }
  return fail("all of them are null or empty");
}

/// Implements `alltrue` and `anytrue`. Null counts as false.
inline CallResult truth_of(const FunctionCall& call, bool of_all) {
  const EvaluatedValue& list = call[0];
  if (!list.is_known() || !call.budget().spend(list.size())) return {};
  bool is_open = false;
  for (const EvaluatedValue& one : list.elements()) {
    is_open = is_open || !one.is_known();
    if (of_all && !one.is_known() && !call.evaluator.scope().terraform_knows(one)) break;
    if (one.is_known() && (!one.is_null() && one.as_bool()) != of_all) return known_bool(!of_all);
  }
  return is_open ? CallResult() : known_bool(of_all);
}

inline CallResult alltrue(const FunctionCall& call) { return truth_of(call, true); }
inline CallResult anytrue(const FunctionCall& call) { return truth_of(call, false); }

}  // namespace selection

inline constexpr NamedBehavior elements_family[] = {
    {"alltrue", {.rule = selection::alltrue}},
    {"anytrue", {.rule = selection::anytrue}},
    {"coalesce", {.rule = selection::coalesce}},
    {"coalescelist", {.rule = selection::coalescelist}},
    {"contains", {.rule = selection::contains}},
    {"element", {.rule = selection::element}},
    {"index", {.rule = selection::index_of}},
    {"length", {.value = selection::length}},
    {"one", {.rule = selection::only_element}},
};

}  // namespace tfpp::detail::functions
