// SPDX-License-Identifier: BSL-1.0
// A matcher must not be taken for another one.
#include <tfpp/expr/references.hpp>
#include <tfpp/testing/expectation.hpp>
#include <tfpp/tfpp.hpp>

using namespace tfpp;
using namespace tfpp::testing;

Expectation tagged() { return with("tags", {{"Env", "prod"}, {"Name", var("name")}}); }

#ifdef CASE_designator_with_text
// expect-first-error: explicit constructor || no matching function for call to .with
Expectation f() { return with("tags", {.Env = "prod"}); }
#elif defined(CASE_designator_with_expression)
// expect-first-error: explicit constructor || no matching function for call to .with
Expectation f() { return with("tags", {.Env = var("env")}); }
#elif defined(CASE_designator_in_member)
// expect-first-error: explicit constructor || no matching function for call to .with
Expectation f() { return with("spec", {{"limits", {.cpu = 1}}}); }
#elif defined(CASE_generic_callable)
// expect-error: one parameter of a definite type
Matcher f() {
  return satisfies([](auto n) { return n > 1; });
}
#endif
