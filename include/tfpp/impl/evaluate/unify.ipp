// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/evaluate/unify.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <algorithm>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE bool TypeRules::converts(const EvaluatedType& from, const EvaluatedType& to) const {
  using enum EvaluatedKind;
  if (!budget_.spend(1 + (std::min)(from.weight(), to.weight()))) return guess();
  if (to.is_dynamic() || from.is_dynamic() || from == to) return true;
  if (!kind_converts(from.kind(), to.kind())) return false;
  if (to.is_primitive()) return true;
  if (to.is(tuple)) return tuple_to_tuple(from, to);
  if (to.is_collection()) {
    if (from.is_collection()) return converts(from.element(), to.element());
    return from.is(tuple) ? tuple_to_sequence(from.elements(), to.element())
                          : object_to_map(attribute_types({from}), to.element());
  }
  if (from.is(object)) return object_to_object(from, to);
  return std::ranges::all_of(to.attributes(), [&](const auto& wanted) {
    return wanted.is_optional || converts(from.element(), wanted.type);
  });
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::unify(std::vector<EvaluatedType> types) const {
  if (types.empty()) return std::nullopt;
  // Drop duplicates, so that long uniform lists stay cheap.
  std::vector<EvaluatedType> distinct;
  bool has_dynamic = false;
  for (EvaluatedType& type : types) {
    has_dynamic = has_dynamic || type.has_dynamic();
    if (std::ranges::find(distinct, type) == distinct.end()) distinct.push_back(std::move(type));
    if (!budget_.spend(distinct.size()) || distinct.size() > max_distinct) {
      guess();
      return EvaluatedType();
    }
  }
  std::optional<EvaluatedType> found = unify_distinct(distinct);
  const bool is_open = has_dynamic && dynamic_ == Dynamic::may_be_anything;
  if (found || (!is_open && !budget_.is_exhausted())) return found;
  guess();
  return EvaluatedType();
}

TFPP_INLINE EvaluatedType TypeRules::replace_dynamic(const EvaluatedType& from,
                                                     const EvaluatedType& to) const {
  using enum EvaluatedKind;
  if (from.is_dynamic() || !to.has_dynamic()) return to;
  if (to.is_dynamic()) return from;
  if (to.is_collection())
    return EvaluatedType::collection(to.kind(), replace_dynamic(element_of(from), to.element()));
  if (to.is(tuple)) {
    std::vector<EvaluatedType> elements;
    elements.reserve(to.elements().size());
    for (std::size_t i = 0; i < to.elements().size(); ++i)
      elements.push_back(replace_dynamic(from.elements()[i], to.elements()[i]));
    return EvaluatedType::tuple(std::move(elements));
  }
  std::vector<EvaluatedType::Attribute> attributes;
  for (const EvaluatedType::Attribute& wanted : to.attributes()) {
    EvaluatedType type = wanted.type;
    if (from.is(map)) {
      type = replace_dynamic(from.element(), type);
    } else if (const std::size_t i = from.find(wanted.name); i != from.attributes().size()) {
      type = replace_dynamic(from.attributes()[i].type, type);
    }
    attributes.push_back({wanted.name, std::move(type), wanted.is_optional});
  }
  return EvaluatedType::object(std::move(attributes));
}

TFPP_INLINE EvaluatedType TypeRules::element_of(const EvaluatedType& type) const {
  return type.is_collection() ? type.element() : unify(parts_of({type})).value_or(EvaluatedType());
}

TFPP_INLINE std::vector<EvaluatedType> TypeRules::attribute_types(
    const std::vector<EvaluatedType>& objects) {
  std::vector<EvaluatedType> types;
  for (const EvaluatedType& object : objects) {
    for (const EvaluatedType::Attribute& attribute : object.attributes())
      types.push_back(attribute.type);
  }
  return types;
}

TFPP_INLINE bool TypeRules::object_to_object(const EvaluatedType& from,
                                             const EvaluatedType& to) const {
  return std::ranges::all_of(to.attributes(), [&](const auto& wanted) {
    const std::size_t i = from.find(wanted.name);
    if (i == from.attributes().size()) return wanted.is_optional;
    return converts(from.attributes()[i].type, wanted.type);
  });
}

TFPP_INLINE bool TypeRules::tuple_to_tuple(const EvaluatedType& from,
                                           const EvaluatedType& to) const {
  if (from.elements().size() != to.elements().size()) return false;
  for (std::size_t i = 0; i < from.elements().size(); ++i) {
    if (!converts(from.elements()[i], to.elements()[i])) return false;
  }
  return true;
}

TFPP_INLINE bool TypeRules::tuple_to_sequence(const Types& parts,
                                              const EvaluatedType& element) const {
  if (parts.empty()) return true;
  if (!element.is_dynamic()) return all_convert(parts, element);
  const std::optional<EvaluatedType> common = unify(parts);
  if (!common || !common->is_dynamic()) return common.has_value();
  // A list of only nulls is allowed.
  const bool are_all =
      std::ranges::all_of(parts, [](const EvaluatedType& part) { return part.is_dynamic(); });
  return are_all || is_guess_ || (dynamic_ == Dynamic::may_be_anything && guess());
}

TFPP_INLINE bool TypeRules::object_to_map(const Types& parts, const EvaluatedType& element) const {
  if (parts.empty()) return true;
  return element.is_dynamic() ? unify(parts).has_value() : all_convert(parts, element);
}

TFPP_INLINE bool TypeRules::all_convert(const Types& types, const EvaluatedType& to) const {
  return std::ranges::all_of(types, [&](const EvaluatedType& type) { return converts(type, to); });
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::unify_distinct(const Types& types) const {
  using enum EvaluatedKind;
  const auto count = [&](EvaluatedKind kind) {
    return static_cast<std::size_t>(
        std::ranges::count_if(types, [&](const EvaluatedType& type) { return type.is(kind); }));
  };
  const std::size_t open = count(dynamic);
  const auto are_all = [&](std::size_t some) { return some + open == types.size(); };
  for (const EvaluatedKind kind : {map, list, set, object, tuple}) {
    if (count(kind) == 0 || !are_all(count(kind))) continue;
    if (open > 0) return EvaluatedType();
    if (kind == object) return unify_objects(types);
    return kind == tuple ? unify_tuples(types) : to_collection(kind, types);
  }
  if (count(map) > 0 && are_all(count(map) + count(object))) {
    if (auto found = unify_as(object, map, types)) return found;
  } else if (count(list) > 0 && are_all(count(list) + count(tuple))) {
    if (auto found = unify_as(tuple, list, types)) return found;
  } else if (count(object) > 0 && count(tuple) > 0) {
    return std::nullopt;
  }
  for (const std::size_t i : by_preference(types)) {
    if (all_convert(types, types[i])) return types[i];
  }
  return std::nullopt;
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::unify_as(EvaluatedKind structure,
                                                             EvaluatedKind kind,
                                                             Types types) const {
  Types structures;
  for (const EvaluatedType& type : types) {
    if (type.is(structure)) structures.push_back(type);
  }
  const auto common = to_collection(kind, structures);
  if (!common) return std::nullopt;
  for (EvaluatedType& type : types) {
    if (type.is(structure)) type = *common;
  }
  auto found = unify(std::move(types));
  return found && found->is(kind) ? found : std::nullopt;
}

TFPP_INLINE TypeRules::Types TypeRules::parts_of(const Types& structures) {
  if (structures.front().is(EvaluatedKind::object)) return attribute_types(structures);
  Types parts;
  for (const EvaluatedType& type : structures)
    parts.insert(parts.end(), type.elements().begin(), type.elements().end());
  return parts;
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::to_collection(EvaluatedKind kind,
                                                                  const Types& types) const {
  const auto element = unify(parts_of(types));
  if (!element) return std::nullopt;
  auto collection = EvaluatedType::collection(kind, *element);
  if (!all_convert(types, collection)) return std::nullopt;
  return collection;
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::unify_objects(const Types& types) const {
  const auto& first = types.front().attributes();
  for (const EvaluatedType& type : types) {
    const bool is_alike = std::ranges::equal(
        type.attributes(), first, [](const auto& a, const auto& b) { return a.name == b.name; });
    if (!is_alike) return to_collection(EvaluatedKind::map, types);
  }
  std::vector<EvaluatedType::Attribute> attributes;
  for (std::size_t i = 0; i < first.size(); ++i) {
    Types across;
    for (const EvaluatedType& type : types) across.push_back(type.attributes()[i].type);
    auto common = unify(std::move(across));
    if (!common) return std::nullopt;
    attributes.push_back({first[i].name, std::move(*common), false});
  }
  auto object = EvaluatedType::object(std::move(attributes));
  if (!all_convert(types, object)) return to_collection(EvaluatedKind::map, types);
  return object;
}

TFPP_INLINE std::optional<EvaluatedType> TypeRules::unify_tuples(const Types& types) const {
  const std::size_t size = types.front().elements().size();
  for (const EvaluatedType& type : types) {
    if (type.elements().size() != size) return to_collection(EvaluatedKind::list, types);
  }
  Types elements;
  for (std::size_t i = 0; i < size; ++i) {
    Types across;
    for (const EvaluatedType& type : types) across.push_back(type.elements()[i]);
    auto common = unify(std::move(across));
    if (!common) return std::nullopt;
    elements.push_back(std::move(*common));
  }
  auto tuple = EvaluatedType::tuple(std::move(elements));
  if (!all_convert(types, tuple)) return to_collection(EvaluatedKind::list, types);
  return tuple;
}

TFPP_INLINE int TypeRules::compare(const EvaluatedType& a, const EvaluatedType& b) const {
  using enum EvaluatedKind;
  if (!budget_.spend()) return 0;
  if (a.is_dynamic() || b.is_dynamic()) return a.is_dynamic() - b.is_dynamic();
  if (a.is_primitive() && b.is_primitive()) return b.is(string) - a.is(string);
  if (a.is_collection() && a.kind() == b.kind()) return compare(a.element(), b.element());
  const auto is_more_general = [](const EvaluatedType& x, const EvaluatedType& y) {
    return (x.is(tuple) && y.is(set)) || (x.is(list) && (y.is(set) || y.is(tuple))) ||
           (x.is(map) && y.is(object));
  };
  if (is_more_general(a, b)) return -1;
  if (is_more_general(b, a)) return 1;
  if (a.is(object) && b.is(object)) return compare_objects(a, b);
  if (a.is(tuple) && b.is(tuple) && a.elements().size() == b.elements().size()) {
    Verdict verdict;
    for (std::size_t i = 0; i < a.elements().size(); ++i)
      verdict.add(compare(a.elements()[i], b.elements()[i]));
    return verdict.result();
  }
  return 0;
}

TFPP_INLINE void TypeRules::Verdict::add(int comparison) noexcept {
  is_first = is_first || comparison < 0;
  is_second = is_second || comparison > 0;
}

TFPP_INLINE int TypeRules::compare_objects(const EvaluatedType& a, const EvaluatedType& b) const {
  if (a.attributes().size() != b.attributes().size()) return 0;
  Verdict verdict;
  for (std::size_t i = 0; i < a.attributes().size(); ++i) {
    if (a.attributes()[i].name != b.attributes()[i].name) return 0;
    verdict.add(compare(a.attributes()[i].type, b.attributes()[i].type));
  }
  return verdict.result();
}

TFPP_INLINE std::vector<std::size_t> TypeRules::by_preference(const Types& types) const {
  const std::size_t size = types.size();
  LeanVector<std::vector<std::size_t>> below(size);
  std::vector<std::size_t> above(size, 0);
  for (std::size_t i = 0; i < size; ++i) {
    for (std::size_t j = i + 1; j < size; ++j) {
      const int comparison = compare(types[i], types[j]);
      if (comparison == 0) continue;
      const auto [general, special] = comparison < 0 ? std::pair(i, j) : std::pair(j, i);
      below[general].push_back(special);
      ++above[special];
    }
  }
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < size; ++i) {
    if (above[i] == 0) order.push_back(i);
  }
  for (std::size_t at = 0; at < order.size(); ++at) {
    for (const std::size_t special : below[order[at]]) {
      if (--above[special] == 0) order.push_back(special);
    }
  }
  return order;
}

}  // namespace tfpp::detail
