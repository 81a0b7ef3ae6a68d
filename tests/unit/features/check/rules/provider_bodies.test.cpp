// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_rules_provider_bodies_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* extraneous = "Extraneous JSON object property";

std::string generated(const std::string& type, const std::string& for_each,
                      const std::string& content, const std::string& more = "") {
  return summaries(server(R"("dynamic":{")" + type + R"(":{"for_each":)" + for_each +
                              R"(,"content":{)" + content + "}" + more + "}}",
                          R"("variable":{"v":{}})"));
}

BOOST_AUTO_TEST_SUITE(check_rules_provider_bodies)

BOOST_AUTO_TEST_CASE(reports_unknown_and_missing_names_at_every_depth) {
  BOOST_TEST(details(server(R"("disk":{"sise":1})"), {.schemas = &shapes()}) ==
             "The block \"disk\" has no argument or nested block \"sise\". Did you mean \"size\"?\n"
             "The block \"disk\" requires the argument \"size\", but it is not set.\n");
  BOOST_TEST(details(server(R"("cuont":1)"), {.schemas = &shapes()})
                 .ends_with("Did you mean \"count\"?\n"));
  BOOST_TEST(summaries(server(R"("disk":"${[]}")")) == "Incorrect JSON value type");
  BOOST_TEST(summaries(server(R"("disk":{"size":null})")) == "(Missing required argument)");
  BOOST_TEST(summaries(shapes_file("legacy", "")) ==
             "(Deprecated Resource); (Missing required argument)");
}

BOOST_AUTO_TEST_CASE(a_repeated_unknown_key_has_the_summary_of_a_single_one) {
  BOOST_TEST(summaries(server(R"("dsik":{},"dsik":{})")) ==
             std::string(extraneous) + "; " + extraneous);
}

BOOST_AUTO_TEST_CASE(counts_blocks) {
  BOOST_TEST(summaries(shapes_file("cluster", R"("node":{},"leader":{})")) ==
             "Insufficient node blocks");
  BOOST_TEST(summaries(shapes_file("cluster", R"("node":[{},{}])")) == "Missing leader block");
  BOOST_TEST(summaries(server(R"("boot":{},"boot":{})")) == "Too many boot blocks");
  BOOST_TEST(summaries(server(R"("limits":[{},{}])")) == "Duplicate limits block");
  BOOST_TEST(summaries(server(R"("setting":[{"a":{}},{"a":{}}])")) == "Duplicate setting block");
}

BOOST_AUTO_TEST_CASE(expands_dynamic_blocks_whose_elements_are_known) {
  BOOST_TEST(generated("boot", "[1]", R"("size":"${boot.value}")") == "");
  BOOST_TEST(generated("boot", "[1,2]", "") == "Too many boot blocks");
  BOOST_TEST(generated("disk", R"({"a":1,"b":2})", R"("size":"${disk.key}")") ==
             "Incorrect attribute value type");
  BOOST_TEST(generated("disk", "1", "") == "Invalid dynamic for_each value");
}

BOOST_AUTO_TEST_CASE(only_warns_about_what_terraform_skips_in_dynamic_blocks) {
  BOOST_TEST(generated("boot", R"("${var.v}")", R"("size":[])") ==
             "(Incorrect attribute value type)");
  BOOST_TEST(generated("boot", R"("${var.v}")", R"("no":1)") == extraneous);
  BOOST_TEST(generated("boot", "[]", R"("no":1)") == "(Extraneous JSON object property)");
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_may_stand_only_for_lists_of_objects) {
  BOOST_TEST(generated("ingress", "[1]", R"("port":1)") == "");
  BOOST_TEST(generated("tags", "[1]", "") == "Unsupported block type");
  BOOST_TEST(generated("dsik", "[1]", "") == "Unsupported block type");
}

BOOST_AUTO_TEST_CASE(a_reserved_name_without_a_block_is_ignored) {
  BOOST_TEST(tfpp_test::summaries(tfpp_test::server(R"("locals":[])")) == "");
  BOOST_TEST(tfpp_test::summaries(tfpp_test::server(R"("locals":{})")) != "");
}

BOOST_AUTO_TEST_CASE(dynamic_labels_cannot_depend_on_variables) {
  BOOST_TEST(generated("setting", R"("${var.v}")", "", R"(,"labels":["${setting.key}"])") ==
             "Invalid dynamic block label");
  BOOST_TEST(generated("setting", "[1]", "", R"(,"labels":["a${var.v}"])") ==
             "Invalid dynamic block label");
  BOOST_TEST(generated("setting", R"({"a":"${var.v}"})", "", R"(,"labels":["${setting.key}"])") ==
             "");
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_need_as_many_labels_as_their_type) {
  BOOST_TEST(generated("setting", "[1,2]", "", R"(,"labels":["${setting.key}"])") == "");
  BOOST_TEST(generated("setting", "[1,2]", "", R"(,"labels":["a"])") == "Duplicate setting block");
  BOOST_TEST(generated("setting", "[1]", "") == "Missing required argument");
  BOOST_TEST(generated("setting", "[1]", "", R"(,"labels":[])") ==
             "Insufficient dynamic block labels");
  BOOST_TEST(generated("setting", "[1]", "", R"(,"labels":["a","b"])") ==
             "Extraneous dynamic block label");
  BOOST_TEST(generated("setting", "[1]", "", R"(,"labels":[null])") ==
             "Invalid dynamic block label");
  BOOST_TEST(generated("boot", "[1]", "", R"(,"labels":["a"])") == extraneous);
}

BOOST_AUTO_TEST_CASE(merges_the_escape_block) {
  BOOST_TEST(summaries(shapes_file("server", R"("_":{"name":"n"})")) == "");
  BOOST_TEST(summaries(server(R"("_":{"name":"m"})")) == "Duplicate argument");
}

BOOST_AUTO_TEST_CASE(checks_provider_configurations_unless_they_are_empty) {
  BOOST_TEST(summaries(server("", R"("provider":{"shapes":{}})")) == "");
  BOOST_TEST(summaries(server("", R"("provider":{"shapes":{"retry":{}}})")) ==
             "Missing required argument");
  BOOST_TEST(summaries(R"({"provider":{"shapes":{"retry":{}}}})") == "(Missing required argument)");
}

BOOST_AUTO_TEST_CASE(checks_actions_lists_and_data_sources_in_checks) {
  BOOST_TEST(
      summaries(
          R"({"action":{"shapes_restart":{"a":{"config":{"server":"s","wait":{"no":1}}}}}})") ==
      extraneous);
  BOOST_TEST(summaries(R"({"action":{"shapes_restart":{"a":{}}}})") == "Missing required argument");
  BOOST_TEST(
      summaries(
          R"({"check":{"c":{"data":{"shapes_image":{"a":{}}},"assert":{"condition":"${data.shapes_image.a.no}","error_message":"m"}}}})") ==
      "Missing required argument; Unsupported attribute");
  BOOST_TEST(
      checked({{"a.tfquery.json",
                R"({"list":{"shapes_server":{"a":{"provider":"shapes","config":{"zone":[]}}}}})"}},
              {.schemas = &shapes()})
          .ends_with("Incorrect attribute value type\n"));
}

BOOST_AUTO_TEST_CASE(applies_overrides_and_follows_local_modules) {
  const CheckOptions options{.schemas = &shapes()};
  BOOST_TEST(check_folder({{"main.tf.json", server(R"("no":1)")}, {"override.tf.json", server("")}},
                          options)
                 .at(0)
                 .starts_with("warning "));
  BOOST_TEST(checked({{"main.tf.json", server(R"("size":[],"boot":{})")},
                      {"override.tf.json", shapes_file("server", R"("size":1,"boot":{})")}},
                     options) == "");
  BOOST_TEST(
      checked({{"main.tf.json", server("")}, {"override.tf.json", server(R"("size":[])")}}, options)
          .starts_with("override.tf.json:1:"));
  BOOST_TEST(checked({{"main.tf.json", R"({"module":{"m":{"source":"./m"}}})"},
                      {"m/m.tf.json", server(R"("boot":{"no":1})")}},
                     options)
                 .starts_with("m.tf.json:1:"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_provider_bodies_tests
