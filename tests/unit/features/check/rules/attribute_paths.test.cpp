// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_rules_attribute_paths_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string reading(const std::string& steps, const std::string& body = "") {
  return summaries(server(body, R"("locals":{"l":"${try(shapes_server.a)" + steps + R"(, 1)}"})"));
}

BOOST_AUTO_TEST_SUITE(check_rules_attribute_paths)

BOOST_AUTO_TEST_CASE(accepts_paths_that_the_schema_has) {
  for (const char* steps : {"", ".tags.any", ".disk[0].backup.0.days", ".setting.k.value",
                            ".limits.cpu", ".network[*].subnet", ".addresses[0].ip"})
    BOOST_TEST(reading(steps) == "", steps);
}

BOOST_AUTO_TEST_CASE(rejects_other_paths_even_inside_try) {
  for (const char* steps : {".no", ".disk[0].no", ".addresses[0].no", ".name.no"})
    BOOST_TEST(reading(steps) == "Unsupported attribute", steps);
  BOOST_TEST(reading("[0].no", R"("count":1)") == "Unsupported attribute");
  BOOST_TEST(reading(".disk.size") == "Invalid operation");
  BOOST_TEST(reading(".network[0]") == "Cannot index a set value");
  BOOST_TEST(reading(".timeouts[0]") == "Invalid index operation");
  BOOST_TEST(reading(".groups[0]") == "Invalid index");
  BOOST_TEST(reading(".count") == "Invalid resource count attribute");
  BOOST_TEST(reading(".flavor") == "(Deprecated attribute)");
}

BOOST_AUTO_TEST_CASE(checks_self_and_ignore_changes) {
  BOOST_TEST(summaries(server(R"("provisioner":{"local-exec":{"command":"${self.no}"}})")) ==
             "Unsupported attribute");
  BOOST_TEST(summaries(server(R"("lifecycle":{"ignore_changes":["tags.a","disk[0].no"]})")) ==
             "Unsupported attribute");
  BOOST_TEST(summaries(server(R"("lifecycle":{"ignore_changes":["id"]})")) ==
             "(Redundant ignore_changes element)");
}

BOOST_AUTO_TEST_CASE(a_wrong_trigger_is_a_warning_because_the_first_plan_accepts_it) {
  const std::string text = server(R"("lifecycle":{"replace_triggered_by":["terraform_data.t.no"]})",
                                  R"("resource":{"terraform_data":{"t":{}}})");
  BOOST_TEST(summaries(text) == "(Unsupported attribute)");
  BOOST_TEST(summaries(text, for_terraform(15)) == "(Unsupported attribute)");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_attribute_paths_tests
