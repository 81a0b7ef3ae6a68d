// SPDX-License-Identifier: BSL-1.0
#include <tfpp/example_values.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace example_values_tests {

using namespace tfpp;

std::string example(const std::string& variables) {
  return to_json(example_values(*load(R"({"variable":{)" + variables + "}}")),
                 {.layout = Layout::compact});
}

BOOST_AUTO_TEST_SUITE(example_variable_values)

BOOST_AUTO_TEST_CASE(uses_defaults) {
  BOOST_TEST(
      example(R"x("a":{"default":"${x}"},"b":{"type":"list(string)","default":["y",null]})x") ==
      R"({"a":"${x}","b":["y",null]})");
  BOOST_TEST(example(R"("a":{"default":null})") == R"({"a":null})");
}

BOOST_AUTO_TEST_CASE(uses_an_empty_value_without_a_default) {
  const auto of_type = [](const std::string& type) {
    return example(R"("a":{"type":")" + type + "\"}");
  };
  BOOST_TEST(of_type("string") == R"({"a":""})");
  BOOST_TEST(of_type("number") == R"({"a":0})");
  BOOST_TEST(of_type("bool") == R"({"a":false})");
  BOOST_TEST(of_type("set(string)") == R"({"a":[]})");
  BOOST_TEST(of_type("map(number)") == R"({"a":{}})");
  BOOST_TEST(of_type("any") == R"({"a":null})");
  BOOST_TEST(of_type("tuple([string, bool])") == R"({"a":["",false]})");
  BOOST_TEST(of_type("object({b = string, c = optional(number), d = list(any)})") ==
             R"({"a":{"b":"","d":[]}})");
  BOOST_TEST(example(R"("a":{})") == R"({"a":null})");
}

BOOST_AUTO_TEST_CASE(writes_descriptions_as_comments) {
  BOOST_TEST(example(R"("a":{"type":"number","description":"How many."},"b":{"default":1})") ==
             R"({"//":"a: How many.","a":0,"b":1})");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace example_values_tests
