// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

/// The functions on sets.
namespace tfpp::detail::functions {
namespace sets {

enum class Operation : std::uint8_t { unite, intersect, subtract };

/// Returns the elements of `all` that are in `other`, or those that are not.
inline Values filtered(const Values& all, const Values& other, bool are_inside) {
  Values both = other;
  both.insert(both.end(), all.begin(), all.end());
  const std::vector<std::size_t> firsts = first_equals(both, Zeros::differ);
  Values kept;
  for (std::size_t i = 0; i < all.size(); ++i)
    if ((firsts[other.size() + i] < other.size()) == are_inside) kept.push_back(all[i]);
  return kept;
}

inline CallResult combine(const FunctionCall& call, Operation operation,
                          const EvaluatedType& type) {
  const bool is_union = operation == Operation::unite;
  if (is_union ? !are_known(call) : !are_wholly_known(call)) return unknown(type);
  Values all;
  for (std::size_t i = 0; i < call.size(); ++i) {
    const EvaluatedValue next = convert(call[i], type, call.budget()).value;
    if (!next.is_known() || next.type() != type ||
        !call.budget().spend(cost::element * next.weight()))
      return unknown(type);
    if (is_union || i == 0) {
      all.insert(all.end(), next.elements().begin(), next.elements().end());
    } else {
      all = filtered(all, next.elements(), operation == Operation::intersect);
    }
  }
  OpenTypes open(EvaluatedValue::set(type.element(), std::move(all)), call.budget());
  for (const EvaluatedValue& one : call.arguments) open.add(one);
  return known(open.certain_part());
}

inline CallResult operate(const FunctionCall& call, Operation operation) {
  std::vector<EvaluatedType> elements;
  for (const EvaluatedValue& one : call.arguments) {
    if (!is_set(one)) return {};
    const bool is_empty = one.is_known() && one.size() == 0 && one.type().element().is_dynamic();
    if (!is_empty) elements.push_back(one.type().element());
  }
  if (elements.empty()) elements.emplace_back();
  Unified common = unify(call.arguments, std::move(elements), call.budget());
  if (common.is_open) return {};
  if (!common.type) return fail("the elements of the sets have no type in common");
  return combine(call, operation, EvaluatedType::set(std::move(*common.type)));
}

inline CallResult setunion(const FunctionCall& call) { return operate(call, Operation::unite); }
inline CallResult setintersection(const FunctionCall& call) {
  return operate(call, Operation::intersect);
}
inline CallResult setsubtract(const FunctionCall& call) {
  return operate(call, Operation::subtract);
}

/// Returns a product of which only the bounds are known. Terraform tracks them up to a limit.
inline EvaluatedValue unknown_product(const FunctionCall& call, const EvaluatedType& type) {
  EvaluatedValue::Bounds size{1, 1};
  for (const EvaluatedValue& one : call.arguments) {
    const EvaluatedValue::Bounds own = one.bounds().value_or(EvaluatedValue::Bounds());
    if (one.is_known() != one.has_known_size() || own.high > 1024 || size.high * own.high > 2048)
      return EvaluatedValue::unknown(type);
    size = {own.low == 0 ? 0 : size.low, size.high * own.high};
  }
  return EvaluatedValue::unknown(type).within(size);
}

inline EvaluatedValue product(const FunctionCall& call, EvaluatedKind kind,
                              std::vector<EvaluatedType> types) {
  std::size_t count = 1;
  for (const EvaluatedValue& one : call.arguments) {
    const bool is_huge = one.size() != 0 && count > EvaluatedValue::max_weight / one.size();
    count = is_huge ? EvaluatedValue::max_weight : count * one.size();
  }
  Values factors;
  for (std::size_t i = 0; i < call.size() && count != 0; ++i) {
    EvaluatedValue factor = call[i];
    if (is_tuple(factor)) {
      factor = convert(factor, EvaluatedType::list(types[i]), call.budget()).value;
      factor = OpenTypes(factor, call.budget()).add(call[i]).certain_part();
    }
    // Each element appears in an equal share of the tuples.
    if (!factor.is_known() || !call.budget().spend(count / factor.size() * factor.weight()) ||
        count == EvaluatedValue::max_weight)
      return {};
    types[i] = factor.type().element();
    factors.push_back(std::move(factor));
  }
  Values all;
  for (std::size_t number = 0; number < count; ++number) {
    if (!call.budget().spend(cost::collection + factors.size())) return {};
    Values parts(factors.size());
    for (std::size_t i = factors.size(), rest = number; i > 0; rest /= factors[i].size()) {
      --i;
      parts[i] = factors[i].elements()[rest % factors[i].size()];
    }
    all.push_back(EvaluatedValue::tuple(std::move(parts)));
  }
  EvaluatedType element = EvaluatedType::tuple(std::move(types));
  return kind == EvaluatedKind::list ? EvaluatedValue::list(std::move(element), std::move(all))
                                     : EvaluatedValue::set(std::move(element), std::move(all));
}

inline CallResult setproduct(const FunctionCall& call) {
  if (call.size() < 2) return fail("expected two or more sets or lists");
  std::vector<EvaluatedType> types;
  EvaluatedKind kind = EvaluatedKind::list;
  EvaluatedMarks marks = EvaluatedMarks::none;
  bool are_counted = true;
  for (std::size_t i = 0; i < call.size(); ++i) {
    const EvaluatedValue& one = call[i];
    if (!one.type().is_sequence()) return fail_type("a set or list", one, i);
    if (is_set(one)) kind = EvaluatedKind::set;
    marks = marks | marks_of(one);
    are_counted = are_counted && one.has_known_size();
    if (!is_tuple(one)) {
      types.push_back(one.type().element());
    } else if (one.type().elements().empty()) {
      types.emplace_back();
    } else {
      Unified common = unify({one}, one.type().elements(), call.budget());
      if (common.is_open) return unknown();
      if (!common.type) return fail("its elements have no type in common", i);
      types.push_back(std::move(*common.type));
    }
  }
  if (are_counted) return known(with_marks(product(call, kind, std::move(types)), marks));
  const EvaluatedType type =
      EvaluatedType::collection(kind, EvaluatedType::tuple(std::move(types)));
  return known(with_marks(unknown_product(call, type), marks));
}

}  // namespace sets

inline constexpr NamedBehavior sets_family[] = {
    {"setintersection", {.rule = sets::setintersection}},
    {"setproduct", {.value = sets::setproduct}},
    {"setsubtract", {.rule = sets::setsubtract}},
    {"setunion", {.rule = sets::setunion}},
};

}  // namespace tfpp::detail::functions
