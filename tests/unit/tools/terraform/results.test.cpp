// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/api/tools/terraform/results.hpp>

#include <boost/test/unit_test.hpp>

#include <sstream>
#include <string>

namespace terraform_results_tests {

using namespace tfpp;

template <class T>
std::string printed(const T& value) {
  std::ostringstream text;
  text << value;
  return text.str();
}

Diagnostics one_error() {
  Diagnostics out;
  Diagnostic error;
  error.summary = "No";
  out.add(error);
  return out;
}

BOOST_AUTO_TEST_SUITE(terraform_results)

BOOST_AUTO_TEST_CASE(work_in_test_assertions) {
  BOOST_TEST(ResourceChange().action == ChangeAction::no_op);
  BOOST_TEST(TestRunResult().status == TestStatus::pending);
  BOOST_TEST(TerraformError(TerraformFailure::killed, "x").failure() == TerraformFailure::killed);
  BOOST_TEST(InitResult{.ok = true});
  BOOST_TEST(ValidateResult{.valid = true});
  BOOST_TEST(Plan{.ok = true});
  BOOST_TEST(ApplyResult{.ok = true});
  BOOST_TEST(TestResult{.ok = true});
  BOOST_TEST(FormatResult{.ok = true});
}

BOOST_AUTO_TEST_CASE(actions_and_states_are_printed_as_words) {
  BOOST_TEST(printed(ChangeAction::no_op) == "no-op");
  BOOST_TEST(printed(ChangeAction::destroy) == "destroy");
  BOOST_TEST(printed(ChangeAction::other) == "other");
  BOOST_TEST(printed(TestStatus::pending) == "pending");
  BOOST_TEST(printed(TestStatus::errored) == "errored");
  BOOST_TEST(printed(TerraformFailure::not_found) == "not found");
  BOOST_TEST(printed(TerraformFailure::unreadable) == "unreadable");
}

BOOST_AUTO_TEST_CASE(command_results_print_their_diagnostics) {
  BOOST_TEST(printed(TerraformVersion{.version = "1.11.4", .platform = "linux_amd64"}) ==
             "Terraform 1.11.4 on linux_amd64");
  BOOST_TEST(printed(TerraformVersion{.product = grammar::Product::opentofu, .version = "1.9.0"}) ==
             "OpenTofu 1.9.0");
  BOOST_TEST(printed(InitResult{.ok = true}) == "init succeeded");
  BOOST_TEST(printed(InitResult{.diagnostics = one_error()}) == "init failed\nerror: No\n");
  BOOST_TEST(printed(ValidateResult{.valid = true}) == "valid");
  BOOST_TEST(printed(ValidateResult{.diagnostics = one_error()}) == "not valid\nerror: No\n");
  BOOST_TEST(printed(ApplyResult{.ok = true, .added = 1, .changed = 2, .destroyed = 3}) ==
             "1 added, 2 changed, 3 destroyed");
  BOOST_TEST(printed(ApplyResult{.added = 1, .diagnostics = one_error()}) ==
             "1 added, 0 changed, 0 destroyed, then failed\nerror: No\n");
  BOOST_TEST(printed(FormatResult{.ok = true, .files = {"a.tf", "b.tf"}}) == "a.tf\nb.tf\n");
}

BOOST_AUTO_TEST_CASE(a_plan_prints_its_changes) {
  Plan plan{.ok = true};
  BOOST_TEST(printed(plan) == "no changes\n");
  plan.has_changes = true;
  plan.changes.push_back({.address = "a.b", .action = ChangeAction::create});
  plan.changes.push_back({.address = "a.same", .action = ChangeAction::no_op});
  plan.changes.push_back({.address = "a.new", .previous_address = "a.old"});
  plan.outputs.push_back({.name = "ip", .action = ChangeAction::update});
  BOOST_TEST(printed(plan) == "a.b: create\na.new (was a.old): no-op\noutput.ip: update\n");
  BOOST_TEST(printed(Plan{.diagnostics = one_error()}) == "plan failed\nerror: No\n");
}

BOOST_AUTO_TEST_CASE(a_state_prints_its_addresses) {
  State state;
  state.resources.push_back({.address = "a.b[0]"});
  state.outputs["ip"].value = JsonValue(List{"10.0.0.1"});
  state.outputs["key"].sensitive = true;
  BOOST_TEST(printed(state) == "a.b[0]\noutput.ip: [\"10.0.0.1\"]\noutput.key: (sensitive)\n");
}

BOOST_AUTO_TEST_CASE(test_results_print_each_run) {
  TestFileResult file{.path = "a.tftest.json", .status = TestStatus::failed};
  file.runs.push_back({.name = "one", .status = TestStatus::passed});
  file.runs.push_back({.name = "two", .status = TestStatus::failed, .diagnostics = one_error()});
  BOOST_TEST(printed(file) == "a.tftest.json: failed\n  one: passed\n  two: failed\nerror: No\n");
  BOOST_TEST(printed(TestResult{.passed = 2, .failed = 1, .diagnostics = one_error()}) ==
             "2 passed, 1 failed, 0 errored, 0 skipped\nerror: No\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_results_tests
