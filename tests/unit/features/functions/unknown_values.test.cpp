// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"

#include <boost/test/unit_test.hpp>

namespace evaluate_unknown_values_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_unknown_values)

BOOST_AUTO_TEST_CASE(an_unknown_value_may_be_known_not_to_be_null) {
  test_cases({
      {R"("${var.text}-x" != null)", "true"},
      {"upper(local.a) == null", "false"},
      {R"(coalesce(var.text, "a") == null)", "false"},
      {"var.texts[*] == null", "false"},
      {R"((var.flag ? "a" : 1) == null)", "false"},
      {R"((var.flag ? "a" : null) == null)", "unknown(bool)"},
      {"element(var.texts, 0) == null", "unknown(bool)"},
      {R"("%{for x in var.texts}a%{endfor}" == null)", "false"},
      {R"("a${var.text}"[*])", "[unknown(string)]"},
  });
}

BOOST_AUTO_TEST_CASE(prefixes_and_bounds_decide_comparisons) {
  test_cases({
      {R"("id-${var.text}" != "")", "true"},
      {R"("id-${var.text}" == "id-1")", "unknown(bool)"},
      {R"(length("id-${var.text}") == 2)", "false"},
      {R"(length(toset([var.text, "a"])) == 0)", "false"},
      {R"(length(toset([var.text, "a"])) == 2)", "unknown(bool)"},
      {"(var.flag ? 1 : 2) == 3", "false"},
      {"var.flag ? 1.5 : 1.5", "1.5"},
      {"var.flag ? tolist([1]) : tolist([2])", "tolist([unknown(number)])"},
      {"(var.flag ? tomap({ a = 1 }) : tomap({ b = 1 })) == tomap({ a = 1, b = 1 })", "false"},
      {R"(toset([var.text, "a"]) == toset(["a"]))", "unknown(bool)"},
      {"toset([[1], [2]]) == toset([[2], [1]])", "true"},
      {"toset([1]) == toset([2])", "false"},
  });
}

BOOST_AUTO_TEST_CASE(a_part_of_unknown_type_leaves_the_others_known) {
  test_cases({
      {R"(true ? "a" : local.id)", R"("a")"},
      {R"(tolist([local.id, "a"]))", R"(tolist([unknown(string), "a"]))"},
      {"(true ? { a = { id = local.id, port = 80 } } : {}).a.port", "80"},
      {"tolist([{ id = local.id, port = 80 }])[*].port", "tolist([80])"},
      {R"(keys(true ? { a = { ids = local.ids }, b = { ids = ["x"] } } : {}))",
       R"(tolist(["a", "b"]))"},
      {"{ a = local.id } == {}", "false"},
      {"{ a = local.id } == { b = 1 }", "false"},
      {"[local.id] == [1]", "unknown(bool)"},
      {"[[local.id]] == [1]", "false"},
  });
}

BOOST_AUTO_TEST_CASE(what_meets_a_value_of_unknown_type_may_be_converted) {
  test_cases({
      {"true ? 1 : local.id", "unknown(dynamic)"},
      {"coalesce(1, local.id)", "unknown(dynamic)"},
      {"tolist([local.id, 1])", "tolist([unknown(dynamic), unknown(dynamic)])"},
      {"length(toset([local.id, 1]))", "unknown(number)"},
      {"true ? [1, 2] : [local.id, 3]", "[unknown(dynamic), 2]"},
      {R"(true ? ["b", "a"] : local.ids)", "unknown(dynamic)"},
      {"(true ? [] : local.ids) == []", "unknown(bool)"},
      {"true ? tolist([1]) : tolist(local.ids)", "tolist([unknown(dynamic)])"},
      {R"(lookup(tomap({ a = local.id }), "b", 1))", "unknown(dynamic)"},
      {"convert([{ a = 1, b = 2 }, { a = local.id, b = local.id }], list(object({ a = number, b = "
       "any })))[0]",
       R"({"a" = 1, "b" = unknown(dynamic)})"},
  });
}

BOOST_AUTO_TEST_CASE(sets_of_structures_are_ordered_by_their_spelling) {
  test_cases({
      {"toset([[9], [10], [-1]])", "toset([[-1], [10], [9]])"},
      {"toset([[true], [null], [false]])", "toset([[false], [true], [tobool(null)]])"},
      {R"(toset([["a"], ["a b"], ["a\n"], ["aB"]]))",
       R"(toset([["a b"], ["a"], ["aB"], ["a\n"]]))"},
      {"toset([tomap({ b = 1 }), tomap({ a = 2 })])[*]",
       R"(tolist([tomap({"a" = 2}), tomap({"b" = 1})]))"},
      {"toset([[100000000002], [100000000001]])", "toset([[100000000002], [100000000001]])"},
      {"toset([[2], [99999999999], [0.00001], [0.00012345678912]])",
       "toset([[0.00012345678912], [99999999999], [0.00001], [2]])"},
      {R"(tolist(toset([["\u200b"], ["a"]])))", "unknown(list of tuple)"},
      {"tolist(toset([[1.0000000005], [1]]))", "unknown(list of tuple)"},
      {R"(length(tolist(toset([["\u00a0"], ["\u0001"], ["\u00e9"], ["\u00e8"]]))))", "4"},
      {R"([for x in toset([null, var.text, "a"]) : x])",
       R"(["a", unknown(string), tostring(null)])"},
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_unknown_values_tests
