// SPDX-License-Identifier: BSL-1.0
// An expression cannot be streamed into a string.
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>

#include <sstream>
#include <string>

using namespace tfpp;

#ifdef CASE_into_text
// expect-first-error: an expression cannot be streamed into a string: use tmpl
void f() { std::ostringstream() << var("x"); }
#elif defined(CASE_as_text)
// expect-first-error: only Terraform knows.*tmpl
std::string text = var("x");
#endif
