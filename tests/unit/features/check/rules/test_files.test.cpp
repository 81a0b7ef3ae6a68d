// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/test_files.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace check_test_files_tests {

using namespace tfpp;
using tfpp_test::check_folder;
using tfpp_test::Files;
using tfpp_test::Findings;

const std::string module =
    R"({"variable": {"v": {"default": 1, "validation": {"condition": "${var.v > 0}",
                                                        "error_message": "m"}},
                     "free": {"default": 1}},
        "locals": {"l": 1},
        "resource": {"terraform_data": {
          "a": {"input": "${var.v}",
                "lifecycle": {"postcondition": {"condition": "${self.input == 1}",
                                                "error_message": "m"}}},
          "c": {"count": 2, "lifecycle": {"precondition": {"condition": "${var.v == 1}",
                                                           "error_message": "m"}}},
          "free": {"lifecycle": {"create_before_destroy": true}}}},
        "output": {"o": {"value": "${terraform_data.a.input}",
                         "precondition": {"condition": "${var.v == 1}", "error_message": "m"}},
                   "free": {"value": 1}},
        "check": {"k": {"assert": {"condition": "${var.v == 1}", "error_message": "m"}}}})";

Findings check_test(const std::string& text) {
  return check_folder({{"main.tf.json", module}, {"a.tftest.json", text}});
}

/// Checks the run `one`, whose `body` is on line 2, between the runs `zero` and `two`.
Findings check_run(const std::string& body, const std::string& more = {}) {
  return check_test("{" + more + R"("run": [{"zero": {}}, {"one": {)" + "\n" + body +
                    "\n}}, {\"two\": {}}]}");
}
Findings check_condition(const std::string& condition, const std::string& more = {}) {
  return check_run(R"("assert": {"condition": "${)" + condition + R"(}", "error_message": "m"})",
                   more);
}
Findings run_error(const std::string& summary) { return {"a.tftest.json:2 " + summary}; }
Findings warned(const std::string& summary) { return {"warning a.tftest.json:2 " + summary}; }

BOOST_AUTO_TEST_SUITE(check_test_files)

BOOST_AUTO_TEST_CASE(conditions_refer_to_the_module_under_test) {
  for (const std::string fine :
       {"var.v == 1", "output.o == 1", "local.l == 1", "terraform_data.a.id != null",
        "terraform_data.c[0].id != null", "run.zero.o == 1", "path.module == \\\".\\\""})
    BOOST_TEST(check_condition(fine).empty(), fine);
  BOOST_TEST(check_condition("var.w == 1") == run_error("Reference to undeclared input variable"));
  BOOST_TEST(check_condition("output.p == 1") == run_error("Reference to undeclared output value"));
  BOOST_TEST(check_condition("local.m == 1") == run_error("Reference to undeclared local value"));
  BOOST_TEST(check_condition("terraform_data.b.id == 1") ==
             run_error("Reference to undeclared resource"));
  BOOST_TEST(check_condition("terraform_data.c.id == 1") ==
             run_error("Missing resource instance key"));
  BOOST_TEST(check_condition("each.key == 1") ==
             run_error("Reference to \"each\" in context without for_each"));
  BOOST_TEST(check_condition("check.k == 1") ==
             run_error("Reference to \"check\" in invalid context"));
  BOOST_TEST(check_condition("plan.x == 1") == run_error("Reserved symbol name"));
  BOOST_TEST(check_condition("state.x == 1") == run_error("Reserved symbol name"));
}

BOOST_AUTO_TEST_CASE(opentofu_overrides_one_instance_only_since_1_13) {
  for (const std::string block :
       {R"("override_resource": {"target": "terraform_data.c[0]"})",
        R"("override_resource": {"target": "module.m[\"a\"].terraform_data.x"})",
        R"("override_module": {"target": "module.m[0]"})"}) {
    for (const std::string& text : {'{' + block + '}', R"({"run": {"r": {)" + block + "}}}"}) {
      const auto is_refused = [&](const CheckOptions& options) {
        return tfpp_test::checked({{"main.tf.json", module}, {"a.tftest.json", text}}, options)
                   .find("with keys is not allowed") != std::string::npos;
      };
      BOOST_TEST(is_refused(tfpp_test::for_opentofu(12)), text);
      BOOST_TEST(!is_refused(tfpp_test::for_opentofu(13)), text);
      BOOST_TEST(!is_refused(tfpp_test::for_terraform(11)), text);
    }
  }
}

BOOST_AUTO_TEST_CASE(tests_may_have_variables_of_their_own) {
  BOOST_TEST(check_condition("var.w == 1", R"("variables": {"w": 1}, )").empty());
  BOOST_TEST(check_run(R"("variables": {"w": 1},
             "assert": {"condition": "${var.w == 1}", "error_message": "m"})")
                 .empty());
}

BOOST_AUTO_TEST_CASE(runs_refer_to_earlier_runs) {
  BOOST_TEST(check_condition("run.one.o == 1") == run_error("Reference to unevaluated run block"));
  BOOST_TEST(check_condition("run.two.o == 1") == run_error("Reference to unevaluated run block"));
  BOOST_TEST(check_condition("run.three.o == 1") == run_error("Reference to undeclared run block"));
  BOOST_TEST(check_condition("run.zero.p == 1") == run_error("Unsupported attribute"));
  const auto check_value = [](const std::string& value) {
    return check_run(R"("variables": {"v": "${)" + value + "}\"}");
  };
  BOOST_TEST(check_value("run.zero.o").empty());
  BOOST_TEST(check_value("var.w").empty());
  BOOST_TEST(check_value("run.two.o") == run_error("Reference to unavailable run block"));
  BOOST_TEST(check_value("run.three.o") == run_error("Reference to unknown run block"));
  BOOST_TEST(check_value("local.l") == run_error("Invalid reference"));
}

BOOST_AUTO_TEST_CASE(assumes_nothing_about_registry_modules) {
  const auto check_remote = [](const std::string& body) {
    return check_run(R"("module": {"source": "a/b/c"}, )" + body);
  };
  BOOST_TEST(check_remote(R"("assert": {"condition": "${output.p == var.w}",
                            "error_message": "m"}, "expect_failures": ["check.z"])")
                 .empty());
  BOOST_TEST(check_remote(R"("override_resource": {"target": "terraform_data.b"})").empty());
}

BOOST_AUTO_TEST_CASE(only_objects_with_conditions_can_be_expected_to_fail) {
  const auto check_expected = [](const std::string& address) {
    return check_run(R"("expect_failures": [")" + address + "\"]");
  };
  for (const std::string fine :
       {"var.v", "output.o", "check.k", "terraform_data.a", "terraform_data.c[0]"})
    BOOST_TEST(check_expected(fine).empty(), fine);
  BOOST_TEST(check_expected("local.l") == run_error("Invalid `expect_failures` reference"));
  BOOST_TEST(check_expected("module.m") == run_error("Invalid `expect_failures` reference"));
  BOOST_TEST(check_expected("run.zero") == run_error("Invalid `expect_failures` reference"));
  BOOST_TEST(check_expected("plan.x") == run_error("Reserved symbol name"));
  for (const std::string missing : {"var.w", "output.p", "check.z", "terraform_data.b", "data.x.y"})
    BOOST_TEST(check_expected(missing) == run_error("Missing expected failure"), missing);
  for (const std::string free : {"var.free", "output.free", "terraform_data.free"})
    BOOST_TEST(check_expected(free) == run_error("Missing expected failure"), free);
}

/// Checks a run that tests the module in the directory `o`.
Findings check_other(const std::string& run, const std::string& other) {
  return check_folder(
      {{"main.tf.json", module},
       {"o/main.tf.json", other},
       {"a.tftest.json", R"({"run": [{"one": {"module": {"source": "./o"}, )" + ("\n" + run) +
                             "\n}}, {\"two\": {\"assert\": {\"error_message\": \"m\",\n"
                             "\"condition\": \"${run.one.id == 1}\"}}}]}"}});
}

BOOST_AUTO_TEST_CASE(checks_a_run_against_its_own_module) {
  const std::string other =
      R"({"variable": {"size": {"default": 1}}, "output": {"id": {"value": "${var.size}"}}})";
  const auto check_condition_of_other = [&](const std::string& condition) {
    return check_other(
        R"("assert": {"condition": "${)" + condition + R"(}", "error_message": "m"})", other);
  };
  for (const std::string fine : {"output.id == 1", "var.size == 1"})
    BOOST_TEST(check_condition_of_other(fine).empty(), fine);
  BOOST_TEST(check_condition_of_other("output.o == 1") ==
             run_error("Reference to undeclared output value"));
  BOOST_TEST(check_condition_of_other("var.v == 1") ==
             run_error("Reference to undeclared input variable"));
  BOOST_TEST(check_other(R"("expect_failures": ["var.size"])", other) ==
             run_error("Missing expected failure"));
  BOOST_TEST(check_other(R"("command": "plan")", R"({"output": {"x": {"value": 1}}})") ==
             Findings{"a.tftest.json:4 Unsupported attribute"});
}

BOOST_AUTO_TEST_CASE(modules_of_runs_are_checked) {
  BOOST_TEST(check_other(R"("command": "plan")",
                         "{\"output\": {\"id\":\n{\"value\": \"${var.gone}\"}}}") ==
             Findings{"o/main.tf.json:2 Reference to undeclared input variable"});
}

BOOST_AUTO_TEST_CASE(a_run_module_source_is_relative_to_the_root_module) {
  const std::string run = "{\"run\": {\"r\": {\"module\":\n{\"source\": \"./o\"}}}}";
  BOOST_TEST(check_folder({{"main.tf.json", "{}"}, {"a.tftest.json", run}}) ==
             run_error("Unreadable module directory"));
  BOOST_TEST(
      check_folder({{"main.tf.json", "{}"}, {"o/main.tf.json", "{}"}, {"tests/a.tftest.json", run}})
          .empty());
  BOOST_TEST(
      check_folder(
          {{"main.tf.json", "{}"}, {"tests/o/main.tf.json", "{}"}, {"tests/a.tftest.json", run}}) ==
      Findings{"tests/a.tftest.json:2 Unreadable module directory"});
  BOOST_TEST(check_folder({{"a.tftest.json", run}}).empty());
}

BOOST_AUTO_TEST_CASE(overrides_need_targets_of_their_kind) {
  const auto check_override = [](const std::string& type, const std::string& target) {
    return check_run("\"" + type + R"(": {"target": ")" + target + "\"}");
  };
  BOOST_TEST(check_override("override_resource", "terraform_data.a").empty());
  BOOST_TEST(check_override("override_resource", "resource.terraform_data.c[0]").empty());
  BOOST_TEST(check_override("override_resource", "terraform_data.b") ==
             warned("Invalid override target"));
  BOOST_TEST(check_override("override_resource", "module.m.terraform_data.a") ==
             warned("Invalid override target"));
  BOOST_TEST(check_override("override_module", "module.m") == warned("Invalid override target"));
  BOOST_TEST(check_override("override_resource", "data.x.y") ==
             run_error("Invalid override target"));
  BOOST_TEST(check_override("override_data", "terraform_data.a") ==
             run_error("Invalid override target"));
  BOOST_TEST(check_override("override_module", "terraform_data.a") ==
             run_error("Invalid override target"));
  BOOST_TEST(check_override("override_resource", "var.v") == run_error("Invalid address"));
  BOOST_TEST(check_override("override_resource", "terraform_data") == run_error("Invalid address"));
  BOOST_TEST(check_override("override_resource", "terraform_data.a.id") ==
             run_error("Invalid address"));
}

BOOST_AUTO_TEST_CASE(ephemeral_resources_are_overridden_in_mocks) {
  const auto check_override = [](const std::string& target) {
    return check_test(R"({"mock_provider": {"terraform": {"override_ephemeral": {
             "target": ")" +
                      target + R"("}}}, "run": {"one": {}}})");
  };
  BOOST_TEST(check_override("ephemeral.x.y") == warned("Invalid override target"));
  BOOST_TEST(check_override("terraform_data.a") == run_error("Invalid override target"));
  BOOST_TEST(check_override("data.x.y") == run_error("Invalid override target"));
}

BOOST_AUTO_TEST_CASE(overrides_of_mocks_and_files_are_checked) {
  BOOST_TEST(check_test(R"({"mock_provider": {"terraform": {"override_resource": {
             "target": "terraform_data.b"}}}, "run": {"one": {}}})") ==
             warned("Invalid override target"));
  BOOST_TEST(
      check_test("{\"override_data\": {\n\"target\": \"data.x.y\"}, \"run\": {\"one\": {}}}") ==
      warned("Invalid override target"));
}

BOOST_AUTO_TEST_CASE(plan_options_must_name_resources) {
  const auto check_option = [](const std::string& option, const std::string& address) {
    return check_run(R"("plan_options": {")" + option + "\": [\"" + address + "\"]}");
  };
  BOOST_TEST(check_option("target", "terraform_data.b").empty());
  BOOST_TEST(check_option("target", "module.m").empty());
  BOOST_TEST(check_option("target", "var.v") == run_error("Invalid address"));
  BOOST_TEST(check_option("replace", "terraform_data.c[1]").empty());
  BOOST_TEST(check_option("replace", "module.m") == run_error("Invalid address"));
}

BOOST_AUTO_TEST_CASE(runs_use_only_the_providers_of_their_file) {
  const std::string run = R"("providers": {"terraform": "terraform.x"})";
  BOOST_TEST(check_run(run) == run_error("Missing provider definition for terraform.x"));
  BOOST_TEST(check_run(run, R"("provider": {"terraform": {"alias": "x"}}, )").empty());
  BOOST_TEST(check_run(run, R"("mock_provider": {"terraform": {"alias": "x"}}, )").empty());
}

BOOST_AUTO_TEST_CASE(assumes_nothing_about_the_module_of_a_lone_test_file) {
  const Loaded loaded = load(
      R"({"run": {"one": {"assert": {"condition": "${var.a == output.b}", "error_message": "m"},
          "expect_failures": ["check.c"]}}})",
      {.name = "a.tftest.json"});
  BOOST_TEST(tfpp::check(loaded).empty());
}

BOOST_AUTO_TEST_CASE(terraform_validate_reports_the_same_errors, *tfpp_test::needs_terraform()) {
  const std::vector<std::string> bodies = {
      R"("expect_failures": ["local.l"])",
      R"("expect_failures": ["run.zero"])",
      R"("expect_failures": ["plan.x"])",
      R"("override_resource": {"target": "terraform_data.b"})",
      R"("override_resource": {"target": "data.x.y"})",
      R"("override_resource": {"target": "var.v"})",
      R"("override_module": {"target": "module.m"})",
      R"("override_resource": {"target": "terraform_data.a.id"})",
  };
  for (const std::string& body : bodies) {
    const std::string test =
        R"({"run": [{"zero": {}}, {"one": {)" + ("\n" + body) + "\n}}, {\"two\": {}}]}";
    const tfpp_test::Verdict verdict =
        tfpp_test::TerraformJudge::validate({{"main.tf.json", module}, {"a.tftest.json", test}});
    BOOST_TEST(tfpp_test::findings_of(verdict) == check_run(body), body << verdict);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_test_files_tests
