// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/planned_types.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_planned_values_tests {

using namespace tfpp_test;

const std::string variables =
    R"~({"variable":{"l":{"type":"list(string)"},"s":{"type":"string"},"a":{},"b":{"type":"bool"}},)~";

std::string value(const std::string& text) {
  return broken_rules(variables + R"("output":{"o":{"value":")" + text + "\"}}}");
}
std::string condition(const std::string& text) {
  return broken_rules(variables + R"("output":{"o":{"value":1,"precondition":{"condition":")" +
                      text + R"(","error_message":"x"}}}})");
}

BOOST_AUTO_TEST_SUITE(check_planned_values)

BOOST_AUTO_TEST_CASE(templates_cannot_contain_lists) {
  BOOST_TEST(value("a ${var.l}") == "plan-type-mismatch");
  BOOST_TEST(value("a ${toset(var.l)}") == "plan-type-mismatch");
  BOOST_TEST(value("a ${var.s}${var.a}${length(var.l)}") == "");
  BOOST_TEST(value("${var.l}") == "");
  BOOST_TEST(broken_rules(variables + R"("locals":{"a":["a ${var.l}"]}})") == "plan-type-mismatch");
}

BOOST_AUTO_TEST_CASE(skips_values_that_may_be_unknown_in_a_plan) {
  BOOST_TEST(value("a ${split(\\\"-\\\", timestamp())}") == "");
  BOOST_TEST(value("${try(\\\"a ${var.l}\\\", 1)}") == "");
}

BOOST_AUTO_TEST_CASE(an_output_precondition_must_be_convertible_to_bool) {
  BOOST_TEST(condition("${var.s} == 1") == "plan-type-mismatch");
  BOOST_TEST(condition("${length(var.l)}") == "plan-type-mismatch");
  BOOST_TEST(condition("t${var.s}") == "");
  BOOST_TEST(condition("${var.s}") == "");
  BOOST_TEST(condition("${var.b}") == "");
  BOOST_TEST(condition("${var.a}") == "");
}

BOOST_AUTO_TEST_CASE(checks_resources_that_certainly_have_instances) {
  const auto resource = [](const std::string& body) {
    return broken_rules(variables + R"("resource":{"terraform_data":{"a":{},"b":{)" + body +
                        "}}}}");
  };
  BOOST_TEST(resource(R"("input":{"k":"a ${var.l}"})") == "plan-type-mismatch");
  BOOST_TEST(resource(R"("input":"a ${terraform_data.a}")") == "plan-type-mismatch");
  BOOST_TEST(resource(R"("input":"a ${terraform_data.a.id}")") == "");
  BOOST_TEST(resource(R"("count":"${var.a}","input":"a ${var.l}")") == "");
  BOOST_TEST(resource(R"("count":"${var.a} + 1")") == "plan-type-mismatch");
  BOOST_TEST(resource(R"("count":"${var.a}0")") == "");
  BOOST_TEST(resource(R"("lifecycle":{"precondition":)"
                      R"({"condition":"!${var.b}","error_message":"x"}})") == "plan-type-mismatch");
}

BOOST_AUTO_TEST_CASE(follows_local_values) {
  BOOST_TEST(broken_rules(variables + R"("locals":{"a":"${var.l}","b":"a ${local.a}"}})") ==
             "plan-type-mismatch");
  BOOST_TEST(broken_rules(R"~({"locals":{"a":"${split(\"-\",uuid())}","b":"a ${local.a}"}})~") ==
             "");
}

BOOST_AUTO_TEST_CASE(a_validation_must_be_convertible_to_bool) {
  BOOST_TEST(broken_rules(R"({"variable":{"v":{"validation":)"
                          R"({"condition":"${var.v} > 1","error_message":"x"}}}})") ==
             "plan-type-mismatch");
}

BOOST_AUTO_TEST_CASE(a_module_argument_must_be_convertible_to_the_type_of_its_variable) {
  const auto passed_to = [](const std::string& type) {
    return checked(
        {{"main.tf.json", variables + R"("module":{"m":{"source":"./c","x":"${var.s} GB"}}})"},
         {"c/main.tf.json", R"({"variable":{"x":{"type":")" + type + "\"}}}"}});
  };
  BOOST_TEST(passed_to("number").find("plan-type-mismatch: Invalid value for input variable") !=
             std::string::npos);
  BOOST_TEST(passed_to("string") == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_planned_values_tests
