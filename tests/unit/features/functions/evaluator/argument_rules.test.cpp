// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace evaluate_argument_rules_tests {

using namespace tfpp;
using detail::check_condition;
using detail::check_count;
using detail::check_default;
using detail::check_dynamic_for_each;
using detail::check_for_each;
using detail::check_import_for_each;
using detail::check_import_id;
using detail::check_validation_condition;
using detail::convert;
using detail::TypeConstraint;
using namespace tfpp_test;

EvaluatedValue value_of(std::string_view native) {
  return evaluated("${" + std::string(native) + "}").value;
}
std::string said(const std::optional<Finding>& problem) {
  return problem ? problem->summary + ": " + problem->detail : "";
}
std::string count(std::string_view native) { return said(check_count(value_of(native))); }
std::string import_for_each(std::string_view native) {
  return said(check_import_for_each(value_of(native)));
}
std::string for_each(std::string_view native) { return said(check_for_each(value_of(native))); }

BOOST_AUTO_TEST_SUITE(evaluate_argument_rules)

BOOST_AUTO_TEST_CASE(a_count_is_a_non_negative_whole_number) {
  for (const std::string_view good : {"0", "3", "\"2\"", "local.a", "sensitive(1)", "1e3"})
    BOOST_TEST(count(good).empty(), good);
  BOOST_TEST(
      count("\"two\"") ==
      "Incorrect value type: count is invalid: expected a number, but this string is not numeric.");
  BOOST_TEST(count("true") ==
             "Incorrect value type: count is invalid: expected a number, but found a bool.");
  BOOST_TEST(
      count("1.5") ==
      "Invalid count argument: count is a fraction or too large; it must be a whole number.");
  BOOST_TEST(count("-1") == "Invalid count argument: count is negative; it must be 0 or more.");
  BOOST_TEST(count("null") == "Invalid count argument: count is null; it must be a whole number.");
}

BOOST_AUTO_TEST_CASE(for_each_takes_maps_objects_and_sets_of_strings) {
  for (const std::string_view good : {"{}", "{ a = 1 }", "tomap({ a = 1 })", "toset([\"a\"])",
                                      "toset([])", "local.a", "toset([local.a])"})
    BOOST_TEST(for_each(good).empty(), good);
  const std::string expected = "; it must be a map, an object or a set of strings.";
  BOOST_TEST(for_each("[\"a\"]") == "Invalid for_each argument: for_each is a tuple" + expected +
                                        " Use toset() to convert a list to a set.");
  BOOST_TEST(for_each("1") == "Invalid for_each argument: for_each is a number" + expected);
  BOOST_TEST(for_each("null") == "Invalid for_each argument: for_each is null" + expected);
  BOOST_TEST(for_each("toset([1])") ==
             "Invalid for_each set argument: for_each is a set of number" + expected);
  BOOST_TEST(
      for_each("toset([\"a\", null])") ==
      "Invalid for_each set argument: The set contains null, which cannot be a key. Remove it.");
  BOOST_TEST(
      for_each("sensitive({})")
          .starts_with("Invalid for_each argument: for_each must not depend on a sensitive"));
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_take_any_iterable_value) {
  const auto check = [](std::string_view native) {
    return said(check_dynamic_for_each(value_of(native)));
  };
  for (const std::string_view good : {"[]", "{}", "toset([1])", "local.a"})
    BOOST_TEST(check(good).empty(), good);
  BOOST_TEST(check("\"x\"") ==
             "Invalid dynamic for_each value: for_each is a string; expected a list, set, map, "
             "tuple or object.");
  BOOST_TEST(check("null") ==
             "Invalid dynamic for_each value: for_each is null; expected a list, set, map, tuple "
             "or object.");
}

BOOST_AUTO_TEST_CASE(defaults_fit_their_variables) {
  const auto check = [](std::string_view native, std::string_view constraint, bool nullable) {
    return said(check_default(value_of(native), TypeConstraint(type(constraint)), nullable));
  };
  BOOST_TEST(check("\"5\"", "number", true).empty());
  BOOST_TEST(check("null", "number", true).empty());
  BOOST_TEST(check("{}", "object({ a = optional(string, \"x\") })", false).empty());
  BOOST_TEST(check("\"x\"", "number", true) ==
             "Invalid default value for variable: The default is invalid: expected a number, but "
             "this string is not numeric.");
  BOOST_TEST(check("[{ a = \"x\" }]", "list(object({ a = number }))", true) ==
             "Invalid default value for variable: The default is invalid: [0].a: expected a "
             "number, but this string is not numeric.");
  BOOST_TEST(check("null", "any", false) ==
             "Invalid default value for variable: The default is null, but the variable is not "
             "nullable. Set another default, or set nullable to true.");
}

BOOST_AUTO_TEST_CASE(imports_need_an_id) {
  const auto check = [](std::string_view native) {
    return said(check_import_id(value_of(native)));
  };
  BOOST_TEST(check("\"i-1\"").empty());
  BOOST_TEST(check("5").empty());
  BOOST_TEST(check("local.a").empty());
  BOOST_TEST(check("null") ==
             "Invalid import id argument: id is null; it must be the provider's ID of the object "
             "to import.");
  BOOST_TEST(check("\"\"") ==
             "Invalid import id argument: id is empty; it must be the provider's ID of the object "
             "to import.");
  BOOST_TEST(check("[]") ==
             "Incorrect value type: id is invalid: expected a string, but found a tuple.");
}

BOOST_AUTO_TEST_CASE(conditions_are_bools) {
  const auto check = [](std::string_view native) {
    return said(check_condition(value_of(native)));
  };
  for (const std::string_view good : {"true", "\"false\"", "local.a", "local.a == 1"})
    BOOST_TEST(check(good).empty(), good);
  BOOST_TEST(check("null") ==
             "Invalid condition result: The condition is null; it must be true or false.");
  BOOST_TEST(check("1") ==
             "Invalid condition result: The condition is invalid: expected a bool, but found a "
             "number.");
}

BOOST_AUTO_TEST_CASE(for_each_of_an_import_takes_any_iterable_value) {
  for (const std::string_view good : {"[\"a\"]", "{ a = 1 }", "toset([1])", "tolist([1])", "null",
                                      "local.a", "[local.a]", "sensitive([\"a\"])", "{}"})
    BOOST_TEST(import_for_each(good).empty(), good);
  BOOST_TEST(import_for_each("\"a\"") ==
             "Invalid for_each argument: for_each is a string; expected a list, set, map, tuple or "
             "object.");
  const EvaluatedValue list =
      detail::with_marks(value_of("[1]"), tfpp::detail::EvaluatedMarks::ephemeral);
  BOOST_TEST(
      said(check_import_for_each(list))
          .starts_with("Invalid for_each argument: for_each must not depend on an ephemeral"));
}

BOOST_AUTO_TEST_CASE(a_validation_must_be_true_or_false) {
  const auto validation = [](std::string_view native) {
    return said(check_validation_condition(value_of(native)));
  };
  for (const std::string_view good : {"true", "false", "\"true\"", "local.a"})
    BOOST_TEST(validation(good).empty(), good);
  BOOST_TEST(
      validation("null") ==
      "Invalid variable validation result: The condition is null; it must be true or false.");
  BOOST_TEST(validation("[]") ==
             "Invalid variable validation result: The condition is invalid: expected a bool, but "
             "found a tuple.");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_argument_rules_tests
