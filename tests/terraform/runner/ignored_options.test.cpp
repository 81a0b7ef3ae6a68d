// SPDX-License-Identifier: BSL-1.0
// The runner refuses what Terraform would silently ignore.
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace ignored_options_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::says;

struct Folder {
  [[nodiscard]] ProjectApplyResult apply(const Project& project,
                                         const Object& variables = {}) const {
    return project.apply_in_order(
        program, top.path(), {.init = {.run = run}, .apply = {.variables = variables, .run = run}});
  }
  [[nodiscard]] bool has(const std::string& path) const {
    return std::filesystem::exists(top.path() / path);
  }

  tfpp_test::ScratchDirectory top{};
  TerraformProgram program{tfpp_test::TerraformJudge::program()};
  WorkingDirectory directory{program, top.path()};
  RunOptions run = tfpp_test::without_settings();
};

Root root_with(const std::string& path, int input) {
  return Root(path).add(Resource("terraform_data", "a").set("input", input));
}

BOOST_FIXTURE_TEST_SUITE(ignored_options, Folder, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(a_diagnostic_quotes_no_given_credential) {
  top.write({{"main.tf",
              "variable db_password {}\nvariable size {}\n"
              "output a { value = tonumber(var.db_password) }\n"
              "output b { value = tonumber(var.size) }\n"}});
  for (const char* secret : {"hunter", "hunter\"2\n"}) {
    const std::string text =
        directory.plan({.variables = {{"db_password", secret}, {"size", "large"}}, .run = run})
            .diagnostics.text();
    BOOST_TEST((text.contains("\"large\"") && !text.contains("hunter")), text);
  }
}

BOOST_AUTO_TEST_CASE(a_misspelled_variable_fails_but_a_variable_file_may_have_others) {
  top.write({{"main.tf", "variable env { default = 1 }\nresource terraform_data a {}"},
             {"more.tfvars", "evn = 2"}});
  BOOST_TEST(!directory.plan({.variables = {{"evn", 2}}, .run = run}).ok);
  const ApplyResult result = directory.apply({.variables = {{"evn", 2}}, .run = run});
  BOOST_TEST(!result.ok);
  BOOST_TEST(says(result.diagnostics.text(), {"\"evn\"", "does not declare"}));
  BOOST_TEST(!has("terraform.tfstate"));
  BOOST_TEST(
      directory.apply({.variables = {{"env", 2}}, .variable_files = {"more.tfvars"}, .run = run})
          .ok);
}

BOOST_AUTO_TEST_CASE(a_variable_of_a_project_must_be_declared_by_one_root) {
  const Project project = Project().add(root_with("a", 1), root_with("b", 1).add(Variable("env")));
  project.save(top.path());
  BOOST_TEST(
      rejects([&] { return apply(project, {{"env", 1}, {"evn", 1}}); }, {"\"evn\"", "no root"}));
  BOOST_TEST(!has("a/terraform.tfstate"));
  BOOST_TEST(static_cast<bool>(apply(project, {{"env", 1}})));
}

BOOST_AUTO_TEST_CASE(a_project_is_applied_only_if_it_is_saved_in_some_layout) {
  const Project saved = Project().add(root_with("a", 1).file(
      "more.tf", Document().add(Output("o").value(tmpl("a{}", expr("path.root"))))));
  saved.save(top.path(),
             {.write = {.layout = Layout::compact, .order = Order::sorted, .form = Form::general},
              .source_map = true});
  BOOST_TEST(rejects([&] { return apply(Project().add(root_with("a", 2))); },
                     {"a/main.tf.json, a/more.tf", "save it first"}));
  BOOST_TEST(!has("a/terraform.tfstate"));
  BOOST_TEST(static_cast<bool>(apply(saved)));
}

BOOST_AUTO_TEST_CASE(a_saved_instance_with_a_null_value_is_a_difference) {
  const auto keyed = [](const Object& keys) {
    return Project().add(Root("a").add(Resource("t_a", "a").for_each(keys)));
  };
  keyed({{"a", nullptr}, {"b", nullptr}}).save(top.path());
  BOOST_TEST(rejects([&] { return apply(keyed({{"a", nullptr}})); }, {"save it first"}));
}

BOOST_AUTO_TEST_CASE(a_saved_plan_takes_no_option_that_contradicts_it) {
  top.write({{"main.tf", "resource terraform_data a {}"}});
  BOOST_TEST_REQUIRE(directory.plan({.out = "p", .run = run}).ok);
  BOOST_TEST(rejects([&] { return directory.destroy({.plan_file = "p", .run = run}); },
                     {"does not destroy terraform_data.a"}));
  BOOST_TEST(
      rejects([&] { return directory.apply({.plan_file = "p", .targets = {"a.b"}, .run = run}); },
              {"targets"}));
  BOOST_TEST(!has("terraform.tfstate"));
  BOOST_TEST(directory.apply({.plan_file = "p", .run = run}).ok);
  BOOST_TEST_REQUIRE(directory.plan({.destroy = true, .out = "d", .run = run}).ok);
  BOOST_TEST(directory.destroy({.plan_file = "d", .run = run}).ok);
}

BOOST_AUTO_TEST_CASE(a_plan_is_read_with_the_variables_that_select_its_modules) {
  top.write(
      {{"one/main.tf", "resource terraform_data a {}"},
       {"main.tf",
        "variable m {\ntype = string\nconst = true\n}\nmodule x { source = \"./${var.m}\" }"}});
  RunOptions with_flag = run;
  with_flag.arguments = {"-var", "m=one"};
  // Earlier versions have no constant variables.
  if (!directory.init({.run = with_flag}).ok) return;
  BOOST_TEST(directory.plan({.variables = {{"m", "one"}}, .run = run}).changes.size() == 1U);
  BOOST_TEST(directory.plan({.run = with_flag}).changes.size() == 1U);
}

BOOST_AUTO_TEST_CASE(terraform_gives_its_verdict_on_a_document_that_does_not_load) {
  const Document broken = Document().add(Output("o").value(raw("${1 +")));
  directory.save("main.tf.json", broken);
  BOOST_TEST(!directory.validate({.run = run}).valid);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace ignored_options_tests
