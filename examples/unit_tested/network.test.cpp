// SPDX-License-Identifier: BSL-1.0
// Unit tests for a function that builds a configuration. They cover single values, rules for all
// blocks, references, the full output and errors, all without running Terraform.
#define BOOST_TEST_MODULE network
#include "network.hpp"

#include <tfpp/check.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace {

using namespace tfpp;
using namespace tfpp::testing;

const Document everything = network(
    {.name = "${lab}", .zones = {"a", "b", "c"}, .open_to_internet = true, .logs_traffic = true});

}  // namespace

// Check individual blocks and values.
BOOST_AUTO_TEST_CASE(each_zone_has_its_own_address_range) {
  BOOST_TEST(count_is(everything, resources("aws_subnet"), 3));
  BOOST_TEST(
      has_resource(everything, "aws_subnet.c",
                   with("cidr_block", expr_equal("cidrsubnet(aws_vpc.main.cidr_block, 8, 2)")),
                   with("availability_zone", "c"), without("map_public_ip_on_launch")));
  for (const char* subnet : {"aws_subnet.a", "aws_subnet.b", "aws_subnet.c"})
    BOOST_TEST(references(everything, subnet, "aws_vpc.main"));
}

// Check a rule for every resource.
BOOST_AUTO_TEST_CASE(everything_is_tagged_with_the_name) {
  BOOST_TEST(all(everything, resources("aws_*"), with("tags.network", literal("${lab}"))));
}

BOOST_AUTO_TEST_CASE(a_network_is_closed_by_default) {
  const Document closed = network({.name = "lab", .zones = {"a"}});
  BOOST_TEST(none(closed, resources("aws_internet_gateway")));
  BOOST_TEST(has_resource(everything, "aws_internet_gateway.main"));
}

// Check JSON inside a string.
BOOST_AUTO_TEST_CASE(only_the_service_can_assume_the_role) {
  std::string service;
  BOOST_TEST(has_resource(
      everything, "aws_iam_role",
      with("assume_role_policy",
           json_text(superset({{"Statement", elements(superset({
                                                 {"Effect", "Allow"},
                                                 {"Principal", {{"Service", capture(service)}}},
                                             }))}})))));
  BOOST_TEST(service.ends_with(".amazonaws.com"));
}

// Check for errors that need no provider schema, and that the output loads back unchanged.
BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  BOOST_TEST(checks_clean(everything));
  BOOST_TEST(round_trips(everything));
}

// Compare the full output with a file. TFPP_UPDATE_GOLDEN=1 rewrites the file.
BOOST_AUTO_TEST_CASE(a_small_network_matches_the_golden_file) {
  BOOST_TEST(matches_golden(network({.name = "lab", .zones = {"eu-central-1a"}}),
                            std::filesystem::path(__FILE__).parent_path() / "small.tf.json"));
}

// Compare two documents.
BOOST_AUTO_TEST_CASE(opening_a_network_adds_the_gateway_and_nothing_else) {
  Document opened = network({.name = "lab", .zones = {"a", "b"}});
  opened.add(Resource("aws_internet_gateway", "main")
                 .set("vpc_id", resource("aws_vpc", "main").attr("id"))
                 .set("tags", {{"network", "lab"}}));
  const Document open = network({.name = "lab", .zones = {"a", "b"}, .open_to_internet = true});
  BOOST_TEST(diff(opened, open) == no_changes);
}

// With the provider's schemas, a wrong argument fails the test and is reported at its C++ line.
BOOST_AUTO_TEST_CASE(every_argument_exists_in_the_provider) {
  const LoadedSchemas aws =
      load_schemas(std::filesystem::path(__FILE__).replace_filename("schemas.json"));
  BOOST_TEST_REQUIRE(aws.diagnostics().empty(), aws);
  BOOST_TEST(checks_clean(everything, {.schemas = &*aws}));

  const Resource typo = Resource("aws_vpc", "other").set("enable_dns_suport", true);
  const unsigned line = __LINE__ - 1;
  const Diagnostics found = check(Document().add(typo), {.schemas = &*aws});
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].detail.ends_with("Did you mean \"enable_dns_support\"?"));
  BOOST_TEST(found[0].built_at.value().start.line == line);
}

BOOST_AUTO_TEST_CASE(errors_name_the_invalid_zone) {
  const auto names = [](const std::string& what) {
    return [what](const Error& error) {
      return std::string(error.what()).find(what) != std::string::npos;
    };
  };
  BOOST_CHECK_EXCEPTION(network({.name = "lab", .zones = {"a", "a"}}), Error,
                        names("\"a\" is declared twice"));
  BOOST_CHECK_EXCEPTION(network({.name = "lab", .zones = {"1a"}}), Error, names("\"1a\""));
}
