// SPDX-License-Identifier: BSL-1.0
// Unit tests of the function in network.hpp: predicates on its blocks, and a golden file. None of
// them runs Terraform. Link `tfpp::compiled_library` and `Boost::unit_test_framework`.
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

const std::filesystem::path here = std::filesystem::path(__FILE__).parent_path();

Document everything() {
  return network(
      {.name = "lab", .zones = {"a", "b", "c"}, .open_to_internet = true, .logs_traffic = true});
}

}  // namespace

// Start with this test. With the provider's schemas, a misspelled argument fails it at its C++
// line.
BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  const LoadedSchemas aws = load_schemas(here / "schemas.json");
  BOOST_TEST_REQUIRE(aws.diagnostics().empty(), aws);
  BOOST_TEST(checks_clean(everything(), {.schemas = &*aws}));
}

// Predicates test the blocks as they are written. A failure names the closest block.
BOOST_AUTO_TEST_CASE(each_zone_has_a_private_subnet) {
  const Document doc = everything();
  BOOST_TEST(count_is(doc, resources("aws_subnet"), 3));
  BOOST_TEST(has_resource(doc, "aws_subnet.c", with("availability_zone", "c"),
                          without("map_public_ip_on_launch")));
  BOOST_TEST(references(doc, "aws_subnet.c", "aws_vpc.main"));
}

// `all` and `none` state a rule, which also covers the resources that you add later.
BOOST_AUTO_TEST_CASE(everything_is_tagged_with_the_name) {
  BOOST_TEST(all(everything(), resources("aws_*"), with("tags.network", "lab")));
}

BOOST_AUTO_TEST_CASE(a_network_is_closed_by_default) {
  BOOST_TEST(none(network({.name = "lab", .zones = {"a"}}), resources("aws_internet_gateway")));
  BOOST_TEST(has_resource(everything(), "aws_internet_gateway.main"));
}

// Matchers look inside a JSON policy.
BOOST_AUTO_TEST_CASE(only_the_service_can_assume_the_role) {
  const Matcher statement =
      superset({{"Principal", exactly({{"Service", "vpc-flow-logs.amazonaws.com"}})}});
  const Matcher policy = json_text(superset({{"Statement", elements(statement)}}));
  BOOST_TEST(has_resource(everything(), "aws_iam_role", with("assume_role_policy", policy)));
}

// A golden file shows reviewers every change of the output. TFPP_UPDATE_GOLDEN=1 rewrites it.
BOOST_AUTO_TEST_CASE(a_small_network_matches_the_golden_file) {
  const Document doc = network({.name = "lab", .zones = {"eu-central-1a"}});
  BOOST_TEST(matches_golden(doc, here / "small.tf.json"));
}

BOOST_AUTO_TEST_CASE(a_repeated_zone_is_an_error) {
  const auto names_the_zone = [](const Error& error) {
    return std::string(error.what()).find("\"a\" is declared twice") != std::string::npos;
  };
  BOOST_CHECK_EXCEPTION(network({.name = "lab", .zones = {"a", "a"}}), Error, names_the_zone);
}
