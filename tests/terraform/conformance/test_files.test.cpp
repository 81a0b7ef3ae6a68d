// SPDX-License-Identifier: BSL-1.0
// Builds modules and their test files, and checks that `terraform test` passes or fails as
// expected.
#include "support/terraform.hpp"
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace terraform_test_files_tests {

using namespace tfpp;
using namespace tfpp_test;

using Runs = std::map<std::string, std::string>;

const Variable size = Variable("size")
                          .type(types::number)
                          .default_(1)
                          .validation(var("size") < 10, "small sizes only");
const Resource server = Resource("terraform_data", "server").set("input", size);
const Output input = Output("input").value(server.attr("output"));
const Output checked =
    Output("checked").value(size).precondition(var("size") != 7, "seven is no size");
const Check health = Check("health").assert_(var("size") != 5, "five is ill");
const Module child = Module("child").source("./child").set("in", size);

Files module_files() {
  Document module;
  module.add(size, server, input, checked, health, child, Output("child").value(child.attr("out")));
  Document inner;
  inner.add(Variable("in"), Resource("terraform_data", "inner").set("input", var("in")),
            Output("out").value(resource("terraform_data", "inner").attr("output")));
  return {{"main.tf.json", to_json(module)}, {"child/main.tf.json", to_json(inner)}};
}

TestReport judged(const TestFile& tests, Files files = module_files()) {
  BOOST_TEST(static_cast<bool>(verify(tests)), verify(tests).text());
  files["main.tftest.json"] = to_json(tests);
  return TerraformJudge::test(files);
}

/// Expects that `runs` runs pass, unless `name` is a known difference.
void expect_to_pass(std::string_view name, std::size_t runs, const TestFile& tests,
                    Files files = module_files()) {
  TestReport report;
  try {
    report = judged(tests, std::move(files));
  } catch (const std::runtime_error& error) {
    report.diagnostics.push_back({.severity = "error", .summary = error.what()});
  }
  BOOST_TEST((report.passed && report.runs.size() == runs) != TerraformJudge::differs_in(name),
             report);
}

BOOST_AUTO_TEST_SUITE(terraform_test_files, *needs_terraform())

BOOST_AUTO_TEST_CASE(a_generated_test_passes_on_a_generated_module) {
  const auto first = Run("applies").assert_(output(input) == 2, tmpl("got {}", output(input)));
  TestFile tests;
  tests.comment("Generated.").add(Variables({{"size", expr("1 + 1")}}), first);
  tests.add(Run("goes_on")
                .variables({{"size", first.attr("input") + 1}})
                .assert_(server.attr("output") == 3, "size follows the run before")
                .assert_(output("child") == 3, "so does the child's"),
            Run("plans")
                .command(Command::plan)
                .variables({{"size", 4}})
                .plan_options(RunPlanOptions().refresh(true).replace(server).target(server))
                .assert_(server.attr("input") == 4, "planned"));
  const TestReport report = judged(tests);
  BOOST_TEST(report.passed, report);
  const Runs expected{{"main.tftest.json: applies", "pass"},
                      {"main.tftest.json: goes_on", "pass"},
                      {"main.tftest.json: plans", "pass"}};
  BOOST_TEST((report.runs == expected), report);
}

BOOST_AUTO_TEST_CASE(a_false_assertion_fails_the_test) {
  TestFile tests;
  tests.add(Run("right").assert_(output(input) == 1, "is one"),
            Run("wrong").assert_(output(input) == 2, tmpl("got {}, ${{x}}", output(input))),
            Run("after"));
  const TestReport report = judged(tests);
  BOOST_TEST(!report.passed, report);
  BOOST_TEST(report.runs.at("main.tftest.json: right") == "pass");
  BOOST_TEST(report.runs.at("main.tftest.json: wrong") == "fail");
  BOOST_TEST_REQUIRE(report.diagnostics.size() == 1U, report);
  BOOST_TEST(report.diagnostics[0].summary == "Test assertion failed");
  BOOST_TEST(report.diagnostics[0].detail == "got 1, ${x}");
}

BOOST_AUTO_TEST_CASE(tests_can_expect_failures_of_variables_outputs_and_checks) {
  TestFile tests;
  tests.add(Run("variable").command(Command::plan).variables({{"size", 12}}).expect_failures(size),
            Run("output").command(Command::plan).variables({{"size", 7}}).expect_failures(checked),
            Run("check").command(Command::plan).variables({{"size", 5}}).expect_failures(health));
  const TestReport report = judged(tests);
  BOOST_TEST(report.passed, report);
  BOOST_TEST(report.runs.size() == 3U, report);
  const TestReport other = judged(TestFile().add(
      Run("none").command(Command::plan).variables({{"size", 3}}).expect_failures(size)));
  BOOST_TEST(!other.passed, other);
}

BOOST_AUTO_TEST_CASE(tests_can_override_objects_and_mock_providers) {
  const auto fake =
      MockProvider("terraform")
          .alias("fake")
          .mock_resource(MockResource("terraform_data").defaults({{"id", "made-up"}}));
  TestFile tests;
  tests.add(fake, OverrideModule(child).outputs({{"out", "overridden"}}));
  tests.add(Run("mocked")
                .providers({{"terraform", fake}})
                .assert_(server.attr("id") == "made-up", tmpl("got {}", server.attr("id")))
                .assert_(output("child") == "overridden", "the module is overridden"),
            Run("overridden")
                .command(Command::plan)
                .state_key("other")
                .override_resource(OverrideResource(server)
                                       .values({{"id", "i-1"}, {"output", 5}})
                                       .override_during(Command::plan))
                .override_module(OverrideModule(child).outputs({{"out", List{1, "a \"b\" \\ é"}}}))
                .assert_(server.attr("id") == "i-1", "id")
                .assert_(output(input) == 5, "output")
                .assert_(output("child")[1] == "a \"b\" \\ é", "child"));
  expect_to_pass("overrides during a plan", 2, tests);
}

BOOST_AUTO_TEST_CASE(tests_can_run_other_modules_and_use_their_outputs) {
  Files files = module_files();
  Document setup;
  setup.add(Resource("terraform_data", "id"), Output("size").value(6));
  files["testing/setup/main.tf.json"] = to_json(setup);
  const auto prepare = Run("prepare").module("./testing/setup");
  TestFile tests;
  tests.add(prepare, Run("uses")
                         .variables({{"size", prepare.attr("size")}})
                         .assert_(output(input) == run("prepare").attr("size"), "six"));
  expect_to_pass("earlier runs in an assertion", 2, tests, files);
}

BOOST_AUTO_TEST_CASE(terraform_finds_tests_in_the_test_directory) {
  Files files = module_files();
  const TestFile tests = TestFile().add(Run("r").assert_(output(input) == 1, "one"));
  files["tests/a.tftest.json"] = to_json(tests);
  const TestReport report = judged(TestFile().add(Run("s").command(Command::plan)), files);
  BOOST_TEST(report.passed, report);
  BOOST_TEST(report.runs.size() == 2U, report);
}

BOOST_AUTO_TEST_CASE(mocks_can_read_their_data_from_files) {
  Files files = module_files();
  MockFile mocks;
  mocks.add(MockResource("terraform_data").defaults({{"id", "from a file"}}));
  files["mocks/terraform.tfmock.json"] = to_json(mocks);
  expect_to_pass("files of mock data", 1,
                 TestFile().add(MockProvider("terraform").source("./mocks"),
                                Run("r").assert_(server.attr("id") == "from a file", "mock")),
                 files);
}

/// Compares tfpp's diagnostics with Terraform's.
BOOST_AUTO_TEST_CASE(rejects_the_test_files_that_terraform_rejects) {
  for (const std::string text :
       {R"({"variables": [{}, {}]})", R"({"run": {"r": {"variables": [{}, {}]}}})",
        R"({"run": [{"r": {}}, {"r": {}}]})",
        R"({"run": {"r": {"override_resource": [{"target": "terraform_data.a"},
            {"target": "terraform_data.a"}]}}})",
        R"({"run": {"r": {"override_module": {"target": "module.a"}}},
            "override_module": [{"target": "module.a"}, {"target": "module.a"}]})",
        R"({"mock_provider": {"terraform": {"mock_data": {"x": [{}, {}]}}}})",
        R"({"mock_provider": {"terraform": {"mock_resource": {"x": {}}, "override_data": [
            {"target": "data.a.b"}, {"target": "data.a.b"}]}}})",
        R"({"provider": {"a": [{}, {}]}})", R"({"mock_provider": {"a": [{}, {}]}})",
        R"({"resource": {"a": {"b": {}}}})"}) {
    const Verdict verdict =
        TerraformJudge::validate({{"main.tf.json", "{}"}, {"a.tftest.json", text}});
    const Loaded loaded = load(text, {.name = "a.tftest.json", .target = TerraformJudge::target()});
    const Diagnostics& ours = loaded.diagnostics();
    const std::vector<Complaint>& theirs = verdict.diagnostics;
    const bool agrees = ours.size() == 1 && theirs.size() == 1 &&
                        ours[0].summary == theirs[0].summary &&
                        ours[0].range.start.line == theirs[0].line &&
                        ours[0].range.start.column == theirs[0].column;
    // A known difference is named by the first line of the text.
    BOOST_TEST(agrees != TerraformJudge::differs_in(text.substr(0, text.find('\n'))),
               text << ": " << ours << "Terraform: " << verdict);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_test_files_tests
