// SPDX-License-Identifier: BSL-1.0
#include <tfpp/implied_providers.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace implied_providers_tests {

using namespace tfpp;

std::string implied(const std::string& text) {
  Document out;
  out.add(Terraform().block("required_providers", implied_providers(*load(text))));
  return to_json(out, {.layout = Layout::compact});
}
std::string required(const std::string& entries) {
  return R"({"terraform":{"required_providers":{)" + entries + "}}}";
}

BOOST_AUTO_TEST_SUITE(implied_provider_requirements)

BOOST_AUTO_TEST_CASE(finds_providers_in_types_arguments_and_functions) {
  const std::string aws = required(R"("aws":{"source":"hashicorp/aws"})");
  for (const std::string text :
       {R"({"resource":{"aws_vpc":{"a":{},"b":{}}}})", R"({"data":{"aws_vpc":{"a":{}}}})",
        R"({"ephemeral":{"aws_x":{"a":{}}}})", R"({"provider":{"aws":{}}})",
        R"({"resource":{"x_y":{"a":{"provider":"aws.west"}}}})",
        R"({"module":{"m":{"source":"./c","providers":{"x":"aws.west"}}}})",
        R"({"check":{"c":{"data":{"aws_vpc":{"a":{}}},
                          "assert":{"condition":true,"error_message":"m"}}}})",
        R"({"output":{"o":{"value":"a-${provider::aws::arn_parse(1)}"}}})"})
    BOOST_TEST(implied(text) == aws, text);
}

BOOST_AUTO_TEST_CASE(omits_providers_that_are_already_required) {
  BOOST_TEST(implied(R"({"resource":{"terraform_data":{"a":{}}}})") == required(""));
  BOOST_TEST(implied(R"({"terraform":{"required_providers":{"aws":"~> 5.0"}},
                         "resource":{"random_id":{"a":{}},"aws_vpc":{"a":{}}}})") ==
             required(R"("random":{"source":"hashicorp/random"})"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace implied_providers_tests
