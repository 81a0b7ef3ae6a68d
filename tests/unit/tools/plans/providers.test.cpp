// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace planned_providers_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::aws_schemas;
using tfpp_test::plan_of;
using tfpp_test::result_of;
using tfpp_test::says;

constexpr const char* two_providers = R"(
  locals { tags = { Owner = "web" } }
  provider aws {
    default_tags { tags = merge(local.tags, { Env = "prod" }) }
  }
  provider aws {
    alias  = "west"
    region = "us-${lower("WEST")}-2"
  }
  resource aws_s3_bucket b {})";

BOOST_AUTO_TEST_SUITE(planned_providers)

BOOST_AUTO_TEST_CASE(a_plan_has_the_evaluated_arguments_of_each_configuration) {
  for (const Schemas* schemas : {aws_schemas(), static_cast<const Schemas*>(nullptr)}) {
    const Plan plan = plan_of(two_providers, {.schemas = schemas});
    BOOST_TEST(count_is(plan, providers("aws"), 2));
    BOOST_TEST(has(plan, providers("aws"),
                   with("default_tags.tags", {{"Owner", "web"}, {"Env", "prod"}})));
    BOOST_TEST(all(plan, providers("aws.west"), with("region", "us-west-2")));
    const Verdict tagged = all(plan, providers("aws"), with("default_tags.tags.Owner"));
    BOOST_TEST(result_of(tagged) == "fails");
    BOOST_TEST(says(tagged.message(), {"provider.aws.west"}));
    BOOST_TEST(result_of(none(plan, providers("west"))) == "cannot tell");
  }
}

BOOST_AUTO_TEST_CASE(a_schema_finds_a_misspelled_argument) {
  const Plan plan = plan_of(two_providers, {.schemas = aws_schemas()});
  BOOST_TEST(says(none(plan, providers("aws"), with("regoin", "x")).message(), {"region"}));
}

BOOST_AUTO_TEST_CASE(a_called_module_counts_if_it_has_a_provider_block) {
  const Plan plan = tfpp_test::plan_of_files(
      {{"main.tf", "module a { source = \"./a\" }\nmodule b { source = \"./b\" }"},
       {"a/main.tf", "provider aws { region = \"x\" }"},
       {"b/main.tf", "provider aws {}"}});
  BOOST_TEST(says(none(plan, providers()).message(), {"found module.a.provider.aws"}));
  BOOST_TEST(count_is(plan, providers(), 2));
}

BOOST_AUTO_TEST_CASE(an_error_in_an_unused_configuration_fails_no_plan) {
  BOOST_TEST(
      plan_of("variable v { default = [] }\nprovider aws { region = var.v[length(var.v)] }").ok);
}

BOOST_AUTO_TEST_CASE(a_login_stays_hidden) {
  const Plan plan =
      plan_of("variable v { ephemeral = true }\nprovider p {\nuser = var.v\nauth = \"quince\"\n}",
              {.variables = {{"v", "quince2"}}});
  for (const char* path : {"user", "auth"})
    BOOST_TEST(says(has(plan, providers("p"), with(path, "x")).message(), {"found (sensitive)"}));
}

BOOST_AUTO_TEST_CASE(a_plan_of_terraform_cannot_tell) {
  BOOST_TEST(none(parse_plan(R"({"resource_changes": []})"), providers("aws")).undecided());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace planned_providers_tests
