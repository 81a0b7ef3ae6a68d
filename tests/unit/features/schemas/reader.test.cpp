// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace schema_reader_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string with_attribute(const std::string& json) {
  return R"({"resource_schemas":{"p_r":{"block":{"attributes":{"a":)" + json + "}}}}}";
}

std::string error_in(const std::string& json) {
  const LoadedSchemas loaded = parse_schemas(json);
  return loaded ? "" : loaded.diagnostics()[0].detail;
}

BOOST_AUTO_TEST_SUITE(schema_reader)

BOOST_AUTO_TEST_CASE(reads_a_provider_without_the_outer_document) {
  const Schemas schemas = *parse_schemas(
      with_attribute(R"({"type":["object",{"z":"bool","b":["set","dynamic"]},["z"]]})"));
  BOOST_TEST(schemas.providers().at(0).source() == "hashicorp/p");
  BOOST_TEST(schemas.resource("p_r")["a"].type().text() ==
             "object({b = set(any), z = optional(bool)})");
}

BOOST_AUTO_TEST_CASE(ignores_unknown_and_null_properties) {
  BOOST_TEST(error_in(with_attribute(
                 R"({"new":{"type":[1,{"block":2}]},"description":null,"type":"bool"})")) == "");
  BOOST_TEST(error_in(R"({"provider_schemas":{"a":{"resource_schemas":[],"functions":null}}})") ==
             "");
  BOOST_TEST(error_in(R"({"format_version":"1.0"})") == "");
}

BOOST_AUTO_TEST_CASE(says_what_was_expected_and_where) {
  BOOST_TEST(error_in("[]") == "Expected an object.");
  BOOST_TEST(error_in(with_attribute(R"({"required":1})")) == "Expected true or false in p_r.a.");
  BOOST_TEST(error_in(R"({"format_version":"2.0"})") == "Expected a format version of 0.x or 1.x.");
  BOOST_TEST(error_in(R"({"format_version":"1.2","planned_values":{}})")
                 .starts_with("The document has no"));
  BOOST_TEST(error_in("{").starts_with("The JSON cannot be read"));
  BOOST_TEST(parse_schemas("{\n\"provider_schemas\": 1\n}").diagnostics()[0].range.start.line ==
             2U);
}

BOOST_AUTO_TEST_CASE(rejects_malformed_types_and_numbers) {
  for (const std::string type :
       {R"("list")", R"("text")", "[]", R"(["list"])", R"(["list",null])", R"(["string","bool"])",
        R"(["object",[]])", R"(["tuple",{}])", "{}"})
    BOOST_TEST(error_in(with_attribute(R"({"type":)" + type + "}")).starts_with("Expected"), type);
  for (const char* json : {R"({"max_items":-1})", R"({"max_items":1.5})",
                           R"({"nesting_mode":"tuple"})", R"({"name":true})"})
    BOOST_TEST(error_in(with_attribute(json)).starts_with("Expected"), json);
}

BOOST_AUTO_TEST_CASE(limits_the_nesting) {
  std::string type;
  for (int i = 0; i < 100'000; ++i) type += R"(["list",)";
  BOOST_TEST(error_in(with_attribute(R"({"type":)" + type)) ==
             "The JSON cannot be read: too deep.");
}

BOOST_AUTO_TEST_CASE(reads_many_providers_in_descending_order) {
  constexpr int count = 100;
  std::string json = R"({"provider_schemas":{"a":{})";
  for (int i = count; i > 0; --i) json += ",\"p" + std::to_string(i) + R"(":{"provider":{}})";
  BOOST_TEST(parse_schemas(json + "}}")->providers().size() > 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_reader_tests
