// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/features/functions/evaluator/call_evaluator.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_call_evaluator_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_call_evaluator)

BOOST_AUTO_TEST_CASE(functions_that_do_not_exist_are_errors) {
  BOOST_TEST(yields("uper(\"a\")") == "Call to unknown function `uper`");
  BOOST_TEST(detail_of("uper(\"a\")") == "There is no function \"uper\". Did you mean \"upper\"?");
  BOOST_TEST(detail_of("[for x in [1] : uper(x)]").ends_with("Did you mean \"upper\"?"));
  BOOST_TEST(detail_of("frobnicate()") == "There is no function \"frobnicate\".");
  BOOST_TEST(yields("core::upper(\"a\")") == "\"A\"");
}

BOOST_AUTO_TEST_CASE(functions_that_another_version_may_have_are_unknown) {
  NamedValues scope;
  BOOST_TEST(yields("newer(1)", scope) == "unknown(dynamic)");
  BOOST_TEST(yields("core::newer(1)", scope) == "unknown(dynamic)");
  BOOST_TEST(yields("newer([][0])", scope) == "Invalid index `[0]`");
  BOOST_TEST(yields("newer(1)") == "Call to unknown function `newer`");
}

BOOST_AUTO_TEST_CASE(a_result_has_the_marks_that_terraform_gives_it) {
  const auto marks = [](std::string_view native) {
    return detail::marks_of(evaluated("${" + std::string(native) + "}").value);
  };
  BOOST_TEST((marks("jsonencode([sensitive(1)])") == tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((marks("flatten(sensitive([[1]]))") == tfpp::detail::EvaluatedMarks::sensitive));
  for (const std::string_view call :
       {"coalesce(1, sensitive(2))", "flatten([sensitive([1])])", "lookup({}, \"a\", sensitive(1))",
        "abs(sensitive(1))", "element(local.a, sensitive(1))"})
    BOOST_TEST((marks(call) == tfpp::detail::EvaluatedMarks::sensitive), call);
  for (const std::string_view call : {"core::slice([sensitive(1)], 0, 1)",
                                      "abs(sensitive(local.a))", "element(sensitive(local.a), 1)"})
    BOOST_TEST((marks(call) == tfpp::detail::EvaluatedMarks::none), call);
}

BOOST_AUTO_TEST_CASE(functions_of_providers_need_the_provider) {
  NamedValues scope;
  BOOST_TEST(yields("provider::present::f(1)", scope) == "unknown(dynamic)");
  BOOST_TEST(yields("provider::present::f([][0])", scope) == "Invalid index `[0]`");
  BOOST_TEST(yields("provider::absent::f(1)", scope) ==
             "Unknown provider function `provider::absent::f`");
  BOOST_TEST(detail_of("provider::absent::f(1)", scope) ==
             "The module does not declare the provider \"absent\". Add it to required_providers.");
  BOOST_TEST(detail_of("foo::bar()", scope) ==
             "\"foo\" is not a function namespace. Call a provider function as "
             "provider::NAME::FUNCTION.");
  BOOST_TEST(detail_of("provider::f()", scope) ==
             "The call does not name a provider. Write the provider before the function: "
             "provider::NAME::FUNCTION.");
}

BOOST_AUTO_TEST_CASE(arguments_are_counted) {
  BOOST_TEST(yields("upper()") == "Not enough function arguments `)`");
  BOOST_TEST(detail_of("upper()") ==
             "upper takes 1 argument, but the call has 0: \"str\" is missing.");
  BOOST_TEST(detail_of("format()") ==
             "format takes at least 1 argument, but the call has 0: \"format\" is missing.");
  BOOST_TEST(yields("upper(\"a\", 1 + 1, 3)") == "Too many function arguments `1 + 1`");
  BOOST_TEST(detail_of("upper(\"a\", 2)") ==
             "upper takes 1 argument, but the call has 2. Remove the extra arguments.");
}

BOOST_AUTO_TEST_CASE(arguments_are_expanded) {
  BOOST_TEST(yields("concat([[1], [2]]...)") == "[1, 2]");
  BOOST_TEST(yields("upper([\"a\", \"b\"]...)") == "Too many function arguments `[\"a\", \"b\"]`");
  BOOST_TEST(yields("upper(null...)") == "Invalid expanding argument value `null`");
  BOOST_TEST(detail_of("upper(null...)") ==
             "Expected a list, set or tuple before ..., but found null.");
  BOOST_TEST(detail_of("upper({}...)") ==
             "Expected a list, set or tuple before ..., but found an object.");
  BOOST_TEST(yields("upper({}...)") == "Invalid expanding argument value `{}`");
  BOOST_TEST(yields("upper(local.a...)") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(arguments_have_types) {
  BOOST_TEST(yields("upper([])") == "Invalid function argument `[]`");
  BOOST_TEST(detail_of("upper([])") ==
             "The argument \"str\" is invalid: expected a string, but found a tuple.");
  BOOST_TEST(
      detail_of("pow(2, \"x\")") ==
      "The argument \"power\" is invalid: expected a number, but this string is not numeric.");
  BOOST_TEST(detail_of("join(\",\", [[]])") ==
             "The argument \"lists\" is invalid: element 0: expected a string, but found a "
             "tuple.");
  BOOST_TEST(yields("pow(2, local.a)") == "unknown(number)");
}

BOOST_AUTO_TEST_CASE(null_is_an_argument_only_where_allowed) {
  BOOST_TEST(detail_of("upper(null)") ==
             "The argument \"str\" is invalid: expected a value, but found null.");
  BOOST_TEST(evaluated("${jsonencode(null)}").value.type().name() == "string");
  BOOST_TEST(yields("tostring(null)") == "tostring(null)");
}

BOOST_AUTO_TEST_CASE(an_uncomputed_call_is_unknown_of_its_type) {
  BOOST_TEST(yields("timestamp()") == "unknown(string)");
  BOOST_TEST(yields("split(\",\", local.a)") == "unknown(list of string)");
  BOOST_TEST(yields("split(\",\", local.a).b") == "Unsupported attribute `.b`");
  BOOST_TEST(yields("jsondecode(timestamp())") == "unknown(dynamic)");
  BOOST_TEST(yields("jsondecode(timestamp()).a") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(calls_of_removed_functions_fail) {
  BOOST_TEST(yields("list(1)").starts_with("Error in function call"));
  BOOST_TEST(yields("core::list(1)") == "Error in function call `core::list(1)`");
  BOOST_TEST(yields("map()").starts_with("Error in function call"));
}

BOOST_AUTO_TEST_CASE(try_takes_the_first_successful_argument) {
  BOOST_TEST(yields("try([][0], {}.a, 3)") == "3");
  BOOST_TEST(yields("try(local.a, 3)") == "unknown(dynamic)");
  BOOST_TEST(yields("try([][0], {}.a)") == "Error in function call `try([][0], {}.a)`");
  BOOST_TEST(detail_of("try([][0], {}.a)") ==
             "Every argument of try fails. Add a fallback value, such as null.");
  BOOST_TEST(yields("can([][0])") == "false");
  BOOST_TEST(yields("try([1, 2]...)") == "1");
  BOOST_TEST(yields("can([1]...)") == "true");
  BOOST_TEST(yields("can(1)") == "true");
  BOOST_TEST(yields("can(local.a)") == "unknown(bool)");
  BOOST_TEST(yields("can()") == "Not enough function arguments `)`");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_call_evaluator_tests
