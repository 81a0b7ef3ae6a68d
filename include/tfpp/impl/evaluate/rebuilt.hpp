// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns a value with the kind, keys and marks of `like`, but with other elements.
/// @param element the type of the elements, if `like` is a collection
inline EvaluatedValue rebuilt(const EvaluatedValue& like, const EvaluatedType& element,
                              std::vector<EvaluatedValue> elements) {
  EvaluatedValue out;
  if (like.kind() == EvaluatedKind::tuple) {
    out = EvaluatedValue::tuple(std::move(elements));
  } else if (like.kind() == EvaluatedKind::list) {
    out = EvaluatedValue::list(element, std::move(elements));
  } else if (like.kind() == EvaluatedKind::set) {
    out = EvaluatedValue::set(element, std::move(elements));
  } else {
    std::vector<EvaluatedValue::Member> members;
    members.reserve(elements.size());
    for (std::size_t i = 0; i < elements.size(); ++i)
      members.push_back({like.key(i), std::move(elements[i])});
    out = like.kind() == EvaluatedKind::map ? EvaluatedValue::map(element, std::move(members))
                                            : EvaluatedValue::object(std::move(members));
  }
  return with_marks(out, marks_of(like));
}

/// Returns the type that all values have, `otherwise` if there are none, or `any` if they differ.
inline EvaluatedType shared_type(const std::vector<EvaluatedValue>& values,
                                 const EvaluatedType& otherwise = {}) {
  for (const EvaluatedValue& value : values)
    if (value.type() != values.front().type()) return {};
  return values.empty() ? otherwise : values.front().type();
}

}  // namespace tfpp::detail
