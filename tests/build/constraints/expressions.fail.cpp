// SPDX-License-Identifier: BSL-1.0
// An expression does not convert to a string or a bool, and is rejected where Terraform requires a
// literal.
#include <tfpp/tfpp.hpp>

#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

using namespace tfpp;

const Expr x = var("x");
const Variable variable = Variable("x");

#ifdef CASE_default
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_(x); }
#elif defined(CASE_default_in_braces)
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_({{"key", x}}); }
#elif defined(CASE_default_deep_in_braces)
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_({{"a", 1}, {"b", {{"c", x}}}}); }
#elif defined(CASE_default_as_a_key)
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_({{x, 1}}); }
#elif defined(CASE_default_template)
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_(tmpl("a-{}", x)); }
#elif defined(CASE_default_block)
// expect-first-error: Terraform reads this literally
void f() { Variable("y").default_(variable); }
#elif defined(CASE_literal)
// expect-first-error: Terraform reads this literally
Literal literal = x;
#elif defined(CASE_optional_default)
// expect-first-error: Terraform reads this literally
auto type = types::optional(types::number, x);
#elif defined(CASE_string)
// expect-first-error: only Terraform knows.*tmpl
std::string text = x;
#elif defined(CASE_string_constructor)
// expect-error: ambiguous|deleted (function|constructor)|only Terraform knows
std::string text(x);
#elif defined(CASE_string_view)
// expect-first-error: only Terraform knows.*tmpl
std::string_view text = x;
#elif defined(CASE_append)
// expect-error: ambiguous|only Terraform knows|no viable|no match
void f(std::string& text) { text += x; }
#elif defined(CASE_stream)
// expect-first-error: include <tfpp/ostream.hpp> to print
void f() { std::cout << x; }
#elif defined(CASE_bool)
// expect-first-error: only Terraform knows.*cond
bool truth = static_cast<bool>(x);
#elif defined(CASE_if)
// expect-first-error: only Terraform knows.*cond
void f() {
  if (x == "a") return;
}
#elif defined(CASE_not_default)
// expect-first-error: fill a map with emplace
Expr none;
#elif defined(CASE_from_text)
// expect-error: conversion from|no viable conversion
Expr from_text = "var.x";
#elif defined(CASE_description)
// expect-first-error: only Terraform knows.*tmpl
void f() { Variable("y").description(x); }
#elif defined(CASE_comment)
// expect-first-error: only Terraform knows.*tmpl
void f() { Resource("a", "b").comment(x); }
#elif defined(CASE_two_plain_operands)
// expect-error: no match for|invalid operands
Expr sum = List{1} + List{2};
#elif defined(CASE_text_plus_expression)
// expect-error: strings cannot be joined with \+.*tmpl
Expr joined = "web-" + x;
#elif defined(CASE_expression_plus_text)
// expect-error: strings cannot be joined with \+.*tmpl
Expr joined = x + std::string("-web");
#elif defined(CASE_text_view_plus_expression)
// expect-error: strings cannot be joined with \+.*tmpl
Expr joined = std::string_view("web-") + x;
#elif defined(CASE_text_minus_expression)
// expect-error: strings cannot be joined with \+.*tmpl
Expr difference = "a" - x;
#elif defined(CASE_expression_times_text)
// expect-error: strings cannot be joined with \+.*tmpl
Expr product = x * "3";
#elif defined(CASE_expression_divided_by_text)
// expect-error: strings cannot be joined with \+.*tmpl
Expr quotient = x / "3";
#elif defined(CASE_format_with_percent)
// expect-error: strings cannot be joined with \+.*tmpl
Expr text = "%d items" % x;
#endif
