// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/evaluate/unify.hpp>

#include <string>
#include <vector>

namespace tfpp::detail {

/// Prefixes a type name with its article: `a list of string`, `an object`.
inline std::string with_article(const std::string& type) {
  return (type.starts_with('o') ? "an " : "a ") + type;
}

std::string missing_attributes(const std::vector<std::string>& names);

/// Explains why `given` does not convert to `wanted`. Reports only the first reason.
/// @param marks those of the value, which make the attribute names of `given` secret
std::string mismatch(const TypeRules& rules, const EvaluatedType& given,
                     const EvaluatedType& wanted, EvaluatedMarks marks = EvaluatedMarks::none);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/mismatch.ipp>
#endif
