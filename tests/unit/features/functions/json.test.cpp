// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace json_function_tests {

using namespace tfpp_test;
using tfpp::grammar::Product;
using tfpp::grammar::Target;

BOOST_AUTO_TEST_SUITE(json_functions)

BOOST_AUTO_TEST_CASE(jsonencode_sorts_keys_and_escapes_html) {
  test_cases(
      {{"jsonencode({ b = [1.5, null, true], a = toset([2, 1]) })",
        R"("{\"a\":[1,2],\"b\":[1.5,null,true]}")"},
       {R"(jsonencode("<&\u2028\u0008\u0001é"))", R"("\"\\u003c\\u0026\\u2028\\b\\u0001é\"")"},
       {"jsonencode(null)", R"("null")"},
       {"jsonencode([uuid()])", "unknown(string)"}});
  BOOST_TEST(yields("jsonencode(var.any)") == "unknown(string)");
  BOOST_TEST(result_with("jsonencode(x)", "\b", Target{Product::terraform, {1, 5}}) ==
             "unknown(string)");
}

BOOST_AUTO_TEST_CASE(the_start_of_partly_unknown_json_is_known) {
  test_cases({{R"(startswith(jsonencode({ a = var.text }), "{"))", "true"},
              {R"(startswith(jsonencode([var.text]), "["))", "true"},
              {R"(startswith(jsonencode("a${var.text}"), "\""))", "true"},
              {R"(startswith(jsonencode(var.tags), "{"))", "unknown(bool)"},
              {R"(startswith(jsonencode(!var.flag), "t"))", "unknown(bool)"}});
}

BOOST_AUTO_TEST_CASE(jsondecode_gives_tuples_and_objects) {
  test_texts("jsondecode(x)", {{R"( {"b": [1e2, null, false], "a": "\u00e9"} )",
                                R"({"a" = "é", "b" = [100, null, false]})"},
                               {R"({"a": 1, "a": 2})", R"({"a" = 2})"},
                               {"[]] and more", "[]"}});
}

BOOST_AUTO_TEST_CASE(jsondecode_rejects_invalid_text) {
  for (const char* text :
       {"", "1 2", "01", "[1,]", "[1 2]", "{a: 1}", R"({"a" 1})", R"({"a": 1,})",
        R"({"a": 1 "b": 2})", R"({"a)", R"("\x")", "\"\n\"", R"({"e\u0301": 1})"})
    BOOST_TEST(result_with("jsondecode(x)", text) == call_error, text);
  BOOST_TEST(detail_of(R"(jsondecode("[secret]"))") ==
             "The arguments are invalid: the JSON is invalid at byte 1: expected a value.");
}

BOOST_AUTO_TEST_CASE(jsondecode_rejects_a_repeated_key_only_where_the_target_does) {
  const std::string text = R"({"a": 1, "a": "b"})";
  BOOST_TEST(result_with("jsondecode(x)", text) == "unknown(dynamic)");
  BOOST_TEST(result_with("jsondecode(x)", text, Target{Product::terraform, {1, 15}}) == call_error);
}

BOOST_AUTO_TEST_CASE(jsondecode_stops_at_the_limits_of_a_value) {
  BOOST_TEST(result_with("jsondecode(x)", repeated("[", 100'000)) == "unknown(dynamic)");
  BOOST_TEST(result_with("can(jsondecode(x))", "[1e99999999999999999999]") != "true");
}

BOOST_AUTO_TEST_CASE(csvdecode_gives_a_list_of_objects) {
  test_texts("csvdecode(x)", {{"b,a\r\n\n1,\"x,\"\"\r\ny\"\n,\r",
                               R"(tolist([{"a" = "x,\"\ny", "b" = "1"}, {"a" = "", "b" = ""}]))"}});
  BOOST_TEST(result_with("length(csvdecode(x))", "a,b") == "0");
}

BOOST_AUTO_TEST_CASE(csvdecode_rejects_invalid_text) {
  for (const char* text : {"", "a,a", "a\n1,2", "a\"", "a\n\"1", "a\n\"1\"2"})
    BOOST_TEST(result_with("csvdecode(x)", text) == call_error, text);
  BOOST_TEST(detail_of(R"(csvdecode("a\n\n\""))") ==
             "The arguments are invalid: the CSV is invalid on line 3: a quote is not closed.");
}

BOOST_AUTO_TEST_CASE(csvdecode_pays_for_the_names_in_each_row) {
  const std::string text = repeated("a", 500'000) + repeated("\n1", 100'000);
  BOOST_TEST(result_with("csvdecode(x)", text) == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(an_error_names_the_byte_order_mark_that_caused_it) {
  test_details({{R"(jsondecode("\ufeff{}"))", "byte order mark"},
                {R"(csvdecode("\ufeffa\n1")[0].a)", "byte order mark"},
                {R"(csvdecode("\ufeffa\n1")[0]["a"])", "byte order mark"},
                {R"(csvdecode("\ufeff\"a\"\n1"))", "byte order mark"}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_function_tests
