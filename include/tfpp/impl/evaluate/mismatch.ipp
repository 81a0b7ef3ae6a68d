// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>

#include <cstddef>

namespace tfpp::detail {

TFPP_INLINE std::string missing_attributes(const std::vector<std::string>& names) {
  std::string out = names.size() == 1 ? "the attribute " : "the attributes ";
  for (std::size_t i = 0; i < names.size(); ++i)
    out.append(i == 0 ? "" : ", ").append(quoted_text(names[i]));
  return out + (names.size() == 1 ? " is missing" : " are missing");
}

/// Explains why an object or map does not convert to an object type, or returns "".
inline std::string attribute_mismatch(const TypeRules& rules, const EvaluatedType& given,
                                      const EvaluatedType& wanted, EvaluatedMarks marks) {
  const auto find = [&](const std::string& name) -> const EvaluatedType* {
    if (given.is(EvaluatedKind::map)) return &given.element();
    const std::size_t i = given.find(name);
    return i == given.attributes().size() ? nullptr : &given.attributes()[i].type;
  };
  std::vector<std::string> missing;
  std::string first;
  for (const EvaluatedType::Attribute& attribute : wanted.attributes()) {
    const EvaluatedType* part = find(attribute.name);
    if (part == nullptr) {
      if (!attribute.is_optional) missing.push_back(attribute.name);
    } else if (first.empty() && !rules.converts(*part, attribute.type)) {
      first = joined({"attribute ", quoted_text(attribute.name), ": ",
                      mismatch(rules, *part, attribute.type, marks)});
    }
  }
  return missing.empty() ? first : missing_attributes(missing);
}

/// Explains why a tuple does not convert to another tuple type, or returns "".
inline std::string tuple_mismatch(const TypeRules& rules, const EvaluatedType& given,
                                  const EvaluatedType& wanted, EvaluatedMarks marks) {
  const std::size_t size = wanted.elements().size();
  if (given.elements().size() != size) {
    return joined({"expected a tuple of length ", std::to_string(size), ", but found length ",
                   std::to_string(given.elements().size())});
  }
  for (std::size_t i = 0; i < size; ++i) {
    if (!rules.converts(given.elements()[i], wanted.elements()[i])) {
      return joined({"element ", std::to_string(i), ": ",
                     mismatch(rules, given.elements()[i], wanted.elements()[i], marks)});
    }
  }
  return {};
}

/// Explains why elements do not convert to a collection's element type, or returns "".
inline std::string element_mismatch(const TypeRules& rules, const EvaluatedType& given,
                                    const EvaluatedType& element, EvaluatedMarks marks) {
  if (given.is_collection())
    return joined({"each element: ", mismatch(rules, given.element(), element, marks)});
  if (element.is_dynamic()) return "the elements have no type in common";
  if (given.is(EvaluatedKind::tuple)) {
    for (std::size_t i = 0; i < given.elements().size(); ++i) {
      if (!rules.converts(given.elements()[i], element))
        return joined({"element ", std::to_string(i), ": ",
                       mismatch(rules, given.elements()[i], element, marks)});
    }
  } else {
    for (const EvaluatedType::Attribute& attribute : given.attributes()) {
      if (!rules.converts(attribute.type, element)) {
        return joined({"element ", shown_text(attribute.name, marks), ": ",
                       mismatch(rules, attribute.type, element, marks)});
      }
    }
  }
  return {};
}

TFPP_INLINE std::string mismatch(const TypeRules& rules, const EvaluatedType& given,
                                 const EvaluatedType& wanted, EvaluatedMarks marks) {
  using enum EvaluatedKind;
  std::string inside;
  const bool has_keys = given.is(map) || given.is(object);
  if (has_keys && wanted.is(object)) inside = attribute_mismatch(rules, given, wanted, marks);
  if (given.is(tuple) && wanted.is(tuple)) inside = tuple_mismatch(rules, given, wanted, marks);
  const bool is_like_map = has_keys && wanted.is(map);
  const bool is_like_list = (wanted.is(list) || wanted.is(set)) && given.is_sequence();
  if (is_like_map || is_like_list) inside = element_mismatch(rules, given, wanted.element(), marks);
  if (!inside.empty()) return inside;
  const std::string expected = with_article(wanted.constraint_name());
  const std::string here = with_article(given.name());
  return joined({"expected ", expected, ", but found ",
                 here == expected ? here + " with a different structure" : here});
}

}  // namespace tfpp::detail
