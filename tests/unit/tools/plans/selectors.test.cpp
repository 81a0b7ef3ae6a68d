// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_selectors_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;
using tfpp_test::result_of;
using tfpp_test::says;

constexpr const char* zones = R"(
  data "a_zones" "z" {
    for_each = toset(["up", "down"])
    state    = each.key
  })";

BOOST_AUTO_TEST_SUITE(plan_selectors)

BOOST_AUTO_TEST_CASE(data_sources_have_their_evaluated_arguments) {
  const Plan plan = plan_of(zones, {.schemas = plan_schemas()});
  BOOST_TEST(count_is(plan, data_sources("a_zones.z"), 2));
  BOOST_TEST(all(plan, data_sources(), with("state", one_of("up", "down"))));
  BOOST_TEST(says(none(plan, data_sources("a_zones"), with("state", "down")).message(),
                  {R"(found data.a_zones.z["down"])"}));
  BOOST_TEST(none(plan, data_sources("a_zones"), with("stat", "down")).undecided());
  BOOST_TEST(none(plan, data_sources("a_zoens"), with("state", "down")).undecided());
  BOOST_TEST(none(plan, resources()).undecided());
  BOOST_TEST(plan.changes.empty());
}

BOOST_AUTO_TEST_CASE(data_sources_that_were_not_planned_cannot_tell) {
  for (const char* text :
       {R"(module "m" { source = "acme/m/a" })",
        "data \"a_b\" \"c\" {}\ndata \"a_zones\" \"z\" { count = data.a_b.c.size }"})
    BOOST_TEST(none(plan_of(text), data_sources("a_zones"), with("state", "down")).undecided());
}

BOOST_AUTO_TEST_CASE(a_real_plan_has_data_sources_in_its_changes_and_its_state) {
  const Plan plan = parse_plan(R"({"resource_changes": [
      {"address": "data.a_b.late", "mode": "data", "type": "a_b", "name": "late",
       "change": {"actions": ["read"], "after": {"n": 1}}}],
    "prior_state": {"values": {"root_module": {"resources": [
      {"address": "data.a_b.late", "mode": "data", "type": "a_b", "name": "late", "values": {"n": 0}},
      {"address": "data.a_b.now", "mode": "data", "type": "a_b", "name": "now", "values": {"n": 2}}
    ]}}}})");
  BOOST_TEST(count_is(plan, data_sources("a_b"), 2, with("n", at_least(1))));
  BOOST_TEST(none(plan, data_sources("a_b"), with("n", 0)));
  BOOST_TEST(says(none(plan, creates("a_b"), with("n", 1)).message(), {"use data_sources"}));
}

BOOST_AUTO_TEST_CASE(a_guard_says_if_its_type_is_a_data_source) {
  const Expectation down = with("state", "down");
  for (const Verdict& verdict :
       {none(plan_of(zones), creates("a_zones"), down),
        none(plan_of(zones, {.schemas = plan_schemas()}), creates("a_zones"), down),
        none(*load(zones, {.name = "main.tf"}), resources("a_zones"), down)})
    BOOST_TEST(says(verdict.message(), {"a data source", "use data_sources"}));
}

BOOST_AUTO_TEST_CASE(having_keeps_the_types_with_an_attribute) {
  const std::string text = "resource \"a_vm\" \"v\" { size = 1 }\nresource \"a_new\" \"n\" {}\n";
  const Plan plan = plan_of(text, {.schemas = plan_schemas()});
  BOOST_TEST(all(plan, creates().having("size"), with("size", 1)));
  BOOST_TEST(result_of(all(plan, creates().having("mode"), with("mode"))) == "fails");
  BOOST_TEST(none(plan, creates().having("sise"), with("size", 1)).undecided());
  BOOST_TEST(all(plan_of(text), creates().having("size"), with("size")).undecided());
  BOOST_TEST(all(*load(text, {.name = "main.tf", .schemas = plan_schemas()}),
                 resources().having("size"), with("size", 1)));
}

BOOST_AUTO_TEST_CASE(having_also_applies_to_what_a_plan_leaves_out) {
  const Plan plan = plan_of(R"(
    resource "a_vm" "v" { size = 1 }
    resource "a_new" "n" { count = length(a_vm.v.nics) })",
                            {.schemas = plan_schemas()});
  BOOST_TEST(all(plan, creates().having("size"), with("size", 1)));
  BOOST_TEST(none(plan, creates().having("mode"), without("mode")).undecided());
  BOOST_TEST(says(creates(plan, "a_vm", with("nics[0].port", 1)).message(),
                  {"nics is unknown: the provider computes it"}));
}

BOOST_AUTO_TEST_CASE(a_resource_that_was_not_planned_hides_no_data_source) {
  const Plan plan = plan_of(std::string(zones) + R"(
    resource "a_vm" "v" {}
    resource "a_new" "n" { count = length(a_vm.v.nics) })",
                            {.schemas = plan_schemas()});
  BOOST_TEST(!plan.is_complete);
  BOOST_TEST(none(plan, data_sources(), with("state", "gone")));
  BOOST_TEST(says(none(plan, data_sources("*_zoens")).message(), {"no known type matches"}));
}

BOOST_AUTO_TEST_CASE(equal_blocks_of_a_set_do_not_suggest_a_dynamic_block) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_b": {"block": {"block_types": {
      "copy": {"nesting_mode": "set", "block": {"attributes": {
        "zone": {"type": "string", "required": true},
        "key": {"type": "string", "optional": true, "computed": true}}}}}}}}}}})");
  Plan plan = parse_plan(R"({"resource_changes": [{"address": "a_b.c", "type": "a_b",
      "change": {"actions": ["create"], "after": {"copy": [{"zone": "x"}]},
                 "after_unknown": {"copy": [{"key": true}]}}}],
    "configuration": {"root_module": {"resources": [{"address": "a_b.c", "expressions": {
      "copy": [{"zone": {"constant_value": "x"}}, {"zone": {"constant_value": "x"}}]}}]}}})");
  plan.schemas = schemas;
  BOOST_TEST(none(plan, creates(), with("copy[0].key")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_selectors_tests
