// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/functions/evaluator/type_words.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_convert_tests {

using namespace tfpp;
using detail::convert;
using detail::Converted;
using namespace tfpp_test;

EvaluatedType type_named(std::string_view words) {
  return detail::type_of_words(parse_expression(words).tree().root());
}

/// Converts `native` to a type. Returns the result or the error.
std::string converted(std::string_view native, std::string_view type) {
  const Converted result =
      convert(evaluated("${" + std::string(native) + "}").value, type_named(type));
  return result.ok() ? native_text(result.value).value_or("?") : result.problem->text();
}

BOOST_AUTO_TEST_SUITE(evaluate_convert)

BOOST_AUTO_TEST_CASE(scalars_convert_as_far_as_their_text_allows) {
  BOOST_TEST(converted("\"12\"", "number") == "12");
  BOOST_TEST(converted("\"x\"", "number") == "expected a number, but this string is not numeric");
  BOOST_TEST(converted("\"1e4000\"", "number") == "unknown(number)");
  BOOST_TEST(converted("1.50", "string") == "\"1.5\"");
  BOOST_TEST(converted("true", "string") == "\"true\"");
  BOOST_TEST(converted("\"1\"", "bool") == "true");
  BOOST_TEST(converted("\"yes\"", "bool") ==
             "expected a bool, but this string is neither \"true\" nor \"false\"");
  BOOST_TEST(converted("\"TRUE\"", "bool") == "expected a bool; write \"true\" in lower case");
  BOOST_TEST(converted("1", "bool") == "expected a bool, but found a number");
  BOOST_TEST(converted("true", "number") == "expected a number, but found a bool");
  BOOST_TEST(converted("null", "number") == "tonumber(null)");
}

BOOST_AUTO_TEST_CASE(structures_become_collections) {
  BOOST_TEST(converted("[1, \"a\"]", "list(string)") == "tolist([\"1\", \"a\"])");
  BOOST_TEST(converted("[1, \"a\", true]", "list(any)") == "tolist([\"1\", \"a\", \"true\"])");
  BOOST_TEST(converted("[3, 1, 3]", "set(number)") == "toset([1, 3])");
  BOOST_TEST(converted("{ b = 1, a = \"x\" }", "map(any)") ==
             "tomap({\"a\" = \"x\", \"b\" = \"1\"})");
  BOOST_TEST(converted("[null, 1]", "list(any)") == "tolist([tonumber(null), 1])");
  BOOST_TEST(converted("[[1], [\"a\"]]", "list(list(string))") ==
             "tolist([tolist([\"1\"]), tolist([\"a\"])])");
  BOOST_TEST(converted("toset([\"a\"])", "list(string)") == "tolist([\"a\"])");
  BOOST_TEST(converted("[]", "list(any)") == "tolist([])");
}

BOOST_AUTO_TEST_CASE(objects_lose_attributes_and_gain_optional_ones) {
  BOOST_TEST(converted("{ a = 1, b = 2 }", "object({ a = string })") == "{\"a\" = \"1\"}");
  BOOST_TEST(converted("{}", "object({ a = optional(string) })") == "{\"a\" = tostring(null)}");
  BOOST_TEST(converted("tomap({ a = 1 })", "object({ a = string })") == "{\"a\" = \"1\"}");
  BOOST_TEST(converted("[1, 2]", "tuple([string, number])") == "[\"1\", 2]");
}

BOOST_AUTO_TEST_CASE(errors_name_the_expected_and_actual_types) {
  BOOST_TEST(converted("[1]", "string") == "expected a string, but found a tuple");
  BOOST_TEST(converted("{}", "list(string)") == "expected a list of string, but found an object");
  BOOST_TEST(converted("tomap({})", "list(any)").starts_with("expected a list of any single type"));
  BOOST_TEST(converted("[1]", "tuple([number, number])") ==
             "expected a tuple of length 2, but found length 1");
}

BOOST_AUTO_TEST_CASE(errors_name_the_first_part_that_does_not_fit) {
  BOOST_TEST(converted("[1, {}]", "list(any)") == "the elements have no type in common");
  for (const char* type : {"list(any)", "set(any)", "list(object({b = optional(any)}))"})
    BOOST_TEST(converted("[{b = null}, {b = [1]}]", type).ends_with("wrap both in tolist or tomap"),
               type);
  BOOST_TEST(converted("{x = {}, y = {b = {k = 1}}}", "map(object({b = optional(any)}))")
                 .ends_with("wrap both in tolist or tomap"));
  BOOST_TEST(converted("{ a = 1, b = [] }", "map(number)") ==
             "element \"b\": expected a number, but found a tuple");
  BOOST_TEST(converted("[1, []]", "set(string)") ==
             "element 1: expected a string, but found a tuple");
  BOOST_TEST(converted("{}", "object({ a = any })") == "the attribute \"a\" is missing");
  BOOST_TEST(converted("{}", "object({ a = any, b = any, c = any })") ==
             "the attributes \"a\", \"b\", \"c\" are missing");
  BOOST_TEST(converted("{ a = [] }", "object({ a = number })") ==
             "attribute \"a\": expected a number, but found a tuple");
  BOOST_TEST(converted("tomap({ a = [1] })", "object({ a = number })") ==
             "attribute \"a\": expected a number, but found a tuple");
  BOOST_TEST(converted("tolist([[1]])", "list(number)") ==
             "each element: expected a number, but found a tuple");
}

BOOST_AUTO_TEST_CASE(errors_deep_inside_come_with_their_path) {
  BOOST_TEST(converted("{ a = [\"1\", \"x\"] }", "object({ a = list(number) })") ==
             ".a[1]: expected a number, but this string is not numeric");
  BOOST_TEST(converted("{ \"k\" = \"Q\" }", "map(bool)").starts_with("[\"k\"]: expected a bool"));
  BOOST_TEST(converted("tomap({})", "object({ a = string })") == "the attribute \"a\" is missing");
  BOOST_TEST(converted("tomap({ a = [1] })", "object({ a = optional(number) })") ==
             "[\"a\"]: expected a number, but found a tuple");
}

BOOST_AUTO_TEST_CASE(an_error_makes_a_sentence_about_the_value) {
  const Converted result = convert(EvaluatedValue::string("x"), EvaluatedType::number());
  BOOST_REQUIRE(!result.ok());
  BOOST_TEST(result.problem->about("count") ==
             "count is invalid: expected a number, but this string is not numeric.");
}

BOOST_AUTO_TEST_CASE(an_unknown_value_is_an_error_only_if_no_value_converts) {
  const auto of = [](std::string_view from, std::string_view to) {
    const Converted result = convert(EvaluatedValue::unknown(type_named(from)), type_named(to));
    return result.ok() ? native_text(result.value).value_or("?") : result.problem->text();
  };
  BOOST_TEST(of("string", "number") == "unknown(number)");
  BOOST_TEST(of("any", "number") == "unknown(number)");
  BOOST_TEST(of("list(string)", "number") == "expected a number, but found a list of string");
  BOOST_TEST(of("tuple([string, number])", "list(any)") == "unknown(list of string)");
  BOOST_TEST(of("tuple([any, object({})])", "list(any)") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(marks_are_kept) {
  const EvaluatedValue secret =
      detail::with_marks(EvaluatedValue::string("1"), tfpp::detail::EvaluatedMarks::sensitive);
  BOOST_TEST((detail::marks_of(convert(secret, EvaluatedType::number()).value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
}

BOOST_AUTO_TEST_CASE(elements_that_do_not_fit_the_common_type_are_errors) {
  // The common type is computed without the siblings of the null.
  constexpr std::string_view all[] = {
      "tolist([{ a = null, b = [1] }, tomap({ a = 1 })])",
      "tomap({ a = { a = null, b = [1] }, b = tomap({ a = 1 }) })",
      "toset([{ a = null, b = {} }, tomap({ a = true })])",
  };
  for (const std::string_view text : all)
    BOOST_TEST(yields(text).starts_with("Invalid function argument"), text);
}

BOOST_AUTO_TEST_CASE(too_many_distinct_types_convert_to_an_unknown_value) {
  // Each element has a different type, and unification gives up after 32 types.
  std::string text = "${tolist([";
  for (int i = 0; i < 40; ++i) text += "{ a" + std::to_string(i) + " = 1 }, ";
  const Evaluated result = evaluated(text + "])}");
  BOOST_TEST(result.ok());
  BOOST_TEST(!result.value.is_known());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_convert_tests
