// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_type_constraint_tests {

using namespace tfpp;
using detail::convert;
using detail::Converted;
using detail::TypeConstraint;
using namespace tfpp_test;

std::string converted(std::string_view native, std::string_view constraint) {
  const TypeConstraint held(type(constraint));
  const Converted result = held.convert(evaluated("${" + std::string(native) + "}").value);
  return result.ok() ? native_text(result.value).value_or("?") : result.problem->text();
}

BOOST_AUTO_TEST_SUITE(evaluate_type_constraint)

BOOST_AUTO_TEST_CASE(all_types_are_supported) {
  BOOST_TEST(converted("\"5\"", "number") == "5");
  BOOST_TEST(converted("[1]", "any") == "[1]");
  BOOST_TEST(converted("[1, \"a\"]", "list") == "tolist([\"1\", \"a\"])");
  BOOST_TEST(converted("{ a = 1 }", "map(string)") == "tomap({\"a\" = \"1\"})");
  BOOST_TEST(converted("[1, 2]", "tuple([string, bool])") ==
             "element 1: expected a bool, but found a number");
}

BOOST_AUTO_TEST_CASE(any_below_another_type_is_one_type_for_all_elements) {
  const std::string differ = "the elements have no type in common";
  BOOST_TEST(converted("[[1], [[1]]]", "list(list(any))") == differ);
  BOOST_TEST(converted("{ a = [1], b = [[1]] }", "map(list(any))") == differ);
  BOOST_TEST(converted("[{ a = 1 }, { a = [1] }]", "list(object({ a = any }))") == differ);
  BOOST_TEST(converted("{ a = [[1], [[1]]] }", "object({ a = list(list(any)) })") ==
             ".a: " + differ);
  BOOST_TEST(converted("[[1], [\"a\"]]", "list(list(any))") ==
             "tolist([tolist([\"1\"]), tolist([\"a\"])])");
  BOOST_TEST(converted("[{ a = 1 }, { a = \"x\" }]", "list(object({ a = any }))") ==
             "tolist([{\"a\" = \"1\"}, {\"a\" = \"x\"}])");
  BOOST_TEST(converted("[[1], [\"a\"]]", "set(list(any))") ==
             "the elements of a set must all have the same type");
}

BOOST_AUTO_TEST_CASE(defaults_replace_missing_or_null_attributes) {
  constexpr std::string_view constraint =
      "object({ a = optional(string, \"x\"), b = optional(number), c = string })";
  BOOST_TEST(converted("{ c = 1 }", constraint) ==
             "{\"a\" = \"x\", \"b\" = tonumber(null), \"c\" = \"1\"}");
  BOOST_TEST(converted("{ a = null, c = 1 }", constraint) ==
             "{\"a\" = \"x\", \"b\" = tonumber(null), \"c\" = \"1\"}");
  BOOST_TEST(converted("{}", constraint) == "the attribute \"c\" is missing");
  BOOST_TEST(converted("null", constraint) == "?");
}

BOOST_AUTO_TEST_CASE(defaults_reach_into_collections) {
  BOOST_TEST(converted("[{}, { a = 5 }]", "list(object({ a = optional(number, 3) }))") ==
             "tolist([{\"a\" = 3}, {\"a\" = 5}])");
  BOOST_TEST(converted("{ k = {} }", "map(object({ a = optional(number, 3) }))") ==
             "tomap({\"k\" = {\"a\" = 3}})");
  BOOST_TEST(converted("[1, {}]", "tuple([number, object({ a = optional(number, 3) })])") ==
             "[1, {\"a\" = 3}]");
  BOOST_TEST(converted("{}", "object({ o = optional(object({ a = optional(number, 3) }), {}) })") ==
             "{\"o\" = {\"a\" = 3}}");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_type_constraint_tests
