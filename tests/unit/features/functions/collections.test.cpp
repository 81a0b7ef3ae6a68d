// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/hostile_text.hpp"
#include <tfpp/api/document/expr/native.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace evaluate_collections_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_collections)

BOOST_AUTO_TEST_CASE(lists_are_joined_and_split) {
  test_cases({
      {"chunklist([1, 2, 3], 2)", "tolist([tolist([1, 2]), tolist([3])])"},
      {"chunklist([1, 2], 0)", "tolist([tolist([1, 2])])"},
      {"chunklist([1], 0.5)", "Error in function call"},
      {"concat(tolist([1]), tolist([[2]]))", "[1, [2]]"},
      {"concat(tolist([]), tolist([var.text]))", "tolist([unknown(string)])"},
      {"concat(tolist([1]), [2], var.pair)[2]", "unknown(number)"},
      {"concat(tolist([{ a = null }]), tolist([{ a = [1] }]))", "unknown(dynamic)"},
      {"flatten([[{ id = var.text }], toset([2, 1])])", R"([{"id" = unknown(string)}, 1, 2])"},
      {"flatten([1, var.texts])", "unknown(dynamic)"},
      {"flatten([1, local.a])", "unknown(dynamic)"},
      {"flatten(var.texts)", "unknown(dynamic)"},
      {"reverse(var.pair)[0]", "unknown(string)"},
      {"slice(var.pair, 1, 2)[0]", "unknown(string)"},
      {"slice(var.texts, 1, 2)", "unknown(list of string)"},
      {"slice([1], 0.5, 1)", "Invalid function argument"},
  });
}

BOOST_AUTO_TEST_CASE(lists_are_filtered_and_sorted) {
  test_cases({
      {R"(compact(["a", "", null, 1]))", R"(tolist(["a", "1"]))"},
      {"distinct([[2], [1], [2]])", "tolist([[2], [1]])"},
      {R"(distinct(["a", var.text]))", "unknown(list of string)"},
      {R"(sort([10, 9, "B", "a"]))", R"(tolist(["10", "9", "B", "a"]))"},
      {R"(sort(["a", var.text]))", "tolist([unknown(string), unknown(string)])"},
      {R"(sort(["a", null]))", "Error in function call"},
      {R"(matchkeys([1, 2, 3], ["1", "b", "1"], [1]))", "tolist([1, 3])"},
      {R"(length(matchkeys([var.text], ["a"], [])))", "0"},
      {R"(matchkeys([1], ["a"], [var.text]))", "unknown(list of number)"},
      {R"(matchkeys([1], ["a"], var.texts))", "unknown(list of number)"},
  });
}

BOOST_AUTO_TEST_CASE(elements_are_selected) {
  test_cases({
      {R"(contains([var.text, "a"], "a"))", "true"},
      {R"(contains([var.text, "a"], "b"))", "unknown(bool)"},
      {R"(index([var.text, "a"], "a"))", "unknown(number)"},
      {"element([1, 2, 3], -1)", "3"},
      {"element(var.pair, 3)", "unknown(string)"},
      {R"(one(toset([var.text, "a"])))", "unknown(string)"},
      {"one(var.pair)", "Invalid function argument"},
      {"one([])", "null"},
      {"coalescelist([1], var.texts)", "[1]"},
      {"coalescelist([], var.texts)", "unknown(dynamic)"},
      {"alltrue([var.flag, false])", "unknown(bool)"},
  });
}

BOOST_AUTO_TEST_CASE(maps_are_read_and_built) {
  test_cases({
      {"keys(var.thing)", R"(["a"])"},
      {"keys(var.tags)", "unknown(list of string)"},
      {"values(var.thing)[0]", "unknown(number)"},
      {"values(tomap({ a = 1 }))", "tolist([1])"},
      {R"(lookup(tomap({ a = "x" }), "b", 1))", R"("1")"},
      {R"(lookup(tomap({ a = "x" }), "a"))", R"("x")"},
      {"lookup({ a = 1 }, var.text)", "unknown(dynamic)"},
      {"merge(null, { a = var.text }, [])", R"({"a" = unknown(string)})"},
      {"merge(null, 1)", "Error in function call"},
      {R"(merge(null, toset(["a"])))", "unknown(dynamic)"},
      {"merge(true ? null : { a = 1 })", "unknown(dynamic)"},
      {"merge(var.thing, tomap({ b = true })).b", "unknown(bool)"},
      {"merge(var.tags, {})", "unknown(dynamic)"},
      {R"(zipmap(["a", "b", "a"], [1, var.text, 3]))", R"({"a" = 3, "b" = unknown(string)})"},
      {R"(zipmap(["a"], tolist([1])))", R"(tomap({"a" = 1}))"},
      {R"(zipmap(["a", "b"], var.pair).b)", "unknown(string)"},
      {"zipmap([null], [1])", "Error in function call"},
      {R"(transpose({ b = ["x", "y"], a = ["x"] }))",
       R"(tomap({"x" = tolist(["a", "b"]), "y" = tolist(["b"])}))"},
      {"transpose({ a = null })", "Error in function call"},
      {"transpose({ a = [null] })", "Error in function call"},
  });
}

BOOST_AUTO_TEST_CASE(sets_are_combined) {
  test_cases({
      {R"(setunion([2], ["a", var.text], []))", R"(toset(["2", "a", unknown(string)]))"},
      {"setintersection([1, 2, 3], [3, 2], [2])", "toset([2])"},
      {"setsubtract([[1], [2]], [[1]])", "toset([[2]])"},
      {R"(setsubtract(["a"], [var.text]))", "unknown(set of string)"},
      {"setunion([], [])", "toset([])"},
      {R"(setproduct([2, "a"], [var.text]))",
       R"(tolist([["2", unknown(string)], ["a", unknown(string)]]))"},
      {"setproduct(toset([2, 1]), [true])", "toset([[1, true], [2, true]])"},
      {"length(setproduct([1], []))", "0"},
      {"length(setproduct(var.pair, [1])) == 3", "false"},
      {"setproduct([1, {}], [1])", "Invalid function argument"},
  });
}

BOOST_AUTO_TEST_CASE(values_are_converted) {
  test_cases({
      {"tolist([null])", "tolist([null])"},
      {"toset([null, null])", "toset([null])"},
      {"tomap({ a = null, b = [1] }).b", "[1]"},
      {R"(tolist(toset([var.text, "a"])))", "unknown(list of string)"},
      {"convert(var.pair, list(any))", "unknown(list of dynamic)"},
      {"convert({}, object({ a = optional(number, 1) }))", R"({"a" = 1})"},
      {R"(convert(toset([{ b = var.text }, { b = "x" }]), list(object({ a = optional(number, 1), b = string }))))",
       "unknown(list of object)"},
      {R"(convert("x", number))", "Invalid function argument"},
      {R"(ephemeralasnull({ a = tolist([var.brief, "y"]) }))",
       R"({"a" = tolist([tostring(null), "y"])})"},
  });
}

BOOST_AUTO_TEST_CASE(marks_stay_on_the_parts_or_move_to_the_result) {
  test_cases({
      {"issensitive(concat([sensitive(1)], [2])[1])", "false"},
      {R"(issensitive(zipmap([sensitive("a")], [1])))", "true"},
      {"issensitive(toset([sensitive(tostring(null))]))", "false"},
      {"issensitive(distinct([sensitive(1), 2]))", "true"},
      {"issensitive(nonsensitive(distinct([sensitive(1)]))[0])", "false"},
      {"issensitive(nonsensitive(toset([[sensitive(1)]]))[*][0])", "false"},
      {"issensitive([for x in [] : x if sensitive(true)])", "false"},
  });
}

BOOST_AUTO_TEST_CASE(the_marks_of_a_variable_outlast_its_being_unknown) {
  test_cases({
      {"issensitive(try(var.secret, 1))", "true"},
      {"issensitive({ (var.secret) = 1 })", "true"},
      {"issensitive([for x in var.secret : x])", "true"},
      {"issensitive(try(var.secret.a, 1))", "unknown(bool)"},
  });
}

BOOST_AUTO_TEST_CASE(the_target_decides_where_programs_differ) {
  using grammar::Product;
  using grammar::Target;
  test_cases({{"element(tolist([1, 2]), -1)", "unknown(number)"}},
             Target{Product::terraform, {1, 9}});
  test_cases({{"element([1, 2], -1)", "Error in function call"},
              {R"(var.thing["b"])", "unknown(dynamic)"}},
             Target{Product::terraform, {1, 11}});
  test_cases({{R"(var.thing["a"])", "unknown(number)"}, {R"(var.thing["b"])", "Invalid index"}},
             Target{Product::terraform, {1, 15}});
  test_cases({{"transpose({ a = null })", "Invalid function argument"},
              {"issensitive(var.secret)", "unknown(bool)"}},
             Target{Product::opentofu, {1, 11}});
}

BOOST_AUTO_TEST_CASE(the_work_on_long_lists_is_in_proportion_to_their_length) {
  const std::size_t count = 5'000 * test_rounds();
  std::vector<EvaluatedValue> names;
  names.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    names.push_back(EvaluatedValue::string(std::to_string(i * 7919 % count)));
  CallScope scope;
  scope.set("var.l", EvaluatedValue::tuple(std::move(names)));
  for (const std::string_view call :
       {"distinct(concat(var.l, var.l))", "flatten([var.l])", "setintersection(var.l, var.l)",
        "merge(zipmap(var.l, var.l), {})", "sort(var.l)", "transpose({ a = var.l })",
        "toset([for x in var.l : { a = x }])", "matchkeys(var.l, var.l, var.l)"}) {
    EvaluationBudget budget(50 * count);
    BOOST_TEST(evaluate(parse_expression(call).tree(), call, scope, budget).value.size() == count,
               call);
  }
  BOOST_TEST(yields("setproduct(var.l, var.l, var.l, var.l, var.l)", scope) == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(a_value_that_the_budget_cannot_walk_is_unknown) {
  std::string doubled = "[1]";
  for (int i = 0; i < 22; ++i) doubled.insert(0, "[for x in ").append(" : [x, x]]");
  BOOST_TEST(evaluated("${" + doubled + "}").value.weight() <= EvaluationBudget::default_steps);
}

BOOST_AUTO_TEST_CASE(contains_searches_for_null_from_terraform_1_16_on) {
  test_cases({{"contains([null], tostring(null))", argument_error}});
  test_cases({{"contains([null], tostring(null))", "true"},
              {"contains([1], tonumber(null))", "false"},
              {"contains([null], null)", "true"},
              {"contains(null, 1)", argument_error}},
             grammar::Target{grammar::Product::terraform, {1, 16}});
}

BOOST_AUTO_TEST_CASE(building_a_value_costs_steps_in_proportion_to_its_memory) {
  CallScope scope;
  scope.text = repeated("a", 2'000);
  // Each result takes more than 250 kB, which is 50 bytes for each step.
  for (const char* text : {"[for a in range(1000) : [a]]", "[for a in range(200) : { (x) = 1 }]",
                           "[for a in range(200) : { for k in [x] : k => 1 }]",
                           "chunklist(range(1000), 1)", "setproduct(range(30), range(30))",
                           R"(split("", x))", "indent(2e9, x)", R"(format("%2000000000s", x))"})
    BOOST_TEST(exhausts(scope, text, 5'000), text);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_collections_tests
