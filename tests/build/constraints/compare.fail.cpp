// SPDX-License-Identifier: BSL-1.0
// Comparing without compare.hpp is a compile error that names the header.
#include <tfpp/tfpp.hpp>

using namespace tfpp;

#ifdef CASE_documents
// expect-first-error: include <tfpp/compare.hpp> to compare
bool f(const Document& a, const Document& b) { return a == b; }
#elif defined(CASE_blocks)
// expect-first-error: include <tfpp/compare.hpp> to compare
bool f(const Resource& a, const Resource& b) { return a != b; }
#elif defined(CASE_bodies)
// expect-first-error: include <tfpp/compare.hpp> to compare
bool f(const Body& a, const Body& b) { return a == b; }
#elif defined(CASE_values)
// expect-first-error: include <tfpp/compare.hpp> to compare
bool f(const Value& a, const Value& b) { return a == b; }
#elif defined(CASE_blocks_in_a_condition)
// expect-first-error: to compare two blocks in a Terraform expression, write a.ref[(][)] == b.ref
Expr f(const Variable& a, const Resource& b) { return cond(a == b, 1, 2); }
#endif
