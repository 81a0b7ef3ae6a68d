// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/evaluate/evaluator.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_brackets_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_brackets)

BOOST_AUTO_TEST_CASE(constructors_make_tuples_and_objects) {
  BOOST_TEST(yields("[1, \"a\", null]") == "[1, \"a\", null]");
  BOOST_TEST(yields("{ b = 1, \"a\" = 2, (\"c\") = 3, 4 = 5, b = 6 }") ==
             "{\"4\" = 5, \"a\" = 2, \"b\" = 6, \"c\" = 3}");
}

BOOST_AUTO_TEST_CASE(keys_are_strings) {
  // Terraform reports this at the value.
  BOOST_TEST(yields("{ (null) = 1 + 1 }") == "Null value as key `1 + 1`");
  BOOST_TEST(yields("{ ([]) = 1 }") == "Incorrect key type `([])`");
  BOOST_TEST(detail_of("{ ([]) = 1 }") ==
             "The key is invalid: expected a string, but found a tuple.");
  BOOST_TEST(yields("{ (local.a) = 1, b = 2 }") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(loops_make_tuples_and_objects) {
  BOOST_TEST(yields("[for x in [1, 2, 3] : x * 2 if x != 2]") == "[2, 6]");
  BOOST_TEST(yields("[for i, x in [\"a\"] : \"${i}${x}\"]") == "[\"0a\"]");
  BOOST_TEST(yields("[for k, v in { b = 1, a = 2 } : k]") == "[\"a\", \"b\"]");
  BOOST_TEST(yields("[for x in toset([\"b\", \"a\"]) : x]") == "[\"a\", \"b\"]");
  BOOST_TEST(yields("{for k, v in { a = \"x\" } : v => k}") == "{\"x\" = \"a\"}");
  BOOST_TEST(yields("{for x in [1, 2, 3] : x % 2 => x...}") == "{\"0\" = [2], \"1\" = [1, 3]}");
  BOOST_TEST(yields("[for x in [[1], [2]] : [for y in x : y + x[0]]]") == "[[2], [4]]");
}

BOOST_AUTO_TEST_CASE(a_non_iterable_value_is_an_error) {
  BOOST_TEST(yields("[for x in null : x]") == "Iteration over null value `null`");
  BOOST_TEST(yields("[for x in (1) : x]") == "Iteration over non-iterable value `(1)`");
  BOOST_TEST(
      detail_of("[for x in \"a\" : x]") ==
      "A for expression cannot iterate over a string; expected a list, set, map, tuple or object.");
}

BOOST_AUTO_TEST_CASE(loop_keys_must_be_unique) {
  BOOST_TEST(yields("{for x in [1, 1] : x => x}") == "Duplicate object key `x`");
  BOOST_TEST(detail_of("{for x in [1, 1] : x => x}") ==
             "The key \"1\" appears more than once. Make the keys unique, or write ... after the "
             "value to group the values by key.");
  BOOST_TEST(yields("{for x in [null] : x => 1}") == "Invalid object key `x`");
  BOOST_TEST(detail_of("{for x in [[]] : x => 1}") ==
             "The key is invalid: expected a string, but found a tuple.");
}

BOOST_AUTO_TEST_CASE(conditions_of_loops_are_bools) {
  BOOST_TEST(yields("[for x in [] : x if 1]") == "Invalid 'for' condition `1`");
  BOOST_TEST(yields("[for x in [] : x if null]") == "Condition is null `null`");
  BOOST_TEST(yields("[for x in [null, 1] : x if x]") == "Invalid 'for' condition `x`");
  BOOST_TEST(yields("[for x in [1] : x if local.a]") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(each_element_has_its_errors) {
  BOOST_TEST(yields("[for x in [1, 2] : x.a]") ==
             "Unsupported attribute `.a`; Unsupported attribute `.a`");
  BOOST_TEST(yields("[for x in local.a : x.a]") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(variables_are_known_in_their_loop_only) {
  NamedValues scope;
  scope.set("local.x", EvaluatedValue::string("outer"));
  BOOST_TEST(yields("[for local in [{ x = 1 }] : local.x]", scope) == "[1]");
  BOOST_TEST(yields("[[for local in [1] : local], local.x]", scope) == "[[1], \"outer\"]");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_brackets_tests
