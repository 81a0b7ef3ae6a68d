// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/similar_names.hpp>

#include <cstddef>
#include <string>

/// Finds the attributes of a value that the type of a variable would discard.
namespace tfpp::detail {

/// Returns whether `value` has elements or members, and `type` describes them.
inline bool has_parts_of(const EvaluatedValue& value, const EvaluatedType& type) {
  return value.has_content() && !value.type().is_primitive() && !type.is_primitive() &&
         !type.is_dynamic() && value.type().is_sequence() == type.is_sequence() &&
         (!type.is(EvaluatedKind::tuple) || type.elements().size() == value.size());
}

/// Returns the type for the part of `value` at `index`, or null if `type` discards that part.
/// @pre `has_parts_of(value, type)`
inline const EvaluatedType* type_of_part(const EvaluatedValue& value, const EvaluatedType& type,
                                         std::size_t index) {
  if (type.is_collection()) return &type.element();
  if (type.is_sequence()) return &type.elements()[index];
  const std::size_t found = type.find(value.key(index));
  return found < type.attributes().size() ? &type.attributes()[found].type : nullptr;
}

/// Returns an attribute of `type` that is like `key` and that `object` lacks, or an empty string.
inline std::string similar_unset_attribute(const std::string& key, const EvaluatedValue& object,
                                           const EvaluatedType& type) {
  SimilarNames similar(key);
  for (const EvaluatedType::Attribute& attribute : type.attributes())
    if (object.find(attribute.name) == object.size()) similar.consider(attribute.name);
  return std::string(similar.best());
}

}  // namespace tfpp::detail
