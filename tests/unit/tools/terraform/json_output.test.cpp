// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/tools/terraform/json_output.hpp>

#include <boost/test/unit_test.hpp>

#include <limits>
#include <string>

namespace terraform_json_output_tests {

using namespace tfpp;
using namespace tfpp::detail;

JsonValue json(std::string_view text) {
  auto value = read_json(text);
  BOOST_REQUIRE(value.has_value());
  return readable(*value);
}

BOOST_AUTO_TEST_SUITE(terraform_json)

BOOST_AUTO_TEST_CASE(reads_deep_json_and_rejects_other_text) {
  BOOST_TEST(read_json(std::string(900, '[') + std::string(900, ']')).has_value());
  BOOST_TEST(!read_json("").has_value());
  BOOST_TEST(!read_json("{").has_value());
  BOOST_TEST(!read_json("garbage").has_value());
}

BOOST_AUTO_TEST_CASE(finds_json_surrounded_by_text) {
  BOOST_TEST(json_in("{\"a\":1}\n") == "{\"a\":1}");
  BOOST_TEST(json_in("{\"a\":\n{\n}\n}\nWarning: old {x}\n{ no\n") == "{\"a\":\n{\n}\n}");
  BOOST_TEST(json_in("Warning: x\n\n{\"a\":\"}\"} \n") == "{\"a\":\"}\"}");
  BOOST_TEST(json_in("{ broken\n{}\nwords") == "{}");
  // Two objects are ambiguous.
  BOOST_TEST(json_in("{}\n{}\n") == "{}\n{}\n");
  BOOST_TEST(json_in("words {}") == "words {}");
  BOOST_TEST(json_in("") == "");
  BOOST_TEST(end_of_json("{} {}") == 2U);
  BOOST_TEST(end_of_json("{") == 0U);
  BOOST_TEST(end_of_json("[]") == 0U);
}

BOOST_AUTO_TEST_CASE(treats_missing_and_mistyped_members_as_empty) {
  BOOST_TEST(json("[]")["a"].is_null());
  BOOST_TEST(!readable(std::numeric_limits<double>::infinity()).exists());
  BOOST_TEST(string_in(json(R"({"a":1})"), "a").empty());
  BOOST_TEST(count_in(json(R"({"a":-1})"), "a") == 0U);
  BOOST_TEST(count_in(json(R"({"a":"1"})"), "a") == 0U);
  BOOST_TEST(count_in(json(R"({"a":7})"), "a") == 7U);
  BOOST_TEST(!is_true_in(json(R"({"a":"true"})"), "a"));
  BOOST_TEST(diagnostics_from(json("{}")).empty());
  const Diagnostic nothing = diagnostic_from(json("[1]"));
  BOOST_TEST(nothing.summary.empty());
  BOOST_TEST(nothing.snippet.empty());
}

BOOST_AUTO_TEST_CASE(reads_a_diagnostic) {
  const Diagnostic one = diagnostic_from(json(R"({
    "severity": "warning", "summary": "S", "detail": "D", "address": "a.b",
    "range": {"filename": "m.tf.json", "start": {"line": 2, "column": 5, "byte": 14},
              "end": {"line": 2, "column": 8, "byte": 17}},
    "snippet": {"context": null, "code": "  x  yyy", "start_line": 2,
                "highlight_start_offset": 5, "highlight_end_offset": 8}})"));
  BOOST_TEST((one.severity == Severity::warning));
  BOOST_TEST(one.summary == "S");
  BOOST_TEST(one.detail == "D");
  BOOST_TEST(one.address == "a.b");
  BOOST_TEST((one.range == SourceRange{"m.tf.json", {14, 2, 5}, {17, 2, 8}}));
  BOOST_TEST(one.snippet == "  x  yyy");
  BOOST_TEST(one.snippet_offset == 9U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_json_output_tests
