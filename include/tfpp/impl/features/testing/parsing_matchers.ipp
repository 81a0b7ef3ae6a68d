// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/parsing_matchers.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/json_matcher.hpp>
#include <tfpp/impl/features/testing/regex_matcher.hpp>

#include <stdexcept>

namespace tfpp::testing {

TFPP_INLINE Matcher regex(const std::string& pattern) {
  try {
    return detail::make_matcher<detail::RegexRule>(pattern);
  } catch (const std::runtime_error& error) {
    return detail::invalid_matcher(
        detail::joined({"regex: ", pattern, " is not a valid pattern: ", error.what()}));
  }
}

TFPP_INLINE Matcher json_text(const Matcher& content) {
  return detail::Access::inherit_error(detail::make_matcher<detail::JsonRule>(content), content);
}

}  // namespace tfpp::testing
