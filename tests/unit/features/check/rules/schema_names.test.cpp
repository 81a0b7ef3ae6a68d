// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_rules_schema_names_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(check_rules_schema_names)

BOOST_AUTO_TEST_CASE(suggests_a_similar_type_or_another_kind_of_block) {
  BOOST_TEST(details(shapes_file("sevrer", R"("x":1)"), {.schemas = &shapes()}) ==
             "The provider hashicorp/shapes has no resource type \"shapes_sevrer\". Did you mean "
             "\"shapes_server\"?\n");
  BOOST_TEST(details(shapes_file("image", ""), {.schemas = &shapes()})
                 .ends_with("change the block type to \"data\".\n"));
  BOOST_TEST(summaries(R"({"data":{"shapes_x":{"a":{}}},"ephemeral":{"shapes_x":{"a":{}}}})") ==
             "Invalid data source; Invalid ephemeral resource");
}

BOOST_AUTO_TEST_CASE(a_version_mismatch_is_the_only_problem) {
  const auto require = [](const std::string& constraint) {
    return R"("terraform":{"required_providers":{"shapes":{"version":")" + constraint + "\"}}}";
  };
  BOOST_TEST(summaries(server(R"("old":1,"disk":1)", require("~> 1.0"))) ==
             "Provider schema has the wrong version");
  BOOST_TEST(summaries(server(R"("old":1)", require("~> 2.0"))) ==
             "Extraneous JSON object property");
}

BOOST_AUTO_TEST_CASE(warns_once_about_a_provider_without_schemas) {
  const std::string text = R"({"resource":{"other_a":{"a":{},"b":{}}}})";
  BOOST_TEST(summaries(text) == "(Provider schema not available)");
  BOOST_TEST(broken_rules(text) == "");
}

BOOST_AUTO_TEST_CASE(the_built_in_provider_needs_no_schemas) {
  BOOST_TEST(broken_rules(R"({"resource":{"terraform_date":{"a":{}}}})") == "unknown-type");
  BOOST_TEST(
      broken_rules(R"({"resource":{"terraform_data":{"a":{"error_message":1,"output":1}}}})") ==
      "unsupported-argument read-only-attribute");
  BOOST_TEST(broken_rules(R"({"data":{"terraform_remote_state":{"a":{"config":1}}}})") ==
             "remote-state missing-argument");
  const std::string store = R"({"resource":{"terraform_data":{"a":{"store":{"input":1}}}}})";
  BOOST_TEST(broken_rules(store) == "");
  BOOST_TEST(broken_rules(store, for_terraform(15)) == "unsupported-argument");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_schema_names_tests
