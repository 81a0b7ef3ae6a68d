// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

/// The functions on maps and objects.
namespace tfpp::detail::functions {
namespace maps {

using Members = std::vector<EvaluatedValue::Member>;

inline bool has_members(const EvaluatedValue& value) { return is_map(value) || is_object(value); }

inline CallResult keys(const FunctionCall& call) {
  const EvaluatedValue& given = call[0];
  if (!has_members(given)) return fail_type("a map or object", given, 0);
  // The type of an object has its keys, even if the object is unknown.
  const std::size_t size = is_map(given) ? given.size() : given.type().attributes().size();
  Values names;
  for (std::size_t i = 0; i < size; ++i) {
    if (!call.budget().spend(cost::element + cost::string + cost::of_text(given.key(i)))) return {};
    names.push_back(EvaluatedValue::string(given.key(i)));
  }
  EvaluatedValue all = EvaluatedValue::unknown(EvaluatedType::list(EvaluatedType::string()));
  if (is_object(given)) {
    all = EvaluatedValue::tuple(std::move(names));
  } else if (given.is_known()) {
    all = EvaluatedValue::list(EvaluatedType::string(), std::move(names));
  }
  return known(with_marks(all, marks_of(given)));
}

inline CallResult values(const FunctionCall& call) {
  const EvaluatedValue& given = call[0];
  if (!has_members(given)) return fail_type("a map or object", given);
  if (!call.budget().spend(cost::element *
                           (is_map(given) ? given.size() : given.type().attributes().size())))
    return {};
  if (!given.is_known()) {
    return unknown(is_map(given)
                       ? EvaluatedType::list(given.type().element())
                       : EvaluatedType::tuple(TypeRules::attribute_types({given.type()})));
  }
  return known(
      with_marks((is_map(given) ? EvaluatedValue::list(given.type().element(), given.elements())
                                : EvaluatedValue::tuple(given.elements())),
                 marks_of(given)));
}

inline CallResult lookup_in_object(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!call[1].is_known()) return unknown();
  const std::size_t i = from.type().find(call[1].as_string());
  const bool is_there = i != from.type().attributes().size();
  if (!is_there && call.size() == 2)
    return fail("the object has no attribute with the given name", 0);
  if (!from.is_known())
    return unknown(is_there ? from.type().attributes()[i].type : call[2].type());
  return known(is_there ? from.elements()[i] : call[2]);
}

inline CallResult lookup_in_map(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  const EvaluatedType& type = from.type().element();
  Converted otherwise = call.size() == 3 ? convert(call[2], type, call.budget()) : Converted();
  if (!otherwise.ok()) return fail(call.why_not(call[2], type), 2);
  if (!from.is_known() || !call[1].is_known()) return unknown(type);
  const std::size_t i = from.find(call[1].as_string());
  if (i != from.size()) return known(from.elements()[i]);
  if (call.size() == 2) return fail("the map has no element with the given key");
  OpenTypes open(std::move(otherwise.value), call.budget());
  if (!from.has_known_type() && type.is_dynamic()) open.add(EvaluatedValue());
  return known(open.certain_part());
}

inline CallResult lookup(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (from.type().is_dynamic()) return unknown();
  if (call.size() > 3) {
    return fail(joined(
        {"lookup takes two or three arguments, but there are ", std::to_string(call.size())}));
  }
  if (!has_members(from)) return fail_type("a map", from, 0);
  CallResult result = is_map(from) ? lookup_in_map(call) : lookup_in_object(call);
  if (result.value) result.value = with_marks(*result.value, marks_of(from) | marks_of(call[1]));
  return result;
}

/// Returns the result type of `merge` when some arguments are unknown and their types differ.
inline EvaluatedType merged_type(const FunctionCall& call) {
  std::vector<EvaluatedType::Attribute> attributes;
  // The last duplicate attribute wins, so iterate backwards.
  for (std::size_t i = call.size(); i > 0; --i) {
    const EvaluatedValue& part = call[i - 1];
    if (!has_members(part) || (is_map(part) && !part.is_known())) return {};
    if (part.is_null()) continue;
    const std::vector<EvaluatedType::Attribute>& own = part.type().attributes();
    if (!call.budget().spend(cost::element * (part.type().weight() + part.size()))) return {};
    attributes.insert(attributes.end(), own.begin(), own.end());
    for (std::size_t k = 0; is_map(part) && k < part.size(); ++k)
      attributes.push_back({part.key(k), part.type().element(), false});
  }
  return EvaluatedType::object(std::move(attributes));
}

inline CallResult merged(const FunctionCall& call, bool are_same) {
  Members members;
  EvaluatedMarks marks = EvaluatedMarks::none;
  for (const EvaluatedValue& part : call.arguments) {
    if (part.is_null()) continue;
    // After an untyped null, Terraform takes anything whose keys are strings.
    if (is_set(part) && part.size() > 0) return unknown();
    if (part.type().is_primitive() || (!has_members(part) && part.size() > 0))
      return fail_type("a map or object", part);
    marks = marks | marks_of(part);
    for (std::size_t i = 0; i < part.size(); ++i) {
      if (!call.budget().spend(cost::member + cost::of_text(part.key(i)))) return {};
      members.push_back({part.key(i), part.elements()[i]});
    }
  }
  const EvaluatedValue& first = call[0];
  if (are_same && is_map(first))
    return known(
        with_marks(EvaluatedValue::map(first.type().element(), std::move(members)), marks));
  // Depending on the version, merging only null objects of one type fails.
  if (are_same && members.empty() && is_object(first) && !first.type().attributes().empty())
    return unknown();
  return known(with_marks(EvaluatedValue::object(std::move(members)), marks));
}

inline CallResult merge(const FunctionCall& call) {
  if (call.arguments.empty()) return known(EvaluatedValue::object({}));
  bool are_same = true;
  for (const EvaluatedValue& part : call.arguments) {
    are_same = are_same && has_members(part) && part.type() == call[0].type();
    // Terraform stops checking at an argument of unknown type.
    if (part.type().is_dynamic()) break;
    if (!has_members(part)) return fail_type("a map or object", part);
  }
  if (are_known(call)) return merged(call, are_same);
  return unknown(are_same ? call[0].type() : merged_type(call));
}

inline CallResult zipmap(const FunctionCall& call) {
  const EvaluatedValue& names = call[0];
  const EvaluatedValue& from = call[1];
  if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple of values", from);
  const EvaluatedType type =
      is_list(from) ? EvaluatedType::map(from.type().element()) : EvaluatedType();
  const EvaluatedMarks marks =
      are_known(call) ? marks_of(names) | marks_of(from) : EvaluatedMarks::none;
  if (!names.is_wholly_known() || (is_list(from) && !from.is_known()))
    return known(with_marks(EvaluatedValue::unknown(type), marks));
  const std::size_t size = is_list(from) ? from.size() : from.type().elements().size();
  if (names.size() != size) {
    return fail(joined({"there are ", std::to_string(names.size()), " keys and ",
                        std::to_string(size), " values; expected the same number of each"}));
  }
  Members members;
  for (std::size_t i = 0; i < size; ++i) {
    if (names.elements()[i].is_null()) return fail("a key is null");
    if (!call.budget().spend(cost::member + cost::of_text(names.elements()[i].as_string())))
      return {};
    members.push_back({names.elements()[i].as_string(),
                       from.is_known() ? from.elements()[i]
                                       : EvaluatedValue::unknown(from.type().elements()[i])});
  }
  const EvaluatedValue zipped = is_list(from)
                                    ? EvaluatedValue::map(from.type().element(), std::move(members))
                                    : EvaluatedValue::object(std::move(members));
  if (!from.is_known()) return unknown(zipped.type());
  return known(with_marks(zipped, marks | deep_marks_of(names)));
}

inline CallResult transpose(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  const auto fail_null = [&] {
    const bool is_opentofu = call.evaluator.scope().product() == grammar::Product::opentofu;
    return fail("a list or one of its strings is null", is_opentofu ? 0 : CallProblem::no_argument);
  };
  if (!call.budget().spend(from.weight())) return {};
  Members pairs;
  for (std::size_t i = 0; i < from.size(); ++i) {
    if (from.elements()[i].is_null()) return fail_null();
    const EvaluatedValue name = EvaluatedValue::string(from.key(i));
    for (const EvaluatedValue& one : from.elements()[i].elements()) {
      if (one.is_null()) return fail_null();
      if (!call.budget().spend(cost::member + cost::collection + cost::of_text(one.as_string())))
        return {};
      pairs.push_back({one.as_string(), name});
    }
  }
  std::ranges::stable_sort(pairs, {}, &EvaluatedValue::Member::name);
  Members members;
  for (std::size_t i = 0; i < pairs.size();) {
    const std::string& name = pairs[i].name;
    Values group;
    for (; i < pairs.size() && pairs[i].name == name; ++i) group.push_back(pairs[i].value);
    members.push_back({name, EvaluatedValue::list(EvaluatedType::string(), std::move(group))});
  }
  return known(EvaluatedValue::map(from.type().element(), std::move(members)));
}

}  // namespace maps

inline constexpr NamedBehavior maps_family[] = {
    {"keys", {.value = maps::keys}},     {"lookup", {.value = maps::lookup}},
    {"merge", {.value = maps::merge}},   {"transpose", {.compute = maps::transpose}},
    {"values", {.value = maps::values}}, {"zipmap", {.value = maps::zipmap}},
};

}  // namespace tfpp::detail::functions
