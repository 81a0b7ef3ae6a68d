// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace functions_numbers_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(functions_numbers)

BOOST_AUTO_TEST_CASE(everyday_calls_need_no_library) {
  const Unlinked<detail::BigNumbers> unlinked;
  test_cases(
      {{"[abs(-0.1), abs(3), abs(-0), abs(-1 / 0)]", "[0.1, 3, 0, +Inf]"},
       {"[ceil(0.1), ceil(-0.1), ceil(7 / 2), ceil(-0), ceil(3)]", "[1, 0, 4, 0, 3]"},
       {"[floor(0.1), floor(-0.1), floor(7 / 2), floor(1 / 0)]", "[0, -1, 3, +Inf]"},
       {"[signum(-7), signum(0), signum(7)]", "[-1, 0, 1]"},
       {"[min(3, \"1.5\", 2), max([3, 12, 2]...), min(1 / 0)]", "[1.5, 12, +Inf]"},
       {"[pow(2, 8), pow(2, -2), pow(9, 0.5), pow(4, -0.5)]", "[256, 0.25, 3, 0.5]"},
       {"[pow(-2, 3), pow(7, 1), pow(0, -1), pow(-0, 3)]", "[-8, 7, +Inf, -0]"},
       {"[pow(2, 1e9), pow(2, -1e9), pow(2, 52)]", "[+Inf, 0, 4503599627370496]"},
       {"[log(16, 2), log(100, 10), log(0, 2), log(1, 0.5)]", "[4, 2, -Inf, -0]"},
       {"[parseint(\"-fF\", 16), parseint(\"+aA\", 62), parseint(\"-00\", 2)]", "[-255, 656, 0]"},
       {"range(3)", "tolist([0, 1, 2])"},
       {"range(-2)", "tolist([0, -1])"},
       {"range(3, 1)", "tolist([3, 2])"},
       {"range(1, 2, 0.5)", "tolist([1, 1.5])"},
       {"[length(range(1, 1, 0)), length(range(1024))]", "[0, 1024]"},
       {"[sum([1, \"2\", 0.5]), sum(toset([1, 1, 2])), sum([0.1])]", "[3.5, 3, 0.1]"}});
}

BOOST_AUTO_TEST_CASE(long_results_have_the_digits_of_terraform, *needs_linked_libraries()) {
  test_cases({{"[ceil(10 / 3), floor(10 / 3), ceil(-10 / 3), floor(-10 / 3)]", "[4, 3, -3, -4]"},
              {"[ceil(1e-100), floor(1e-100), abs(-1e70) == 1e70]", "[1, 0, true]"},
              {"pow(2, 64)", "18446744073709550000"},
              {"pow(2, 64) + 0", "18446744073709551616"},
              {"pow(1 / 3, 1)", "0.3333333333333333"},
              {"[pow(1e-324, 1), pow(3e-324, 1) > 4.9e-324]", "[0, true]"},
              {"pow(10, 0.3)", "1.9952623149688797"},
              {"pow(10, -2.7)", "0.001995262314968879"},
              {"log(1000, 10)", "2.9999999999999996"},
              {"log(12.8, 1e-320)", "-0.003595378206366217"},
              {"ceil(log(300, 2))", "9"},
              {"parseint(\"-ffffffffffffffffff\", 16)", "-4722366482869645213695"},
              {"parseint(\"1000000000000000001\", 10)", "1000000000000000001"},
              {"length(range(0, 1, 0.1))", "10"},
              {"max(1 / 3, 0.3, -1e100) == 1 / 3", "true"},
              {"sum([1e20, 1])", "100000000000000000001"}});
}

BOOST_AUTO_TEST_CASE(a_missing_library_is_named) {
  const Unlinked<detail::BigNumbers> unlinked;
  test_lacking({{"pow(2, 64)", "pow"},
                {"log(3, 2)", "log"},
                {"parseint(\"ffffffffffffffff\", 16)", "parseint"},
                {"sum([0.1, 0.2, 1])", "sum"},
                {"sum([1, \"1e99\"])", "sum"},
                {"range(0, 1, 0.1)", "range"},
                {"ceil(10 / 3)", "/"},
                {"0.1 + 0.2", "+"},
                {"1 - 0.1", "-"},
                {"0.1 * 3", "*"},
                {"0.1 % 3", "%"},
                {"1e99", "a long number"},
                {"-\"1e99\"", "a long number"},
                {"tonumber(\"1e99\")", "tonumber"},
                {"convert([\"1e99\"], list(number))", "a long number"},
                {"jsondecode(\"1e99\")", "jsondecode"}});
}

BOOST_AUTO_TEST_CASE(a_number_out_of_range_lacks_no_library, *needs_linked_libraries()) {
  test_lacking({{"tonumber(\"1e9999\")", ""},
                {"jsondecode(\"1e9999\")", ""},
                {"yamldecode(\"1e9999\")", ""},
                {"format(\"%d\", \"1e9999\")", ""}});
}

BOOST_AUTO_TEST_CASE(long_numbers_cost_more_to_convert_and_compare, *needs_linked_libraries()) {
  CallScope scope;
  scope.set("var.long", evaluated("${1 / 3}").value);
  scope.text = "1e999";
  for (const std::string_view expression :
       {"tostring(var.long)", "jsonencode([var.long])", "tonumber(x)"})
    BOOST_TEST(exhausts(scope, expression, 20), expression);
}

BOOST_AUTO_TEST_CASE(invalid_arguments_are_errors) {
  test_details({{"signum(0.5)", "expected a whole number"},
                {"max()", "at least one argument"},
                {"pow(-8, 0.5)", "no fractional power"},
                {"log(-1, 2)", "undefined"},
                {"log(1, 1)", "undefined"},
                {"parseint(1, 10)", "expected a string"},
                {"parseint(\"1\", 2.5)", "from 2 to 62"},
                {"parseint(\"12\", 2)", "\"12\" is not a whole number"},
                {"parseint(\"-\", 10)", "not a whole number"},
                {"parseint(\"1_0\", 62)", "not a whole number"},
                {"range()", "one to three arguments"},
                {"range(1025)", "at most 1024"},
                {"range(0, 1, 0)", "at most 1024"},
                {"range(0, 1, -1)", "above the start"},
                {"range(1, 0, 1)", "below the start"},
                {"range(-1 / 0, 0, 1 / 0)", "infinite step"},
                {"sum([])", "empty"},
                {"sum(1)", "list, set or tuple"},
                {"sum([1, null])", "only numbers"},
                {"sum([1 / 0, -1 / 0])", "infinity"}});
  BOOST_TEST(detail_of("parseint(sensitive(\"secret\"), 2)").find("secret") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(doubles_and_magnitudes_have_limits, *needs_linked_libraries()) {
  test_details({{"pow(1e400, 1)", "too large"}, {"log(2, -1e400)", "too large"}});
  CallScope scope;
  BOOST_TEST(yields("sum([1e1233, 1e1233])", scope) == "unknown(number)");
  BOOST_TEST(yields("1e1000 * 1e1000", scope) == "unknown(number)");
  BOOST_TEST(yields("parseint(\"" + std::string(5000, '1') + "\", 2)", scope) == "unknown(number)");
  BOOST_TEST(scope.lacking.empty());
}

BOOST_AUTO_TEST_CASE(unknown_arguments_give_a_type) {
  test_cases({{"ceil(local.a)", "unknown(number)"},
              {"range(1, local.a)", "unknown(list of number)"},
              {"range(1, 1, range(1)[0])", "unknown(list of number)"},
              {"parseint(\"1\", local.a)", "unknown(number)"},
              {"sum([1, local.a])", "unknown(number)"},
              {"sum(range(local.a))", "unknown(number)"}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace functions_numbers_tests
