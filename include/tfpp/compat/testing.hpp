// SPDX-License-Identifier: BSL-1.0
#pragma once

// The predicates and matchers that release 0.1 spelled differently.

#include <tfpp/testing.hpp>

namespace tfpp {
inline namespace v1 {

namespace testing {

template <std::same_as<Expectation>... Expectations>
Verdict has_data(const Subject& subject, std::string_view name, const Expectations&... expected) {
  return has_data_source(subject, name, expected...);
}

template <std::same_as<Expectation>... Expectations>
Verdict count_is(const Subject& subject, std::size_t count, const Selector& selector,
                 const Expectations&... expected) {
  return count_is(subject, selector, count, expected...);
}

#ifndef near  // A macro of <windows.h>.
[[nodiscard]] inline Matcher near(double number, double tolerance) {
  return close_to(number, tolerance);
}
#endif

}  // namespace testing

// The function on expressions would hide this one from `tfpp::references`.
using testing::references;

}  // namespace v1
}  // namespace tfpp
