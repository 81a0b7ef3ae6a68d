// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

/// The functions that select or sort the elements of a list by their values.
namespace tfpp::detail::functions {
namespace filters {

inline CallResult list_like(const EvaluatedValue& like, Values elements) {
  return known(EvaluatedValue::list(like.type().element(), std::move(elements)));
}

inline CallResult compact(const FunctionCall& call) {
  if (!call.budget().spend(cost::element * call[0].size())) return {};
  Values kept;
  for (const EvaluatedValue& one : call[0].elements())
    if (!one.is_null() && !one.as_string().empty()) kept.push_back(one);
  return list_like(call[0], std::move(kept));
}

inline CallResult distinct(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!from.is_wholly_known() || !from.has_known_type() ||
      !call.budget().spend(cost::element * from.weight()))
    return unknown(from.type());
  const std::vector<std::size_t> firsts = first_equals(from.elements(), Zeros::are_equal);
  Values kept;
  for (std::size_t i = 0; i < firsts.size(); ++i)
    if (firsts[i] == i) kept.push_back(from.elements()[i]);
  return list_like(from, std::move(kept));
}

inline CallResult sorted(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!call.budget().spend(cost::element * from.weight())) return {};
  if (!from.is_wholly_known()) {
    return known(EvaluatedValue::unknown(from.type())
                     .within(from.bounds().value_or(EvaluatedValue::Bounds())));
  }
  const Values& all = from.elements();
  PlainArray<std::size_t> order;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].is_null())
      return fail(joined({"element ", std::to_string(i), " is null; remove it with compact()"}));
    order.push_back(i);
  }
  detail::sort(
      order, [&](std::size_t a, std::size_t b) { return all[a].as_string() < all[b].as_string(); });
  Values result;
  for (const std::size_t i : order) result.push_back(all[i]);
  return list_like(from, std::move(result));
}

inline CallResult matchkeys(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  const Unified common = unify(call.arguments, {call[1].type(), call[2].type()}, call.budget());
  if (common.is_open) return unknown(from.type());
  if (!common.type) return fail("keys and searchset must have the same type");
  if (!are_known(call)) return unknown(from.type());
  if (from.size() != call[1].size()) return fail("values and keys must have the same length");
  if (call[2].size() == 0 || from.size() == 0) return list_like(from, {});
  const EvaluatedValue keys = convert(call[1], *common.type, call.budget()).value;
  const EvaluatedValue wanted = convert(call[2], *common.type, call.budget()).value;
  // For an unknown element of searchset, Terraform plans an empty list that does not hold.
  if (!from.is_wholly_known() || !keys.is_wholly_known() || !wanted.is_wholly_known() ||
      !keys.has_known_type() || keys.type() != wanted.type() ||
      !call.budget().spend(keys.weight() + wanted.weight()))
    return unknown(from.type());
  Values both = wanted.elements();
  both.insert(both.end(), keys.elements().begin(), keys.elements().end());
  const std::vector<std::size_t> firsts = first_equals(both, Zeros::are_equal);
  Values kept;
  for (std::size_t i = 0; i < from.size(); ++i)
    if (firsts[wanted.size() + i] < wanted.size()) kept.push_back(from.elements()[i]);
  return list_like(from, std::move(kept));
}

}  // namespace filters

inline constexpr NamedBehavior filters_family[] = {
    {"compact", {.compute = filters::compact}},
    {"distinct", {.rule = filters::distinct}},
    {"matchkeys", {.rule = filters::matchkeys}},
    {"sort", {.rule = filters::sorted}},
};

}  // namespace tfpp::detail::functions
