// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>

#include <cstddef>
#include <string>

namespace tfpp::detail {

inline std::string conditional_mismatch(const EvaluatedType& yes, const EvaluatedType& no,
                                        EvaluatedMarks marks);

/// Describes the first difference between two object types, or returns "".
inline std::string object_difference(const EvaluatedType& yes, const EvaluatedType& no,
                                     EvaluatedMarks marks) {
  for (const EvaluatedType::Attribute& attribute : yes.attributes()) {
    const std::string name = joined({"attribute ", shown_text(attribute.name, marks)});
    const std::size_t i = no.find(attribute.name);
    if (i == no.attributes().size()) return joined({"only the first has the ", name});
    if (attribute.type != no.attributes()[i].type)
      return name + ": " + conditional_mismatch(attribute.type, no.attributes()[i].type, marks);
  }
  for (const EvaluatedType::Attribute& attribute : no.attributes()) {
    if (yes.find(attribute.name) == yes.attributes().size())
      return joined({"only the second has the attribute ", shown_text(attribute.name, marks)});
  }
  return {};
}

/// Describes the first difference between two tuple types, or returns "".
inline std::string tuple_difference(const EvaluatedType& yes, const EvaluatedType& no,
                                    EvaluatedMarks marks) {
  const std::size_t size = yes.elements().size();
  if (size != no.elements().size()) {
    return joined({"the first is a tuple of length ", std::to_string(size),
                   ", the second of length ", std::to_string(no.elements().size())});
  }
  for (std::size_t i = 0; i < size; ++i) {
    if (yes.elements()[i] != no.elements()[i]) {
      return joined({"element ", std::to_string(i), ": ",
                     conditional_mismatch(yes.elements()[i], no.elements()[i], marks)});
    }
  }
  return {};
}

/// Explains why the two results of a conditional have no common type.
inline std::string conditional_mismatch(const EvaluatedType& yes, const EvaluatedType& no,
                                        EvaluatedMarks marks) {
  using enum EvaluatedKind;
  std::string difference;
  if (yes.is(object) && no.is(object)) difference = object_difference(yes, no, marks);
  if (yes.is(tuple) && no.is(tuple)) difference = tuple_difference(yes, no, marks);
  if (!difference.empty()) return difference;
  if (yes.is_collection() && yes.kind() == no.kind())
    return joined({"each element: ", conditional_mismatch(yes.element(), no.element(), marks)});
  if (yes.name() == no.name()) return "their structures differ";
  return joined(
      {"the first is ", with_article(yes.name()), ", the second is ", with_article(no.name())});
}

}  // namespace tfpp::detail
