// SPDX-License-Identifier: BSL-1.0
// An expression cannot be formatted into a string.
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>

#include <format>
#include <sstream>
#include <string>

using namespace tfpp;

#ifdef CASE_formatted_expression
// expect-first-error: would become plain text: use tmpl
std::string text = std::format("{}", var("x"));
#elif defined(CASE_formatted_value)
// expect-first-error: would become plain text: use tmpl
std::string text = std::format("{}", Object());
#elif defined(CASE_formatted_block)
// expect-first-error: would become plain text: use tmpl
std::string text = std::format("{}", Variable("x"));
#elif defined(CASE_formatted_reader)
// expect-first-error: with its quotes: call as_string
std::string text = std::format("{}", Body().get("a"));
#elif defined(CASE_formatted_value_of_plan)
// expect-first-error: with its quotes: call as_string
std::string text = std::format("{}", JsonValue(1));
#elif defined(CASE_as_text)
// expect-first-error: only Terraform knows.*tmpl
std::string text = var("x");
#endif
