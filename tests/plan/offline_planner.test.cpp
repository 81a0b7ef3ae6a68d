// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

namespace offline_planner_tests {

using namespace tfpp;
using namespace tfpp::testing;

Plan plan_of(std::string_view native, const OfflineOptions& options = {}) {
  return plan_offline(*load(std::string(native), {.name = "main.tf"}), options);
}

BOOST_AUTO_TEST_SUITE(offline_plans)

BOOST_AUTO_TEST_CASE(expand_count_and_for_each) {
  const Plan plan = plan_of(R"(
    variable "n" { default = 1 }
    resource "terraform_data" "a" {
      count = var.n
      input = "a-${count.index}"
    }
    resource "terraform_data" "b" {
      for_each = { x = 1, y = 2 }
      input = { sum = each.value + var.n, first = terraform_data.a[0].input, id = terraform_data.a[0].id }
    })",
                            {.variables = {{"n", 3}}});
  BOOST_TEST(count_is(plan, creates("terraform_data.a"), 3));
  BOOST_TEST(creates(plan, "terraform_data.a[2]", with("input", "a-2"), with("id", unknown())));
  BOOST_TEST(creates(plan, R"(terraform_data.b["y"])", with("input.sum", 5),
                     with("input.first", "a-0"), with("input.id", unknown())));
}

BOOST_AUTO_TEST_CASE(leave_out_unknown_instances_with_a_warning) {
  const Plan plan = plan_of(R"(
    variable "n" {}
    resource "terraform_data" "a" { count = var.n }
    module "m" { source = "acme/vpc/aws" }
    resource "terraform_data" "b" { input = module.m.id })");
  BOOST_TEST(plan.changes.size() == 1U);
  BOOST_TEST(!plan.is_complete);
  BOOST_TEST(creates(plan, "terraform_data.b", with("input", unknown())));
  BOOST_TEST_REQUIRE(plan.diagnostics.size() == 2U, plan.diagnostics);
  BOOST_TEST(plan.diagnostics[0].summary == "Object is not planned");
}

BOOST_AUTO_TEST_CASE(fail_if_the_configuration_has_errors) {
  const Plan plan = plan_of(R"(resource "terraform_data" "a" { input = var.missing })");
  BOOST_TEST(!plan.ok);
  BOOST_TEST(plan.diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(follow_the_modules_and_values_of_a_project) {
  LocalModule store("modules/store");
  store.add(Variable("name"),
            Resource("terraform_data", "this").set("input", fn::upper(var("name"))));
  Root base("base");
  Root app("app");
  app.add(Variable("env"), app.call("store", store).set("name", var("env")),
          Resource("terraform_data", "r").set("input", app.read(base, Output("o").value(1))));
  app.values({{"env", "prod"}});
  const Plan plan = plan_offline(Project().add(store, base, app)).at("app");
  BOOST_TEST(creates(plan, "module.store.terraform_data.this", with("input", "PROD")));
  BOOST_TEST(creates(plan, "terraform_data.r", with("input", unknown())));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace offline_planner_tests
