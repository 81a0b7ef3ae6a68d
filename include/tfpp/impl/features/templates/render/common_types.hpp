// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/rebuilt.hpp>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

/// What several values or types have in common.
namespace tfpp::detail {

inline bool are_objects_with_equal_names(const std::vector<EvaluatedType>& types) {
  constexpr auto name = &EvaluatedType::Attribute::name;
  return std::ranges::all_of(types, [&](const EvaluatedType& type) {
    return type.is(EvaluatedKind::object) &&
           std::ranges::equal(type.attributes(), types.front().attributes(), {}, name, name);
  });
}

/// Returns the types of the elements or attributes of `type`.
inline std::vector<EvaluatedType> part_types(const EvaluatedType& type) {
  std::vector<EvaluatedType> out = type.elements();
  for (const EvaluatedType::Attribute& attribute : type.attributes()) out.push_back(attribute.type);
  return out;
}

/// Returns whether `type` or one of its parts, at any depth, is of this kind.
inline bool contains_kind(const EvaluatedType& type, EvaluatedKind kind) {
  if (type.is(kind)) return true;
  if (type.depth() == 1) return false;
  for (const EvaluatedType& part : part_types(type))
    if (contains_kind(part, kind)) return true;
  return false;
}

/// Returns whether giving values of these types a common one may change more than the names of
/// their types, as it does for `1` and `"a"`. Unknown types do not count.
inline bool unifying_changes_values(const std::vector<EvaluatedType>& types) {
  std::vector<EvaluatedType> known;
  for (const EvaluatedType& type : types)
    if (!type.is_dynamic()) known.push_back(type);
  if (known.size() < 2) return false;
  const auto is_special = [](const EvaluatedType& type) {
    return type.is_primitive() || type.is(EvaluatedKind::set);
  };
  const EvaluatedType& first = known.front();
  bool are_equal = true;
  for (const EvaluatedType& type : known) {
    if (type.kind() != first.kind() && (is_special(type) || is_special(first))) return true;
    are_equal = are_equal && type == first;
  }
  if (are_equal) return false;
  std::vector<EvaluatedType> inner;
  if (!are_objects_with_equal_names(known)) {
    for (const EvaluatedType& type : known) inner.append_range(part_types(type));
    return unifying_changes_values(inner);
  }
  for (std::size_t i = 0; i < first.attributes().size(); ++i) {
    inner.clear();
    for (const EvaluatedType& type : known) inner.push_back(type.attributes()[i].type);
    if (unifying_changes_values(inner)) return true;
  }
  return false;
}

/// Returns element `i` of each value.
inline std::vector<EvaluatedValue> column_of(const std::vector<EvaluatedValue>& rows,
                                             std::size_t i) {
  std::vector<EvaluatedValue> column;
  column.reserve(rows.size());
  for (const EvaluatedValue& row : rows) column.push_back(row.elements()[i]);
  return column;
}

/// Returns whether Terraform finds a common type for values of one type that are written without
/// it. A bare null next to a collection or an object can prevent that.
inline bool unify_without_types(const std::vector<EvaluatedValue>& values) {
  if (values.empty() || values.front().type().depth() == 1) return true;
  std::size_t nulls = 0;
  std::vector<EvaluatedValue> inner;
  for (const EvaluatedValue& value : values) {
    if (!value.is_known() || value.type() != values.front().type()) return false;
    if (value.is_null()) ++nulls;
    for (const EvaluatedValue& element : value.elements()) inner.push_back(element);
  }
  if (nulls != 0) return nulls == values.size();
  if (values.front().type().is_collection()) return unify_without_types(inner);
  for (std::size_t i = 0; i < values.front().size(); ++i)
    if (!unify_without_types(column_of(values, i))) return false;
  return true;
}

/// Returns what a condition can rely on for each of `values`: its type, and whether it is null,
/// empty or true. Strings and numbers stay unknown, so that `each.value.name` stays.
inline EvaluatedValue common_value(const std::vector<EvaluatedValue>& values) {
  if (values.empty()) return {};
  const EvaluatedValue& first = values.front();
  const bool is_null_bool_or_empty = first.is_null() || first.kind() == EvaluatedKind::boolean ||
                                     (!first.type().is_primitive() && first.size() == 0);
  bool are_equal = is_null_bool_or_empty && first.is_known();
  bool have_content = true;
  for (const EvaluatedValue& value : values) {
    if (value.type() != first.type() || !Access::has_known_kind(value)) return {};
    if (marks_of(value) != EvaluatedMarks::none) return {};
    are_equal = are_equal && equal(value, first) == true;
    have_content = have_content && value.has_content();
  }
  if (are_equal) return first;
  if (!have_content) return EvaluatedValue::unknown(first.type());
  if (first.kind() != EvaluatedKind::object)
    return EvaluatedValue::unknown(first.type()).never_null();
  std::vector<EvaluatedValue> members;
  members.reserve(first.size());
  for (std::size_t i = 0; i < first.size(); ++i)
    members.push_back(common_value(column_of(values, i)));
  return rebuilt(first, {}, std::move(members));
}

/// Returns what is known of each element of a collection.
inline EvaluatedValue any_element_of(const EvaluatedValue& all) {
  if (marks_of(all) != EvaluatedMarks::none) return {};
  if (all.size() != 0) return common_value(all.elements());
  if (all.type().is_collection()) return EvaluatedValue::unknown(all.type().element());
  return {};
}

}  // namespace tfpp::detail
