// SPDX-License-Identifier: BSL-1.0
// A list of diagnostics is not a condition, except for the negated result of a call.
#include <tfpp/diagnostic.hpp>

using namespace tfpp;

Diagnostics checked();
bool has_failed() { return !checked(); }

#ifdef CASE_negated_variable
// expect-first-error: has_errors\(\), or empty\(\)
bool f(Diagnostics& found) { return !found; }
#elif defined(CASE_negated_constant)
// expect-first-error: has_errors\(\), or empty\(\)
bool f(const Diagnostics& found) { return !found; }
#elif defined(CASE_variable_as_a_condition)
// expect-first-error: has_errors\(\), or empty\(\)
int f(const Diagnostics& found) { return found ? 1 : 0; }
#elif defined(CASE_result_as_a_condition)
// expect-first-error: has_errors\(\), or empty\(\)
int f() { return checked() ? 1 : 0; }
#endif
