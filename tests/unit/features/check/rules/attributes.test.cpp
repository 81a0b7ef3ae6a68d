// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_rules_attributes_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* wrong_type = "Incorrect attribute value type";
constexpr const char* variables =
    R"j("variable":{"any":{},"list":{"type":"list(bool)"},"e":{"ephemeral":true}})j";

std::string in_server(const std::string& body) { return summaries(server(body, variables)); }
std::string in_gateway(const std::string& body) {
  return summaries(shapes_file("gateway", body, variables));
}

BOOST_AUTO_TEST_SUITE(check_rules_attributes)

BOOST_AUTO_TEST_CASE(converts_as_terraform_does) {
  BOOST_TEST(
      in_server(
          R"("size":"8","public":"true","zones":"${var.list}","tags":"${var.any}","groups":null)") ==
      "");
  for (const char* body :
       {R"("size":"large")", R"("zones":"a")", R"("size":"${var.list}")", R"("tags":{"//":[]})",
        R"("ingress":[{"port":1}])", R"("for_each":{},"zones":"${each.key}")"})
    BOOST_TEST(in_server(body) == wrong_type, body);
}

BOOST_AUTO_TEST_CASE(checks_inside_nested_attributes) {
  BOOST_TEST(in_gateway(R"("named":{"a":{"port":1,"checks":[{"path":"/"}]}})") == "");
  BOOST_TEST(in_gateway(R"("named":{"a":{"port":1,"checks":[{}]}})") == wrong_type);
  BOOST_TEST(in_gateway(R"("listeners":[{"port":1,"lable":"a"}])") == "(Attribute is ignored)");
  BOOST_TEST(in_gateway(R"("main":{"port":1,"state":"a"})") ==
             "Value for unconfigurable attribute");
}

BOOST_AUTO_TEST_CASE(rejects_read_only_attributes_unless_they_are_null) {
  BOOST_TEST(in_server(R"("id":"a")") == "Value for unconfigurable attribute");
  BOOST_TEST(in_server(R"("id":null)") == "");
}

BOOST_AUTO_TEST_CASE(ephemeral_values_fit_only_write_only_attributes) {
  BOOST_TEST(in_server(R"("password_wo":"${var.e}")") == "");
  BOOST_TEST(in_server(R"("boot":{"tags":{"a":"${var.e}"}})") == "Invalid use of ephemeral value");
  BOOST_TEST(in_gateway(R"("main":{"port":1,"secret":"${var.e}"})") == "");
  BOOST_TEST(in_gateway(R"("main":{"port":"${var.e}"})") == "Invalid use of ephemeral value");
  BOOST_TEST(summaries(server(R"("password_wo":"a")"), for_terraform(10)) ==
             "Write-only Attribute Not Allowed");
}

BOOST_AUTO_TEST_CASE(warns_about_deprecations_and_about_secrets_without_showing_them) {
  BOOST_TEST(in_server(R"("flavor":"a","floppy":{})") ==
             "(Argument is deprecated); (Argument is deprecated)");
  BOOST_TEST(in_server(R"("password":"${var.any}")") == "");
  const Diagnostics found = check(load(server(R"("password":"hunter2")")), {.schemas = &shapes()});
  BOOST_TEST(found[0].violates(rules::sensitive_argument));
  BOOST_TEST(found.text().find("hunter2") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(checks_the_arguments_and_results_of_provider_functions) {
  const auto calling = [](const std::string& call) {
    return summaries(server(R"("size":"${provider::shapes::)" + call + "}\"",
                            R"("terraform":{"required_providers":{"shapes":{}}})"));
  };
  BOOST_TEST(calling("parse(1).port") == "");
  BOOST_TEST(calling("parse(1).prot") == "Unsupported attribute");
  BOOST_TEST(calling("parse([]).port") == "Invalid function argument");
  BOOST_TEST(calling("parse()") == "Not enough function arguments");
  BOOST_TEST(calling("prase(1)") == "Unknown provider function");
  BOOST_TEST(calling("upper(true, 1, null)") == wrong_type);
}

BOOST_AUTO_TEST_CASE(checks_the_identity_of_an_import) {
  const auto importing = [](const std::string& identity) {
    return summaries(
        server("", R"("import":{"to":"shapes_server.a","identity":)" + identity + "}"));
  };
  BOOST_TEST(importing(R"({"name":"a"})") == "");
  BOOST_TEST(importing(R"({"zone":"a"})") == "Incorrect value type");
  BOOST_TEST(importing("null") == "Invalid import identity argument");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_attributes_tests
