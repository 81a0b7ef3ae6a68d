// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_operators_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_operators)

BOOST_AUTO_TEST_CASE(operands_are_converted) {
  BOOST_TEST(yields("\"3\" * 2 + 1") == "7");
  BOOST_TEST(yields("-\"2\"") == "-2");
  BOOST_TEST(yields("!\"false\"") == "true");
  BOOST_TEST(yields("\"true\" && true") == "true");
  BOOST_TEST(yields("10 >= \"9\"") == "true");
}

BOOST_AUTO_TEST_CASE(equality_compares_types_too) {
  BOOST_TEST(yields("1 == \"1\"") == "false");
  BOOST_TEST(yields("[1] != tolist([1])") == "true");
  BOOST_TEST(yields("null == tostring(null)") == "true");
  BOOST_TEST(yields("{ a = [1] } == { a = [1] }") == "true");
}

BOOST_AUTO_TEST_CASE(operands_that_do_not_convert_are_errors) {
  BOOST_TEST(yields("1 < 2 < 3") == "Invalid operand `1 < 2`");
  BOOST_TEST(detail_of("1 < 2 < 3") ==
             "The left operand is invalid: expected a number, but found a bool.");
  BOOST_TEST(yields("\"a\" + []") == "Invalid operand `\"a\"`; Invalid operand `[]`");
  BOOST_TEST(detail_of("1 - \"a\"") ==
             "The right operand is invalid: expected a number, but this string is not numeric.");
  BOOST_TEST(yields("1 + ( [ ] )") == "Invalid operand `( [ ] )`");
  BOOST_TEST(detail_of("-[]") == "The operand is invalid: expected a number, but found a tuple.");
}

BOOST_AUTO_TEST_CASE(null_is_not_a_valid_operand) {
  BOOST_TEST(yields("(1 + null)") == "Operation failed `1 + null`");
  BOOST_TEST(detail_of("1 + null") == "An operand is null. Use coalesce() to provide a fallback.");
  BOOST_TEST(yields("1 < null") == "Operation failed `1 < null`");
  BOOST_TEST(yields("local.a < null") == "Operation failed `local.a < null`");
}

BOOST_AUTO_TEST_CASE(both_sides_are_evaluated_without_short_circuiting) {
  NamedValues scope;
  BOOST_TEST(yields("true || null", scope) == "Operation failed `true || null`");
  BOOST_TEST(yields("false && [][0]", scope) == "Invalid index `[0]`");
  BOOST_TEST(yields("local.a || {}.x", scope) == "Unsupported attribute `.x`");
}

BOOST_AUTO_TEST_CASE(an_unknown_value_stays_unknown_and_has_a_type) {
  BOOST_TEST(yields("local.a + 1") == "unknown(number)");
  BOOST_TEST(yields("true && local.a") == "unknown(bool)");
  BOOST_TEST(yields("local.a == 1") == "unknown(bool)");
  BOOST_TEST(yields("(local.a + 1).b") == "Unsupported attribute `.b`");
}

BOOST_AUTO_TEST_CASE(zero_by_zero_is_an_error) {
  BOOST_TEST(detail_of("0 / 0") == "Cannot divide zero by zero.");
}

BOOST_AUTO_TEST_CASE(some_operations_on_infinity_are_errors) {
  BOOST_TEST(yields("[1 / 0, 1 / -0, 1 / 0 + 1 / 0, 1 / 0 % 0]") == "[+Inf, -Inf, +Inf, +Inf]");
  BOOST_TEST(detail_of("1 / 0 - 1 / 0") == "Cannot subtract infinity from infinity.");
  BOOST_TEST(detail_of("1 / 0 + -1 / 0") == "Cannot subtract infinity from infinity.");
  BOOST_TEST(detail_of("1 / 0 * 0") == "Cannot multiply infinity by zero.");
  BOOST_TEST(detail_of("(1 / 0) / (1 / 0)") == "Cannot divide infinity by infinity.");
  BOOST_TEST(detail_of("1 % (1 / 0)") == "Cannot take a remainder with an infinite operand.");
  BOOST_TEST(yields("min(1 / 0) % 2") == "unknown(number)");
}

BOOST_AUTO_TEST_CASE(fractions_that_print_alike_are_equal, *needs_linked_libraries()) {
  BOOST_TEST(yields("[for n in [pow(0.1, 1)] : [n == 0.1, n <= 0.1, n >= 0.1, n > 0.1]]") ==
             "[[true, true, true, true]]");
  BOOST_TEST(yields("pow(2, 64) == 18446744073709550000") == "false");
}

BOOST_AUTO_TEST_CASE(long_numbers_cost_more_of_the_budget, *needs_linked_libraries()) {
  const auto fits_budget = [](std::string_view expression) {
    tfpp::detail::EvaluationHooks scope;
    EvaluationBudget budget(30);
    const ParsedSyntax parsed = parse_expression(expression);
    return evaluate(parsed.tree(), expression, scope, budget).ok() && !budget.is_exhausted();
  };
  BOOST_TEST(fits_budget("1 / 4 + 1"));
  BOOST_TEST(!fits_budget("1 / 3 + 1"));
}

BOOST_AUTO_TEST_CASE(a_converted_collection_is_never_a_number) {
  BOOST_TEST(evaluated("${null % tomap({ b = [1, 2], a = null })}").problems.at(0).summary ==
             "Invalid operand");
}

BOOST_AUTO_TEST_CASE(marks_go_from_operands_to_results) {
  BOOST_TEST((detail::marks_of(evaluated("${sensitive(1) + 2}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((detail::marks_of(evaluated("${[sensitive(1)] == 2}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((detail::marks_of(evaluated("${sensitive(1) < 2}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
}

BOOST_AUTO_TEST_CASE(the_bounds_of_an_unknown_number_can_decide_a_comparison) {
  BOOST_TEST(yields("[for n in [local.a ? 1 : 2] : [n > 0, n >= 3, n < 0, n <= 3, n < 2]]") ==
             "[[true, false, false, true, unknown(bool)]]");
}

BOOST_AUTO_TEST_CASE(an_unknown_result_is_never_null) {
  for (const std::string operation :
       {"-local.a", "!local.a", "local.a + 1", "local.a < 1", "local.a == 1", "local.a && true"})
    BOOST_TEST(yields("(" + operation + ") == null") == "false", operation);
}

BOOST_AUTO_TEST_CASE(with_short_circuiting_one_known_operand_can_decide) {
  NamedValues scope;
  scope.allow_short_circuits(true);
  BOOST_TEST(yields("[false && local.a, local.a || true, true && local.a]", scope) ==
             "[false, true, unknown(bool)]");
  BOOST_TEST(yields("[[][0]] || true", scope) == "unknown(bool)");
  for (const std::string_view text :
       {"${true || sensitive(local.a)}", "${sensitive(local.a) && true}"})
    BOOST_TEST(
        (detail::marks_of(evaluated(text, scope).value) == tfpp::detail::EvaluatedMarks::sensitive),
        text);
}

BOOST_AUTO_TEST_CASE(logic_keeps_values_and_marks) {
  BOOST_TEST(yields("sensitive(true) || false") == "true");
  BOOST_TEST((detail::marks_of(evaluated("${sensitive(true) && true}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST(yields("true || false") == "true");
  BOOST_TEST((detail::marks_of(evaluated("${!sensitive(true)}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((detail::marks_of(evaluated("${-sensitive(1)}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_operators_tests
