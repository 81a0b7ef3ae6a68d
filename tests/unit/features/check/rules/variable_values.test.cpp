// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_variable_values_tests {

using namespace tfpp;
using tfpp_test::check_folder;
using tfpp_test::Findings;

BOOST_AUTO_TEST_SUITE(check_variable_values)

BOOST_AUTO_TEST_CASE(values_must_belong_to_root_module_variables) {
  const tfpp_test::Files files = {
      {"main.tf.json", R"({"variable": {"image": {}}})"},
      {"terraform.tfvars.json", "{\"//\": 1, \"image\": 2,\n\"imag\\u0065e\": {\"a\": 1}}"},
      {"x.auto.tfvars.json", R"({"image": "${x}"})"}};
  BOOST_TEST(check_folder(files) ==
             Findings{"warning terraform.tfvars.json:2 Value for undeclared variable"});
  const Diagnostics found = tfpp_test::check_folder_fully(files);
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].rule == "undeclared-variable-value");
  BOOST_TEST(found[0].range.start.column == 1U);
  BOOST_TEST(found[0].detail ==
             "The root module has no variable \"imagee\", so the value has no "
             "effect. Did you mean \"image\"?");
}

BOOST_AUTO_TEST_CASE(native_files_may_declare_the_variables) {
  BOOST_TEST(check_folder({{"main.tf", "variable \"a\" {}\n"},
                           {"terraform.tfvars.json", R"({"a": 1})"}}) == Findings{});
}

BOOST_AUTO_TEST_CASE(rejects_values_that_look_like_declarations) {
  const auto of = [](const std::string& values) {
    return tfpp_test::checked({{"main.tf.json", R"({"variable":{"variable":{"default":1}}})"},
                               {"terraform.tfvars.json", R"({"variable":)" + values + "}"}});
  };
  const std::string rejected =
      "terraform.tfvars.json:1:2 variable-declaration-in-values: "
      "Variable declaration in .tfvars file\n";
  for (const std::string values : {R"({"a":{"default":1}})", R"([{"a":{}}])", R"({"a":{},"b":1})",
                                   R"({"a":[{}]})", R"([{"a":{}},{}])", R"({"a b":{}})"})
    BOOST_TEST(of(values) == rejected, values);
  for (const std::string values : {R"("x")", R"({"a":1})", "[]", "{}", "null", R"({"a":null})",
                                   R"({"a":[]})", "[{}]", R"([{"a":1}])", "[1]"})
    BOOST_TEST(of(values) == "", values);
}

BOOST_AUTO_TEST_CASE(values_must_fit_their_variables) {
  const auto findings_for = [](const std::string& variable, const std::string& value) {
    return check_folder({{"main.tf.json", R"({"variable": {"v": )" + variable + "}}"},
                         {"terraform.tfvars.json", "{\n\"v\": " + value + "}"}});
  };
  const auto problem = [](const std::string& summary) {
    return Findings{"terraform.tfvars.json:2 " + summary};
  };
  const Findings rejected = problem("Invalid value for input variable");
  BOOST_TEST(findings_for(R"({"type": "number"})", "\"5\"") == Findings{});
  BOOST_TEST(findings_for(R"({"type": "number"})", "\"x\"") == rejected);
  BOOST_TEST(findings_for(R"~({"type": "list(list(any))"})~", "[[1], [[1]]]") == rejected);
  BOOST_TEST(findings_for(R"~({"type": "object({a = string})"})~", R"({"b": "x"})") == rejected);
  BOOST_TEST(findings_for(R"({"type": "number", "nullable": false})", "null") ==
             problem("Required variable not set"));
  BOOST_TEST(findings_for(R"({"type": "number", "nullable": false, "default": 1})", "null") ==
             Findings{});
  BOOST_TEST(findings_for(R"({"validation": {"condition": "${var.v > 5}", "error_message": "no"}})",
                          "1") == problem("Invalid value for variable"));
  // Strings in these files are literal.
  BOOST_TEST(findings_for(R"({"type": "string"})", "\"${x\"") == Findings{});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_variable_values_tests
