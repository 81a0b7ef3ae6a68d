// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/access.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace evaluate_value_evaluator_tests {

using namespace tfpp;
using detail::EvaluatedArgument;
using detail::ValueProblem;
using namespace tfpp_test;

/// Evaluates JSON as an output's value. Returns the result, or each error with its location.
std::string yields_json(std::string_view json, std::string_view block = "output",
                        std::string_view argument = "value") {
  const std::string file = "{\"" + std::string(block) + "\": {\"o\": {\"" + std::string(argument) +
                           "\": " + std::string(json) + "}}}";
  const auto loaded = load(file);
  BOOST_REQUIRE(loaded);
  const Document& document = *loaded;
  tfpp::detail::EvaluationHooks nothing;
  const EvaluatedArgument result = detail::evaluate_value(
      document.at(block == "output" ? "output.o" : "var.o").get(argument), nothing);
  if (result.ok()) return native_text(result.value).value_or("?");
  std::string out;
  for (const ValueProblem& problem : result.problems) {
    if (!out.empty()) out += "; ";
    out += problem.summary + " at " + std::string(detail::node_of(problem.at).text()) +
           (problem.is_key ? " key" : "");
    if (!problem.is_whole) out += " " + std::to_string(problem.begin);
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(evaluate_value_evaluator)

BOOST_AUTO_TEST_CASE(json_is_evaluated_as_templates) {
  BOOST_TEST(yields_json(R"([1, "a${1 + 1}", true, null, "${[1]}", {"${\"k\"}": 2}])") ==
             R"([1, "a2", true, null, [1], {"k" = 2}])");
  BOOST_TEST(yields_json(R"("plain")") == R"("plain")");
  BOOST_TEST(yields_json(R"("$${x}")") == R"("${x}")");
  BOOST_TEST(yields_json(R"({"a": "${local.a}"})") == R"({"a" = unknown(dynamic)})");
  BOOST_TEST(yields_json(R"({"${local.a}": 1})") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(literal_positions_are_data) {
  BOOST_TEST(yields_json(R"(["${x}"])", "variable", "default") == R"(["${x}"])");
}

BOOST_AUTO_TEST_CASE(errors_point_into_their_strings) {
  BOOST_TEST(yields_json(R"("a${null}")") == "Invalid template interpolation value at a${null} 3");
  BOOST_TEST(yields_json(R"({"a": [1, "x${[]}"], "b c": "y${[]}"})") ==
             "Invalid template interpolation value at x${[]} 3; "
             "Invalid template interpolation value at y${[]} 3");
  BOOST_TEST(yields_json(R"({"k${[]}": 1})").starts_with("Invalid template interpolation value"));
}

BOOST_AUTO_TEST_CASE(keys_are_unique_strings) {
  BOOST_TEST(yields_json(R"({"a": 1, "${\"a\"}": 2})").starts_with("Duplicate object attribute"));
  BOOST_TEST(
      yields_json("{\"e\u0301\": 1, \"\u00e9\": 2}").starts_with("Duplicate object attribute"));
  BOOST_TEST(yields_json(R"({"${null}": 1})").starts_with("Invalid object key expression"));
  BOOST_TEST(yields_json(R"({"${[]}": 1})").starts_with("Invalid object key expression"));
}

BOOST_AUTO_TEST_CASE(a_duplicate_points_to_the_earlier_key) {
  const auto loaded = load(R"({"output": {"o": {"value": {"a": 1, "${\"a\"}": 2}}}})");
  BOOST_REQUIRE(loaded);
  const Document& document = *loaded;
  tfpp::detail::EvaluationHooks nothing;
  const EvaluatedArgument result =
      detail::evaluate_value(document.at("output.o").get("value"), nothing);
  BOOST_REQUIRE(result.problems.size() == 1U);
  const ValueProblem& problem = result.problems.front();
  BOOST_TEST(problem.is_key);
  BOOST_TEST(problem.is_whole);
  BOOST_TEST(problem.detail == "The object already has the key \"a\". Remove one of the two.");
  BOOST_TEST(problem.earlier.as_string() == "a");
}

BOOST_AUTO_TEST_CASE(a_missing_value_evaluates_to_nothing) {
  tfpp::detail::EvaluationHooks nothing;
  const EvaluatedArgument result = detail::evaluate_value(ValueReader(), nothing);
  BOOST_TEST(result.ok());
  BOOST_TEST(!result.value.is_known());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_value_evaluator_tests
