// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/features/functions/behaviors.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_function_rules_tests {

using namespace tfpp;
using namespace tfpp_test;

/// `var.list`, `var.set`, `var.map`, `var.number`, `var.text` and `var.pair` (an object) are
/// unknown values of those types. The type of `var.any` is unknown too.
struct TypedValues {
  TypedValues() {
    const EvaluatedType text = EvaluatedType::string();
    values.set("var.list", EvaluatedValue::unknown(EvaluatedType::list(text)));
    values.set("var.set", EvaluatedValue::unknown(EvaluatedType::set(text)));
    values.set("var.map", EvaluatedValue::unknown(EvaluatedType::map(text)));
    values.set("var.number", EvaluatedValue::unknown(EvaluatedType::number()));
    values.set("var.text", EvaluatedValue::unknown(text));
    values.set("var.pair", EvaluatedValue::unknown(EvaluatedType::object(
                               {{"a", text, false}, {"b", EvaluatedType::number(), false}})));
  }
  NamedValues values{};

  std::string result(std::string_view native) { return yields(native, values); }
  /// Returns true if the error is reported for the whole call.
  bool fails(std::string_view native) {
    return result(native).starts_with("Error in function call");
  }
  /// Returns true if the error is reported for an argument.
  bool fails_argument(std::string_view native) {
    return result(native).starts_with("Invalid function argument");
  }
};

BOOST_FIXTURE_TEST_SUITE(evaluate_function_rules, TypedValues)

BOOST_AUTO_TEST_CASE(arguments_of_wrong_types_are_errors_though_they_are_unknown) {
  for (const std::string_view call :
       {"element(toset([\"a\"]), 0)", "element(var.set, 0)", "element(\"a\", 0)", "flatten({})",
        "index({}, 1)", "coalesce(1, [])", "coalesce(var.list, {})", "coalescelist({})",
        "merge(var.list)", "values(var.list)", "zipmap(var.list, {})", "setproduct(var.set)",
        "setunion([1], [{}])", "matchkeys([1], [1], [{}])", "lookup({}, \"a\", 1, 2)", "range()",
        "range(1, 2, 3, 4)", "min()", "max()"})
    BOOST_TEST(fails(call), call << ": " << result(call));
  for (const std::string_view call : {"concat({}, var.list)",
                                      "lookup(var.list, \"a\", \"b\")",
                                      "lookup(var.map, \"a\", [])",
                                      "lookup({ a = 1 }, \"b\")",
                                      "lookup(var.pair, \"c\")",
                                      "one(\"a\")",
                                      "one([1, 2])",
                                      "one(tolist([1, 2]))",
                                      "parseint(1, 10)",
                                      "parseint(\"1\", 99)",
                                      "reverse(var.map)",
                                      "setproduct(var.map, [1])",
                                      "slice(var.set, 0, 1)",
                                      "slice(var.list, -1, 1)",
                                      "slice([1], 0, 2)",
                                      "slice(var.list, 2, 1)",
                                      "sum(1)",
                                      "sum([])",
                                      "sum({ a = 1 })",
                                      "sum([\"x\"])",
                                      "templatestring(\"a\", [])",
                                      "templatefile(\"a\", 1)"})
    BOOST_TEST(fails_argument(call), call << ": " << result(call));
  // Terraform checks the variables only when the template is known.
  BOOST_TEST(!fails_argument("templatefile(var.text, 1)"));
  BOOST_TEST(detail_of("element(toset([\"a\"]), 0)") ==
             "The arguments are invalid: expected a list or tuple, but found a set of string.");
  BOOST_TEST(detail_of("reverse({})") ==
             "The argument \"list\" is invalid: expected a list or tuple, but found an object.");
}

BOOST_AUTO_TEST_CASE(invalid_argument_values_are_errors_when_they_are_known) {
  for (const std::string_view call :
       {"element([], 0)", "element(tolist([]), 0)", "element([1], 0.5)", "index([], 1)",
        "index([1, 2], 3)", "coalesce(null, \"\")", "coalescelist([], [])", "chunklist([1], -1)",
        "lookup(tomap({ a = 1 }), \"b\")", "matchkeys([1], [1, 2], [1])", "zipmap([\"a\"], [])",
        "zipmap([\"a\"], tolist([1, 2]))", "join(\",\")"})
    BOOST_TEST(fails(call), call << ": " << result(call));
  for (const std::string_view call :
       {"element(var.list, 0.5)", "index(var.list, 1)", "chunklist(var.list, -1)",
        "lookup(var.map, \"b\")", "zipmap(var.list, [])"})
    BOOST_TEST(result(call).starts_with("unknown("), call << ": " << result(call));
}

BOOST_AUTO_TEST_CASE(an_argument_of_an_unknown_type_leaves_the_others_alone) {
  for (const std::string_view call :
       {"concat({}, var.any)", "contains(1, var.any)", "index({}, var.any)", "element(var.any, 0)",
        "reverse(var.any)", "setproduct(1, var.any)", "lookup(var.any, 1)"})
    BOOST_TEST(result(call) == "unknown(dynamic)", call);
  BOOST_TEST(fails("merge(1, var.any)"));
  BOOST_TEST(fails("coalescelist({}, var.any)"));
  // The argument of concat is valid; the later error is still reported.
  BOOST_TEST(result("(\"x %{ for v in concat({ a = 1 }, var.any) }y%{ endfor }\")[*].a")
                 .starts_with("Unsupported attribute"));
}

BOOST_AUTO_TEST_CASE(results_have_the_types_that_arguments_give_them) {
  BOOST_TEST(result("element(var.list, var.number)") == "unknown(string)");
  BOOST_TEST(result("element([1, \"b\"], 3)") == "\"b\"");
  BOOST_TEST(result("lookup(var.map, \"a\", 1)") == "unknown(string)");
  BOOST_TEST(result("lookup({ a = 1 }, \"b\", [])") == "[]");
  BOOST_TEST(result("lookup(var.pair, \"b\")") == "unknown(number)");
  BOOST_TEST(result("one([var.number])") == "unknown(number)");
  BOOST_TEST(result("one(var.list)") == "unknown(string)");
  BOOST_TEST(result("index([1, 2], 2)") == "1");
  BOOST_TEST(result("coalesce(var.number, \"a\")") == "unknown(string)");
  BOOST_TEST(result("coalesce(null, \"\", 5)") == "\"5\"");
  BOOST_TEST(result("coalescelist([], [1])") == "[1]");
  BOOST_TEST(result("flatten([[1, [2]], [], 3])") == "[1, 2, 3]");
  BOOST_TEST(result("alltrue([true, null])") == "false");
  BOOST_TEST(result("anytrue([false, var.flag, true])") == "true");
  BOOST_TEST(result("reverse([1, \"a\"])") == "[\"a\", 1]");
  BOOST_TEST(result("reverse(var.set)") == "unknown(list of string)");
  BOOST_TEST(result("slice([1, 2, 3], 1, 2)") == "[2]");
  BOOST_TEST(result("slice(var.list, 0, var.number)") == "unknown(list of string)");
  BOOST_TEST(result("chunklist(var.list, 2)") == "unknown(list of list of string)");
  BOOST_TEST(result("distinct(var.list)") == "unknown(list of string)");
  BOOST_TEST(result("concat(var.list, tolist([1]))") == "unknown(list of string)");
  BOOST_TEST(result("concat(tolist([\"a\"]), tolist([1]))") == "tolist([\"a\", \"1\"])");
  BOOST_TEST(result("concat(var.list, [1])") == "unknown(dynamic)");
  BOOST_TEST(result("merge(var.map, var.map)") == "unknown(map of string)");
  BOOST_TEST(result("merge(var.pair, { c = 1 }).c") == "unknown(number)");
  BOOST_TEST(result("merge(var.pair, { c = 1 }).d") == "Unsupported attribute `.d`");
  BOOST_TEST(result("setunion(var.set, [1])") == "unknown(set of string)");
  BOOST_TEST(result("setproduct(var.list, [1])") == "unknown(list of tuple)");
  BOOST_TEST(result("zipmap([\"a\"], [var.number]).a") == "unknown(number)");
  BOOST_TEST(result("zipmap(var.list, var.list)") == "unknown(map of string)");
}

BOOST_AUTO_TEST_CASE(marked_values_are_never_reported_as_unmarked) {
  BOOST_TEST(result("issensitive(element([sensitive(1)], 0))") == "true");
  BOOST_TEST(result("issensitive(one([1]))") == "false");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_function_rules_tests
