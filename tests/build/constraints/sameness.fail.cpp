// SPDX-License-Identifier: BSL-1.0
// What C++ has compared does not pass for a comparison that Terraform makes.
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/tfpp.hpp>

using namespace tfpp;

const Variable a("a");
const Variable b("b");
const Value x = var("x");
const Value y = var("y");

#ifdef CASE_condition
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return cond(a != b, 1, 0); }
#elif defined(CASE_typed_condition)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return cond(a == b, var<types::number>("n"), 0); }
#elif defined(CASE_argument)
// expect-first-error: Terraform would get a constant: write a.ref
Resource f() { return Resource("a_b", "c").set("d", x == y); }
#elif defined(CASE_count)
// expect-first-error: Terraform would get a constant: write a.ref
Resource f() { return Resource("a_b", "c").count(a == b); }
#elif defined(CASE_template)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return tmpl("is-{}", a == b); }
#elif defined(CASE_function)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return fn::tostring(x != y); }
#elif defined(CASE_operand)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return var("on") && a == b; }
#elif defined(CASE_typed_operand)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return a == b || var<types::bool_>("on"); }
#elif defined(CASE_braces)
// expect-first-error: Terraform would get a constant: write a.ref
Object f() { return {{"same", a == b}}; }
#elif defined(CASE_value)
// expect-first-error: Terraform would get a constant: write a.ref
Value f() { return x == y; }
#elif defined(CASE_literal)
// expect-first-error: Terraform would get a constant: write a.ref
Literal f() { return Literal(x == y); }
#elif defined(CASE_negation)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return cond(!(a == b), 1, 0); }
#elif defined(CASE_two_comparisons)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return cond(a == b || x == y, 1, 0); }
#elif defined(CASE_views)
// expect-first-error: Terraform would get a constant: write a.ref
Expr f() { return cond(a.view() == b.view(), 1, 0); }
#elif defined(CASE_flag)
// expect-first-error: write bool[(]a == b[)] if you mean that
Variable f() { return Variable("c").sensitive(a == b); }
#endif
