// SPDX-License-Identifier: BSL-1.0
// The format string of `tmpl` is checked at compile time.
#include <tfpp/api/document/expr/reference.hpp>
#include <tfpp/api/document/expr/template.hpp>

#include <string>

using namespace tfpp;

const Expr x = var("x");

#ifdef CASE_too_few_arguments
// expect-error: placeholder_count_does_not_match_argument_count
Expr e = tmpl("{}-{}", x);
#elif defined(CASE_too_many_arguments)
// expect-error: placeholder_count_does_not_match_argument_count
Expr e = tmpl("{}", x, x);
#elif defined(CASE_no_placeholder)
// expect-error: placeholder_count_does_not_match_argument_count
Expr e = tmpl("{{}}", x);
#elif defined(CASE_no_argument)
// expect-error: placeholder_count_does_not_match_argument_count
Expr e = tmpl("{}");
#elif defined(CASE_opening_brace)
// expect-error: literal_brace_in_template_must_be_doubled
Expr e = tmpl("a{b", x);
#elif defined(CASE_closing_brace)
// expect-error: literal_brace_in_template_must_be_doubled
Expr e = tmpl("a}b", x);
#elif defined(CASE_interpolation)
// expect-error: for_a_reference_write_empty_braces_without_dollar
Expr e = tmpl("${var.x}");
#elif defined(CASE_brace_at_the_end)
// expect-error: literal_brace_in_template_must_be_doubled
Expr e = tmpl("a{");
#elif defined(CASE_named_placeholder)
// expect-error: literal_brace_in_template_must_be_doubled
Expr e = tmpl("{0}", x);
#elif defined(CASE_format_at_run_time)
// expect-error: no matching function|no match|could not convert|cannot convert
Expr f(const std::string& format) { return tmpl(format, x); }
#elif defined(CASE_argument_that_is_no_value)
// expect-first-error: a character is neither a string nor a number
Expr e = tmpl("{}", 'c');
#elif defined(CASE_placeholder_with_a_format)
// expect-error: a_placeholder_takes_no_format
void f() { (void)tmpl("{:.2f}", 1.5); }
#endif
