// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <cstddef>
#include <optional>
#include <vector>

/// Compares values as the operator `==` does.
namespace tfpp {
namespace detail {

/// Returns true if two types are equal for some choice of their dynamic parts.
inline bool may_be_same(const EvaluatedType& a, const EvaluatedType& b) {
  if (a.is_dynamic() || b.is_dynamic()) return true;
  if (!a.has_dynamic() && !b.has_dynamic()) return a == b;
  if (a.kind() != b.kind() || a.elements().size() != b.elements().size() ||
      a.attributes().size() != b.attributes().size())
    return false;
  for (std::size_t i = 0; i < a.elements().size(); ++i)
    if (!may_be_same(a.elements()[i], b.elements()[i])) return false;
  for (std::size_t i = 0; i < a.attributes().size(); ++i) {
    const EvaluatedType::Attribute& left = a.attributes()[i];
    const EvaluatedType::Attribute& right = b.attributes()[i];
    if (left.name != right.name || !may_be_same(left.type, right.type)) return false;
  }
  return true;
}

/// Returns false if what is known about `open` rules out that it equals the known `value`.
inline bool may_turn_out_as(const EvaluatedValue& open, const EvaluatedValue& value) {
  if (value.is_null()) return !open.is_never_null();
  if (!Access::has_known_kind(value)) return true;
  if (open.has_known_type() && value.has_known_type() ? open.type() != value.type()
                                                      : !may_be_same(open.type(), value.type()))
    return false;
  if (value.kind() == EvaluatedKind::string)
    return value.as_string().starts_with(open.known_prefix());
  if (value.kind() == EvaluatedKind::number) return compare_bounds(open, value) == 0;
  if (!open.type().is_collection()) return true;
  const EvaluatedValue::Bounds possible = open.bounds().value_or(EvaluatedValue::Bounds());
  const EvaluatedValue::Bounds size = value.bounds().value_or(EvaluatedValue::Bounds());
  return size.high >= possible.low && size.low <= possible.high;
}

inline std::optional<bool> equal_sets(const EvaluatedValue& a, const EvaluatedValue& b) {
  if (!a.is_wholly_known() || !b.is_wholly_known()) return std::nullopt;
  if (a.size() != b.size()) return false;
  // Equal sets may differ in order, because that rounds their numbers.
  std::vector<EvaluatedValue> both = a.elements();
  both.insert(both.end(), b.elements().begin(), b.elements().end());
  for (const std::size_t first : first_equals(both, Zeros::differ))
    if (first >= a.size()) return false;
  return true;
}

inline std::optional<bool> equal_items(const EvaluatedValue& a, const EvaluatedValue& b) {
  if (a.size() != b.size()) return false;
  // Terraform stops at the first unknown or unequal pair, and visits members in arbitrary order.
  const bool is_ordered = a.type().is_sequence();
  std::optional<bool> all = true;
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (a.kind() == EvaluatedKind::map && a.key(i) != b.key(i)) return false;
    const std::optional<bool> one = equal(a.elements()[i], b.elements()[i]);
    if (is_ordered && one != true) return one;
    if (one == false && all) all = false;
    if (!one) all = std::nullopt;
  }
  return all;
}

}  // namespace detail

TFPP_INLINE std::optional<bool> equal(const EvaluatedValue& a, const EvaluatedValue& b) {
  if (!a.is_known() || !b.is_known()) {
    if (a.is_known() && !detail::may_turn_out_as(b, a)) return false;
    if (b.is_known() && !detail::may_turn_out_as(a, b)) return false;
    return std::nullopt;
  }
  if (a.is_null() || b.is_null()) return a.is_null() && b.is_null();
  if (!a.has_known_type() || !b.has_known_type()) {
    if (!detail::Access::has_known_kind(a) || !detail::Access::has_known_kind(b) ||
        detail::may_be_same(a.type(), b.type()))
      return std::nullopt;
    return false;
  }
  if (a.type() != b.type()) return false;
  switch (a.kind()) {
    case EvaluatedKind::boolean:
      return a.as_bool() == b.as_bool();
    case EvaluatedKind::number:
      return a.as_number() == b.as_number();
    case EvaluatedKind::string:
      return a.as_string() == b.as_string();
    case EvaluatedKind::set:
      return detail::equal_sets(a, b);
    default:
      return detail::equal_items(a, b);
  }
}

}  // namespace tfpp
