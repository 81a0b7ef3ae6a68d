// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_output_predicates_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::says;

BOOST_AUTO_TEST_SUITE(plan_output_predicates)

BOOST_AUTO_TEST_CASE(have_three_outcomes) {
  const Plan plan = plan_of(R"(
    module "m" { source = "acme/db/aws" }
    output "net" { value = { name = "n", id = module.m.id } }
    output "nothing" { value = null }
    output "policy" { value = "{\"Effect\": \"Allow\"}" })");
  BOOST_TEST(has_output(plan, "net", with("value.name", "n")));
  BOOST_TEST(has_output(plan, "net", with("value.id", unknown())));
  BOOST_TEST(has_output(plan, "net", with("value.id", known_after_apply())).undecided());
  BOOST_TEST(output_is(plan, "nothing", nullptr));
  BOOST_TEST(output_is(plan, "policy", json_text({{"Effect", "Allow"}})));
  BOOST_TEST(count_is(plan, planned_outputs("n*"), 2));
  BOOST_TEST(all(plan, planned_outputs(), with("sensitive", false)));
  BOOST_TEST(has_output(plan, "net", with("value.id", "x")).undecided());
  const Verdict wrong = has_output(plan, "net", with("value.name", "x"));
  BOOST_TEST(!wrong.undecided());
  BOOST_TEST(says(wrong.message(), {"output.net", R"(value.name: expected "x", found "n")"}));
  BOOST_TEST(says(has_output(plan, "ne").message(), {"no output \"ne\"; the plan has output.net"}));
  BOOST_TEST(says(has_output(plan_of(""), "x").message(), {"the plan has no outputs"}));
  BOOST_TEST(has_output(plan_of("output \"o\" { value = var.x }"), "o").undecided());
}

BOOST_AUTO_TEST_CASE(hide_secrets_and_skip_removed_outputs) {
  const Plan plan = parse_plan(R"({"format_version": "1.2", "complete": true, "output_changes": {
    "key": {"actions": ["update"], "before": "old", "after": "s3cr3t", "after_sensitive": true},
    "old": {"actions": ["delete"], "before": 1, "after": null}}})");
  BOOST_TEST(has_output(plan, "key", with("value", "s3cr3t"), with("sensitive", true)));
  const std::string message = output_is(plan, "key", "s3cr3t!").message();
  BOOST_TEST(says(message, {"found (sensitive)"}));
  BOOST_TEST(message.find("s3cr3t\"") == std::string::npos);
  BOOST_TEST(none(plan, planned_outputs("old")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_output_predicates_tests
