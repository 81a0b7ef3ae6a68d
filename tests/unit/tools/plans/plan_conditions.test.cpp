// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/plan_failures.hpp"
#include "support/written.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>

namespace plan_conditions_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;
using tfpp_test::plan_schemas;
using tfpp_test::says;

BOOST_AUTO_TEST_SUITE(offline_plan_failures)

BOOST_AUTO_TEST_CASE(have_the_summaries_of_terraform_and_a_place) {
  for (const tfpp_test::PlanCase& one : tfpp_test::plan_cases) {
    const Plan plan = plan_of_files(one.files());
    BOOST_TEST_INFO_SCOPE(one.root << one.child << one.variable << one.input << '\n' << plan);
    BOOST_TEST(plan.ok == one.summary.empty());
    for (const Diagnostic& found : plan.diagnostics) {
      if (found.severity != Severity::error) continue;
      BOOST_TEST(found.summary.starts_with(one.summary));
      BOOST_TEST(found.range.file.ends_with("main.tf"));
      break;
    }
  }
}

BOOST_AUTO_TEST_CASE(come_from_the_variables_in_the_options) {
  const tfpp_test::Files files = {{"terraform.tfvars", "size = 9\n"}, {"main.tf", R"(
    variable "size" {
      type     = number
      nullable = false
      validation {
        condition     = var.size < 5
        error_message = "At most 4, not ${var.size}.\n"
      }
    })"}};
  const std::pair<Object, std::string_view> cases[] = {
      {{}, "terraform.tfvars:1:8"},
      {{{"size", 7}}, "At most 4, not 7."},
      {{{"size", "abc"}}, "Invalid value for input variable"},
      {{{"size", nullptr}}, "Required variable not set"},
      {{{"size", 1}, {"sise", 1}}, "Did you mean \"size\"?"},
  };
  for (const auto& [variables, message] : cases) {
    const Plan plan = plan_of_files(files, {.variables = variables});
    BOOST_TEST(!plan.ok, message);
    BOOST_TEST(says(plan.diagnostics.text(), {message}));
  }
  BOOST_TEST(plan_of_files(files, {.variables = {{"size", 1}}}).ok);
}

BOOST_AUTO_TEST_CASE(come_from_values_that_do_not_fit_the_schema) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {R"(resource "a_vm" "x" { size = var.v })", "Incorrect attribute value type"},
      {"resource \"a_vm\" \"x\" {\n dynamic \"disk\" {\n for_each = var.v\n content {}\n }\n}",
       "Invalid dynamic for_each value"},
      {"output \"o\" {\n type = number\n value = var.v\n}", "Invalid output value"},
  };
  for (const auto& [text, summary] : cases) {
    const Plan plan = plan_of("variable \"v\" { default = \"x\" }\n" + std::string(text),
                              {.schemas = plan_schemas()});
    BOOST_TEST(says(plan.diagnostics.text(), {"error", summary}));
  }
  const Plan exposed = plan_of_files(
      {{"main.tf", "module \"m\" { source = \"./m\" }\noutput \"o\" { value = module.m.key }\n"},
       {"m/main.tf", "resource \"a_vm\" \"x\" {}\noutput \"key\" { value = a_vm.x.key }\n"}},
      {.schemas = plan_schemas()});
  BOOST_TEST(says(exposed.diagnostics.text(), {"Output refers to sensitive values"}));
}

BOOST_AUTO_TEST_CASE(come_from_ephemeral_values_that_would_be_stored) {
  const auto plan = [](const std::string& root, const std::string& child = "") {
    return plan_of_files({{"main.tf", root + R"(
      variable "secret" {
        default   = "s3cr3t"
        ephemeral = true
      }
      variable "key" { default = "a" }
      locals { chosen = { a = var.secret, b = 1 }[var.key] })"},
                          {"m/main.tf", child}});
  };
  const std::string call = "module \"m\" {\n source = \"./m\"\n v = local.chosen\n}";
  const std::string receiver = "variable \"v\" { ephemeral = true }\n";
  const std::pair<Plan, std::string_view> cases[] = {
      {plan(R"(resource "terraform_data" "a" { input = [local.chosen] })"),
       "Invalid use of ephemeral value"},
      {plan(R"(resource "terraform_data" "a" { input = local.chosen == "" ? "" : null })"),
       "Invalid use of ephemeral value"},
      {plan(R"(output "o" { value = local.chosen })"), "Ephemeral value not allowed"},
      {plan(call, R"(variable "v" {})"), "Ephemeral value not allowed"},
      {plan(call, receiver), ""},
      {plan("resource \"b_db\" \"a\" {\n key = local.chosen\n keys = [local.chosen]\n}"), ""},
  };
  for (const auto& [found, summary] : cases) {
    BOOST_TEST(found.ok == summary.empty(), found);
    BOOST_TEST(says(found.diagnostics.text(), {summary}));
    BOOST_TEST_REQUIRE(found.json.exists(), found);
    BOOST_TEST((found.diagnostics.text() + found.json.json()).find("s3cr3t") == std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(point_to_the_override_and_to_the_cpp_line) {
  const Plan plan = plan_of_files(
      {{"main.tf",
        "variable \"n\" { default = -1 }\nresource \"terraform_data\" \"a\" { count = 1 }\n"},
       {"override.tf", "\n\nresource \"terraform_data\" \"a\" { count = var.n }\n"}});
  BOOST_TEST(says(plan.diagnostics.text(), {"override.tf:3:41", "count is negative"}));
  const Plan built = plan_offline(
      Document().add(Variable("n").default_(-1), Resource("terraform_data", "a").count(var("n"))));
  BOOST_TEST(says(built.diagnostics.text(), {"plan_conditions.test.cpp"}));
}

BOOST_AUTO_TEST_CASE(leave_assertions_as_warnings_with_results) {
  const Plan plan = plan_of(R"(
    variable "secret" {
      default   = "s3cr3t"
      sensitive = true
    }
    check "zones" {
      data "a_zones" "all" {}
      assert {
        condition     = length(data.a_zones.all.names) > 1
        error_message = "Too few for ${var.secret}."
      }
    }
    resource "terraform_data" "a" {
      lifecycle {
        postcondition {
          condition     = self.id != "x"
          error_message = "No."
        }
      }
    })",
                            {.mocks = Mocks().data("a_zones", {{"names", List{"a"}}})});
  BOOST_TEST_REQUIRE(plan.ok, plan);
  BOOST_TEST(
      says(plan.diagnostics.text(), {"warning", "Check block assertion failed", "sensitive"}));
  BOOST_TEST((plan.diagnostics.text() + plan.json.json()).find("s3cr3t") == std::string::npos);
  BOOST_TEST_REQUIRE(plan.checks.size() == 2U);
  BOOST_TEST(plan.checks[0].address + ' ' + plan.checks[0].status == "check.zones fail");
  BOOST_TEST(plan.checks[1].address + ' ' + plan.checks[1].status == "terraform_data.a unknown");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_conditions_tests
