// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

/// The functions that join, split and rearrange lists and tuples. Each keeps the marks of elements
/// where they are, and drops the marks of an unknown list.
namespace tfpp::detail::functions {
namespace lists {

/// Returns a tuple if `like` is one, and a list otherwise, with the marks of `like`.
inline CallResult sequence_like(const EvaluatedValue& like, Values elements) {
  return known(with_marks(
      // NOLINTNEXTLINE(performance-move-const-arg): `tuple` does take it by value.
      (is_tuple(like) ? EvaluatedValue::tuple(std::move(elements))
                      : EvaluatedValue::list(like.type().element(), std::move(elements))),
      marks_of(like)));
}

template <class T>
std::vector<T> part(const std::vector<T>& all, std::size_t begin, std::size_t end) {
  return {all.begin() + static_cast<std::ptrdiff_t>(begin),
          all.begin() + static_cast<std::ptrdiff_t>(end)};
}

inline CallResult concat_lists(const FunctionCall& call, const EvaluatedType& type,
                               EvaluatedMarks marks) {
  if (!are_known(call)) return unknown(type);
  Values all;
  bool has_known_types = true;
  for (const EvaluatedValue& one : call.arguments) {
    const Converted fitting = convert(one, type, call.budget());
    if (!fitting.value.has_content()) return unknown();
    all.insert(all.end(), fitting.value.elements().begin(), fitting.value.elements().end());
    has_known_types = has_known_types && one.has_known_type();
  }
  EvaluatedType element = type.has_dynamic() ? shared_type(all, type.element()) : type.element();
  const EvaluatedValue list = EvaluatedValue::list(std::move(element), std::move(all));
  // Terraform fails if the elements still differ in type.
  if (has_known_types && !list.has_known_type()) return unknown();
  OpenTypes open(list, call.budget());
  for (const EvaluatedValue& one : call.arguments) open.add(one);
  return known(with_marks(open.certain_part(), marks));
}

inline CallResult concat_tuples(const FunctionCall& call, EvaluatedMarks marks) {
  std::vector<EvaluatedType> types;
  Values all;
  const bool is_known = are_known(call);
  for (std::size_t i = 0; i < call.size(); ++i) {
    const EvaluatedValue& one = call[i];
    if (!is_list(one) && !is_tuple(one)) return fail_type("a list or tuple", one, i);
    if (is_known) {
      all.insert(all.end(), one.elements().begin(), one.elements().end());
    } else if (is_tuple(one)) {
      types.insert(types.end(), one.type().elements().begin(), one.type().elements().end());
    } else if (one.is_known()) {
      types.insert(types.end(), one.size(), one.type().element());
    } else {
      return unknown();
    }
  }
  if (!is_known) return unknown(EvaluatedType::tuple(std::move(types)));
  return known(with_marks(EvaluatedValue::tuple(std::move(all)), marks));
}

inline CallResult concat(const FunctionCall& call) {
  if (call.arguments.empty()) return fail("expected at least one argument");
  EvaluatedMarks marks = EvaluatedMarks::none;
  bool are_lists = true;
  std::vector<EvaluatedType> types;
  for (const EvaluatedValue& one : call.arguments) {
    marks = marks | marks_of(one);
    are_lists = are_lists && is_list(one);
    types.push_back(one.type());
    if (!call.budget().spend(cost::element *
                             (is_tuple(one) ? one.type().elements().size() : one.size())))
      return {};
  }
  if (!are_lists) return concat_tuples(call, marks);
  const Unified common = unify(call.arguments, std::move(types), call.budget());
  if (common.is_open) return unknown();
  return common.type ? concat_lists(call, *common.type, marks) : concat_tuples(call, marks);
}

/// Collects the elements of nested sequences.
struct Flattened {
  Values all{};
  EvaluatedMarks marks = EvaluatedMarks::none;
  bool is_known = true;

  void add(const EvaluatedValue& sequence, EvaluationBudget& budget) {
    marks = marks | marks_of(sequence);
    if (!sequence.has_known_size() || !sequence.has_known_order() ||
        !budget.spend(cost::element * sequence.size())) {
      is_known = false;
      return;
    }
    for (const EvaluatedValue& one : sequence.elements()) {
      if (!one.is_null() && one.type().is_sequence()) {
        add(one, budget);
      } else {
        // A value of unknown type may be another list.
        is_known = is_known && (one.is_known() || !one.type().is_dynamic());
        all.push_back(one);
      }
    }
  }
};

inline CallResult flatten(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!from.is_known()) return unknown();
  if (!from.type().is_sequence())
    return from.is_wholly_known() ? fail_type("a list, set or tuple", from) : unknown();
  Flattened flat;
  flat.add(from, call.budget());
  return known(with_marks(
      // NOLINTNEXTLINE(performance-move-const-arg): `tuple` does take it by value.
      (flat.is_known ? EvaluatedValue::tuple(std::move(flat.all)) : EvaluatedValue()), flat.marks));
}

inline CallResult reverse(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!from.type().is_sequence()) return fail_type("a list or tuple", from, 0);
  const std::vector<EvaluatedType>& types = from.type().elements();
  if (!call.budget().spend(cost::element * from.size() + types.size())) return {};
  if (from.is_known() && from.has_known_order())
    return sequence_like(from, {from.elements().rbegin(), from.elements().rend()});
  return unknown(is_tuple(from) ? EvaluatedType::tuple({types.rbegin(), types.rend()})
                                : EvaluatedType::list(from.type().element()));
}

inline CallResult slice(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from, 0);
  const bool is_size_known = is_tuple(from) || from.is_known();
  const std::size_t size = is_tuple(from) ? from.type().elements().size() : from.size();
  std::size_t ends[2] = {};
  for (std::size_t i = 1; i <= 2; ++i) {
    if (!call[i].is_known()) continue;
    const EvaluatedNumber& number = call[i].as_number();
    if (!number.is_integer()) return fail("this is a fraction; it must be a whole number", i);
    const std::optional<std::int64_t> at = number.integer();
    if (at ? *at < 0 : number.is_negative()) return fail("it must not be negative", i);
    if (!at || !std::in_range<std::size_t>(*at) || (is_size_known && std::cmp_greater(*at, size)))
      return fail("it is beyond the end of the list", i);
    ends[i - 1] = static_cast<std::size_t>(*at);
  }
  if (!call[1].is_known() || !call[2].is_known())
    return unknown(is_list(from) ? from.type() : EvaluatedType());
  if (ends[0] > ends[1]) return fail("it is beyond the end of the slice", 1);
  if (!is_size_known) return unknown(from.type());
  if (!call.budget().spend(cost::element * (ends[1] - ends[0]))) return {};
  if (!from.is_known())
    return unknown(EvaluatedType::tuple(part(from.type().elements(), ends[0], ends[1])));
  return sequence_like(from, part(from.elements(), ends[0], ends[1]));
}

inline CallResult chunklist(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!are_known(call)) return unknown(EvaluatedType::list(from.type()));
  const std::optional<std::int64_t> wanted = call[1].as_number().integer();
  if (!wanted) return fail("the size is a fraction or too large; it must be a whole number");
  if (*wanted < 0) return fail("the size must not be negative");
  if (!call.budget().spend(cost::element * from.size())) return {};
  const bool is_whole = *wanted == 0 || std::cmp_greater(*wanted, from.size());
  const std::size_t size = is_whole ? from.size() : static_cast<std::size_t>(*wanted);
  Values chunks;
  for (std::size_t begin = 0, end = 0; begin < from.size(); begin = end) {
    end = from.size() - begin > size ? begin + size : from.size();
    if (!call.budget().spend(cost::collection)) return {};
    chunks.push_back(
        EvaluatedValue::list(from.type().element(), part(from.elements(), begin, end)));
  }
  return known(with_marks(EvaluatedValue::list(from.type(), std::move(chunks)),
                          marks_of(from) | marks_of(call[1])));
}

}  // namespace lists

inline constexpr NamedBehavior lists_family[] = {
    {"chunklist", {.value = lists::chunklist}}, {"concat", {.value = lists::concat}},
    {"flatten", {.value = lists::flatten}},     {"reverse", {.value = lists::reverse}},
    {"slice", {.rule = lists::slice}},
};

}  // namespace tfpp::detail::functions
