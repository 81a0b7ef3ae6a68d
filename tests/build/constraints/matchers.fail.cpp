// SPDX-License-Identifier: BSL-1.0
// A matcher must not be taken for another one.
#include <tfpp/access.hpp>
#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/tfpp.hpp>

using namespace tfpp;
using namespace tfpp::testing;

Expectation tagged() { return with("tags", {{"Env", "prod"}, {"Name", var("name")}}); }

#ifdef CASE_designator_with_text
// expect-first-error: explicit constructor|no matching function for call to .with
Expectation f() { return with("tags", {.Env = "prod"}); }
#elif defined(CASE_designator_with_expression)
// expect-first-error: explicit constructor|no matching function for call to .with
Expectation f() { return with("tags", {.Env = var("env")}); }
#elif defined(CASE_designator_in_member)
// expect-first-error: explicit constructor|no matching function for call to .with
Expectation f() { return with("spec", {{"limits", {.cpu = 1}}}); }
#elif defined(CASE_generic_callable)
// expect-error: one parameter of a definite type
Matcher f() {
  return satisfies([](auto n) { return n > 1; });
}
#elif defined(CASE_expectation_in_a_matcher)
// expect-first-error: inside a matcher, write superset
Matcher f() { return contains(with("protocol", "tcp")); }
#elif defined(CASE_reader_equals_number)
// expect-short-error: call as_int
bool f(const ValueReader& value) { return value == 2; }
#elif defined(CASE_text_differs_from_reader)
// expect-short-error: or as_string
bool f(const ValueReader& value) { return "a" != value; }
#elif defined(CASE_reader_below_number)
// expect-short-error: call as_int
bool f(const ValueReader& value) { return value < 2; }
#endif
