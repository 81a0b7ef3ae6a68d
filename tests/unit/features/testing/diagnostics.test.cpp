// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/api/features/testing/diagnostics.hpp>
#include <tfpp/check.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace testing_diagnostics_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

constexpr const char* clean = R"({"variable":{"v":{}},"output":{"o":{"value":"${var.v}"}}})";
constexpr const char* undeclared = R"({"output":{"o":{"value":"${var.w}"}}})";

BOOST_AUTO_TEST_SUITE(predicates_about_diagnostics)

BOOST_AUTO_TEST_CASE(a_valid_configuration_is_clean) {
  const ScratchDirectory directory;
  directory.write({{"main.tf.json", clean}});
  const auto v = tfpp::Variable("v");
  BOOST_TEST(checks_clean(Document().add(v, Output("o").value(v))));
  BOOST_TEST(checks_clean(load(clean)));
  BOOST_TEST(checks_clean(directory.path()));
  BOOST_TEST(checks_clean(directory.path() / "main.tf.json"));
  BOOST_TEST(!checks_clean(load(undeclared)));
  BOOST_TEST(!checks_clean(load("{")));
  BOOST_TEST(checks_clean(directory.path() / "none.tf.json").undecided());
  // The files are valid together, but not on their own.
  directory.write(
      {{"main.tf.json", undeclared}, {"variables.tf.json", R"({"variable":{"w":{}}})"}});
  BOOST_TEST(checks_clean(directory.path()));
  BOOST_TEST(!checks_clean(directory.path() / "main.tf.json"));
}

BOOST_AUTO_TEST_CASE(documents_of_one_module_are_checked_together) {
  const auto v = tfpp::Variable("v");
  const Document variables = Document().add(v);
  const Document outputs = Document().add(Output("o").value(v));
  BOOST_TEST(checks_clean({&variables, &outputs}));
  BOOST_TEST(checks_clean({{"v.tf.json", &variables}, {"o.tf.json", &outputs}}));
  BOOST_TEST(!checks_clean(outputs));
  const Document wrong = Document().add(Output("p").value(var("w")));
  BOOST_TEST(has_diagnostic({&variables, &outputs, &wrong}, "undeclared-variable", "output.p"));
  BOOST_TEST(checks_clean({{"v.tf.json", &variables}, {"p.tf.json", &wrong}})
                 .message()
                 .find("p.tf.json:") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_message_lists_all_diagnostics) {
  BOOST_TEST(checks_clean(load(undeclared, {.name = "o.tf.json"})).message() ==
             "expected no diagnostics, found:\n" +
                 check(load(undeclared, {.name = "o.tf.json"}))
                     .text()
                     .substr(0, check(load(undeclared, {.name = "o.tf.json"})).text().size() - 1));
}

BOOST_AUTO_TEST_CASE(a_diagnostic_is_found_by_rule_and_address) {
  const Loaded invalid = load(undeclared);
  BOOST_TEST(has_diagnostic(invalid, "undeclared-variable", "output.o"));
  BOOST_TEST(has_diagnostic(invalid, "undeclared-variable"));
  BOOST_TEST(has_diagnostic(invalid, "undeclared-*", "output.*"));
  BOOST_TEST(has_diagnostic(*invalid, "undeclared-variable", "output.o"));
  BOOST_TEST(has_diagnostic(load("{"), "json-syntax"));
  BOOST_TEST(!has_diagnostic(invalid, "undeclared-variable", "output.p"));
  BOOST_TEST(!has_diagnostic(invalid, "undeclared-local"));
  const std::string message = has_diagnostic(invalid, "unused-local", "output.o").message();
  BOOST_TEST(message.starts_with("expected [unused-local] in output.o, found:\n<text>:1:"),
             message);
  BOOST_TEST(message.find("[undeclared-variable]\n  in output.o") != std::string::npos, message);
  BOOST_TEST(has_diagnostic(load(clean), "json-syntax").message() ==
             "expected [json-syntax], found no diagnostics");
}

BOOST_AUTO_TEST_CASE(custom_rules_are_applied) {
  const CheckRule named{"named", [](const Document& doc, RuleReport& report) {
                          for (const BlockView& output : doc.outputs())
                            if (!output.get("description"))
                              report.warning(output, "Output without description");
                        }};
  BOOST_TEST(!checks_clean(load(clean), {.rules = {named}}));
  BOOST_TEST(has_diagnostic(load(clean), "named", "output.o", {.rules = {named}}));
}

BOOST_AUTO_TEST_CASE(what_was_not_checked_is_named_and_can_fail) {
  const Document doc = Document().add(Module("vpc").source("acme/vpc/aws").set("cidrr", 1));
  const Root root = Root("r").add(doc);
  const Project project = Project().add(root);
  const auto expect_note = [](const auto& subject, bool covers_modules = false) {
    const auto passed = checks_clean(subject);
    BOOST_TEST((covers_modules ? passed.undecided() : static_cast<bool>(passed)), passed);
    BOOST_TEST(passed.message().find("\"vpc\" was not checked") != std::string::npos, passed);
    BOOST_TEST(has_diagnostic(check(subject), "uninstalled-module", "module.vpc"));
    BOOST_TEST(!checks_clean(subject, {.errors = {"uninstalled-module"}}));
    BOOST_TEST(checks_clean(subject, {.disabled = {"uninstalled-module"}}));
  };
  expect_note(doc);
  for (const CheckOptions& options :
       {CheckOptions(), CheckOptions{.errors = {"uninstalled-module"}}})
    BOOST_TEST(check(doc, options).with_notes().at(0).built_at.has_value());
  expect_note(load(to_json(doc)));
  expect_note(ModuleFiles{&doc});
  expect_note(root, /*covers_modules=*/true);
  expect_note(project, /*covers_modules=*/true);
}

BOOST_AUTO_TEST_CASE(a_plan_shows_that_a_validation_rejects_a_value) {
  const Document doc = Document().add(Variable("env").validation(var("env") != "x", "Not x."));
  const OfflineOptions wrong{.variables = {{"env", "x"}}};
  BOOST_TEST(has_diagnostic(plan_offline(doc, wrong), "failed-validation", "var.env"));
  BOOST_TEST(has_diagnostic(plan_offline(Project().add(Root("r").add(doc)), wrong), "failed-*"));
  BOOST_TEST(!has_diagnostic(plan_offline(doc, {.variables = {{"env", "y"}}}), "*"));
  BOOST_CHECK_THROW(static_cast<void>(has_diagnostic(plan_offline(doc, wrong), "failed-validaton")),
                    Error);
}

BOOST_AUTO_TEST_CASE(the_target_applies_to_the_blocks_of_a_directory) {
  const ScratchDirectory directory;
  directory.write(
      {{"main.tf.json",
        R"({"resource": {"terraform_data": {"a": {"lifecycle": {"enabled": false}}}}})"}});
  const LoadedDirectory loaded = load_directory(directory.path());
  const Target chosen = target(terraform, "1.15");
  BOOST_TEST(checks_clean(loaded));
  BOOST_TEST(check(loaded, {.target = chosen}).has_errors());
  BOOST_TEST(!plan_offline(loaded, {.target = chosen}).ok);
  BOOST_TEST(!checks_clean(directory.path(), {.target = chosen}));
  BOOST_TEST(checks_clean(load_directory(directory.path(), {.target = chosen}),
                          {.target = target(opentofu, "1.11")}));
  directory.write({{"main.tf.json", "{}"}, {"tests/a.tftest.hcl", "mock_provider \"aws\" {}"}});
  BOOST_TEST(!checks_clean(directory.path(), {.target = target(terraform, "1.6")}));
  BOOST_TEST(checks_clean(directory.path(), {.target = target(terraform, "1.7")}));
}

BOOST_AUTO_TEST_CASE(the_target_selects_the_files_of_a_directory) {
  const ScratchDirectory directory;
  const Target tofu = target(opentofu, "1.11");
  directory.write({{"main.tofu.json", clean}});
  BOOST_TEST(checks_clean(directory.path(), {.target = tofu}));
  directory.write({{"main.tf.json", undeclared}});
  BOOST_TEST(checks_clean(directory.path(), {.target = tofu}));
  BOOST_TEST(plan_offline(load_directory(directory.path()), {.target = tofu}).ok);
  BOOST_TEST(has_diagnostic(load_directory(directory.path(), {.target = tofu}),
                            "undeclared-variable", "*", {.target = target(terraform, "1.15")}));
}

BOOST_AUTO_TEST_CASE(a_directory_keeps_the_target_that_it_was_loaded_for) {
  const ScratchDirectory directory;
  directory.write({{"main.tf", R"(output "o" { value = strcontains("a", "b") })"}});
  const LoadedDirectory loaded =
      load_directory(directory.path(), {.target = target(terraform, "1.4")});
  BOOST_TEST(has_diagnostic(loaded, "newer-feature"));
  BOOST_TEST(!plan_offline(loaded).ok);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_diagnostics_tests
