// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/backend_config.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <fstream>
#include <source_location>
#include <string>
#include <thread>
#include <vector>

namespace terraform_working_directory_tests {

using namespace std::chrono_literals;
using namespace tfpp;
using tfpp_test::FakeProgram;
using tfpp_test::needs_terraform;
using tfpp_test::Stopwatch;
using tfpp_test::TerraformJudge;

/// A temporary working directory that ignores the developer's Terraform settings.
class Fixture {
 public:
  WorkingDirectory& operator*() noexcept { return directory_; }
  WorkingDirectory* operator->() noexcept { return &directory_; }

  [[nodiscard]] static RunOptions run() { return tfpp_test::without_settings(); }
  void write(const std::string& file, const std::string& text) const {
    std::ofstream(folder_.path() / file) << text;
  }
  [[nodiscard]] std::string read(const std::string& file) const {
    return tfpp_test::read_file(folder_.path() / file);
  }

 private:
  TemporaryDirectory folder_{};
  WorkingDirectory directory_{TerraformProgram(TerraformJudge::program()), folder_.path()};
};

std::size_t line_here(std::source_location here = std::source_location::current()) {
  return here.line();
}

WorkingDirectory directory_of(const FakeProgram& program) {
  return {TerraformProgram(program.path()), program.folder()};
}

auto fails_with(TerraformFailure failure, std::string_view what = "") {
  return [failure, what](const TerraformError& error) {
    BOOST_TEST_MESSAGE(error.what());
    return error.failure() == failure &&
           std::string_view(error.what()).find(what) != std::string_view::npos;
  };
}

Document small_module() {
  Document doc;
  const auto env = Variable("env").type(types::string).default_("dev");
  const auto zones = Variable("zones").type(types::any).default_(nullptr);
  const auto web = Resource("terraform_data", "web").set("input", tmpl("{}-web", env));
  doc.add(env, zones, web, Output("web").value(web.attr("output")),
          Output("zones").value(zones).sensitive(true));
  return doc;
}

BOOST_AUTO_TEST_SUITE(working_directory)

BOOST_AUTO_TEST_CASE(a_valid_configuration_is_valid, *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", small_module());
  const ValidateResult outcome = directory->validate({.run = directory.run()});
  BOOST_TEST(outcome.valid, outcome.diagnostics.text());
  BOOST_TEST(outcome.diagnostics.empty());
  BOOST_TEST(outcome.json.at("valid").as_bool());
}

BOOST_AUTO_TEST_CASE(the_compiled_in_schema_matches_the_one_that_terraform_prints,
                     *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", Document().add(Resource("terraform_data", "a")));
  const Schemas printed = directory->schemas(directory.run());
  BOOST_TEST(!!printed.resource("terraform_data"));
  // An older Terraform has a subset.
  for (const SchemaChange& change : diff(printed, Schemas().add(tfpp::detail::built_in_schema())))
    BOOST_TEST((change.aspect == SchemaChange::Aspect::added), change.text());
  BOOST_TEST(diff(printed, *load_packed(directory->path() / ".tfpp-schemas")).empty());
}

BOOST_AUTO_TEST_CASE(diagnostics_name_the_block_the_path_and_the_cpp_line, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Resource("terraform_data", "a").set("input", "é"));
  const std::size_t made = line_here() + 1;
  Resource web("terraform_data", "web");
  web.set("input", {{"é é", List{1, expr("nothere.x")}}});
  web.lifecycle(Lifecycle().precondition(expr("data.no.y.z"), "never"));
  doc.add(web);
  doc.add(Locals().set("one", 1), Locals().set("two", expr("var.no")));
  directory->save("main.tf.json", doc);
  const ValidateResult outcome = directory->validate({.run = directory.run()});
  BOOST_TEST(!outcome.valid);
  BOOST_TEST(outcome.diagnostics.size() >= 3U, outcome.diagnostics.text());
  const auto& found = outcome.diagnostics;

  const auto with_path = [&](std::string_view path) {
    for (const Diagnostic& one : found) {
      if (one.path == path) return one;
    }
    BOOST_ERROR("nothing about " << path << " in\n" << found.text());
    return Diagnostic();
  };
  const Diagnostic input = with_path("input[\"é é\"][1]");
  BOOST_TEST(input.summary == "Reference to undeclared resource");
  BOOST_TEST(input.address == "terraform_data.web");
  BOOST_TEST(input.range.file == "main.tf.json");
  BOOST_TEST_REQUIRE(input.built_at.has_value());
  BOOST_TEST(input.built_at->file == __FILE__);
  BOOST_TEST(input.built_at->start.line == made + 1);
  BOOST_TEST(input.text().starts_with(__FILE__));

  const Diagnostic condition = with_path("lifecycle.precondition[0].condition");
  BOOST_TEST(condition.address == "terraform_data.web");
  const Diagnostic local = with_path("two");
  BOOST_TEST(local.address == "locals");
  BOOST_TEST_REQUIRE(local.built_at.has_value());
  BOOST_TEST(local.built_at->start.line == made + 4);
}

BOOST_AUTO_TEST_CASE(diagnostics_about_other_files_are_unchanged, *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", small_module());
  directory.write("other.tf.json", R"({"output": {"o": {"value": "${var.no}"}}})");
  const ValidateResult outcome = directory->validate({.run = directory.run()});
  BOOST_TEST_REQUIRE(outcome.diagnostics.size() == 1U);
  BOOST_TEST(outcome.diagnostics[0].range.file == "other.tf.json");
  BOOST_TEST(outcome.diagnostics[0].range.start.offset == 30U);
  BOOST_TEST(!outcome.diagnostics[0].built_at.has_value());
}

BOOST_AUTO_TEST_CASE(runs_the_full_resource_lifecycle, *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", small_module());
  const InitResult init = directory->init({.run = directory.run()});
  BOOST_TEST(init.ok, init.diagnostics.text());

  std::vector<std::string> types;
  RunOptions watched = directory.run();
  watched.on_progress = [&](const ProgressEvent& event) { types.emplace_back(event.type); };
  // Template markers in variables are literal.
  const Object variables{{"env", "${x} \"q\" é"}, {"zones", List{"a", 1, nullptr, {{"k", true}}}}};
  const Plan plan = directory->plan({.variables = variables, .out = "kept", .run = watched});
  BOOST_TEST(plan.ok, plan.diagnostics.text());
  BOOST_TEST(plan.has_changes);
  BOOST_TEST_REQUIRE((plan.find("terraform_data.web") != nullptr));
  const ResourceChange& change = *plan.find("terraform_data.web");
  BOOST_TEST((change.action == ChangeAction::create));
  BOOST_TEST(change.type == "terraform_data");
  BOOST_TEST(change.before.is_null());
  BOOST_TEST(change.after["input"].as_string() == "${x} \"q\" é-web");
  BOOST_TEST(plan.outputs.size() == 2U);
  BOOST_TEST((std::find(types.begin(), types.end(), "planned_change") != types.end()));

  const ApplyResult apply = directory->apply({.plan_file = "kept", .run = directory.run()});
  BOOST_TEST(apply.ok, apply.diagnostics.text());
  BOOST_TEST(apply.added == 1U);
  const OutputValues outputs = directory->output(directory.run());
  BOOST_TEST(outputs.at("web").value.as_string() == "${x} \"q\" é-web");
  BOOST_TEST(!outputs.at("web").sensitive);
  BOOST_TEST(outputs.at("zones").sensitive);
  BOOST_TEST(outputs.at("zones").value.size() == 4U);
  const State state = directory->show(directory.run());
  BOOST_TEST_REQUIRE((state.find("terraform_data.web") != nullptr));
  BOOST_TEST(state.find("terraform_data.web")->values["output"].as_string() == "${x} \"q\" é-web");
  BOOST_TEST(!state.find("terraform_data.web")->is_data);

  const Plan unchanged = directory->plan({.variables = variables, .run = directory.run()});
  BOOST_TEST(unchanged.ok);
  BOOST_TEST(!unchanged.has_changes);
  const Plan other = directory->plan(
      {.variables = {{"env", "prod"}}, .targets = {"terraform_data.web"}, .run = directory.run()});
  BOOST_TEST((other.find("terraform_data.web")->action == ChangeAction::update));
  BOOST_TEST(other.diagnostics.warning_count() == 1U);  // Terraform warns about -target.
  const Plan anew = directory->plan({.variables = variables,
                                     .replace = {"terraform_data.web"},
                                     .refresh = false,
                                     .run = directory.run()});
  BOOST_TEST((anew.find("terraform_data.web")->action == ChangeAction::replace));

  const ApplyResult destroy = directory->destroy({.run = directory.run()});
  BOOST_TEST(destroy.ok, destroy.diagnostics.text());
  BOOST_TEST(destroy.destroyed == 1U);
  BOOST_TEST(directory->show(directory.run()).resources.empty());
}

BOOST_AUTO_TEST_CASE(reads_variable_files_and_rejects_expressions, *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", small_module());
  directory.write("prod.tfvars", "env = \"prod\"\n");
  const Plan plan = directory->plan({.variable_files = {"prod.tfvars"}, .run = directory.run()});
  BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics.text());
  BOOST_TEST(plan.find("terraform_data.web")->after["input"].as_string() == "prod-web");
  BOOST_CHECK_THROW(static_cast<void>(directory->plan({.variables = {{"env", expr("var.x")}}})),
                    Error);
}

BOOST_AUTO_TEST_CASE(a_failed_plan_returns_a_result, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Resource("terraform_data", "a").set("input", expr("tonumber(\"x\")")));
  directory->save("main.tf.json", doc);
  const Plan plan = directory->plan({.run = directory.run()});
  BOOST_TEST(!plan);
  BOOST_TEST(!plan.has_changes);
  BOOST_TEST(plan.json.is_null());
  BOOST_TEST_REQUIRE(plan.diagnostics.size() == 1U);
  BOOST_TEST(plan.diagnostics[0].address == "terraform_data.a");
  BOOST_TEST(plan.diagnostics[0].path == "input");
  BOOST_TEST(plan.diagnostics[0].built_at.has_value());
  const ApplyResult apply = directory->apply({.run = directory.run()});
  BOOST_TEST(!apply);
  BOOST_TEST(apply.diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(reports_unknown_flags, *needs_terraform()) {
  Fixture directory;
  RunOptions run = directory.run();
  run.arguments = {"-no-such-flag"};
  const Plan plan = directory->plan({.run = run});
  BOOST_TEST(!plan);
  BOOST_TEST(plan.diagnostics.text().find("-no-such-flag") != std::string::npos,
             plan.diagnostics.text());
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory->output(run)), TerraformError,
                        fails_with(TerraformFailure::rejected, "-no-such-flag"));
}

BOOST_AUTO_TEST_CASE(init_reports_a_missing_module, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Module("m").source("./nowhere"));
  directory->save("main.tf.json", doc);
  const InitResult init = directory->init({.backend = false, .run = directory.run()});
  BOOST_TEST(!init);
  BOOST_TEST(init.diagnostics.text().find("Unreadable module directory") != std::string::npos,
             init.diagnostics.text());
}

BOOST_AUTO_TEST_CASE(init_falls_back_to_text_output_for_older_versions) {
  // Older versions print their usage for an unknown flag.
  const std::string no_json =
      "for one; do [ \"$one\" != -json ] || { echo 'Usage: terraform init' >&2; exit 1; }; done; ";
  const FakeProgram fine(no_json + "echo Initialized");
  BOOST_TEST(directory_of(fine).init().ok);
  const FakeProgram wrong(no_json + "printf 'Error: No\\n\\nReason.\\n' >&2; exit 1");
  const InitResult init = directory_of(wrong).init();
  BOOST_TEST(!init);
  BOOST_TEST_REQUIRE(init.diagnostics.size() == 1U);
  BOOST_TEST(init.diagnostics[0].detail == "Reason.");
}

BOOST_AUTO_TEST_CASE(options_become_flags) {
  const FakeProgram program(
      "echo \"$@\" >>calls; [ \"$1\" != show ] || { echo '{}'; exit; }; echo '{\"type\":\"x\"}'");
  const WorkingDirectory directory = directory_of(program);
  directory.init({.backend = false,
                  .backend_config_files = {"b.json", "/c.json"},
                  .upgrade = true,
                  .reconfigure = true,
                  .plugin_directories = {"/p"},
                  .run = {.arguments = {"-get=false"}}});
  static_cast<void>(directory.plan({.variable_files = {"v"},
                                    .targets = {"a.b"},
                                    .exclude = {"e.f"},
                                    .replace = {"c.d"},
                                    .destroy = true,
                                    .refresh = false,
                                    .refresh_only = true,
                                    .out = "o",
                                    .generate_config_out = "g.tf",
                                    .run = {.arguments = {"-parallelism=1"}}}));
  directory.apply();
  directory.apply({.plan_file = "-odd"});
  directory.apply({.exclude = {"a.b[\"k\"]"}});
  directory.destroy();
  directory.test({.filter = {"f"}, .test_directory = "d"});
  const std::string expected =
      "init -no-color -input=false -backend=false "
      "-backend-config=b.json -backend-config=/c.json -upgrade -reconfigure "
      "-plugin-dir=/p -json -get=false\n"
      "plan -no-color -json -input=false -detailed-exitcode -out=o -generate-config-out=g.tf "
      "-var-file=v -target=a.b -exclude=e.f -replace=c.d -destroy -refresh=false -refresh-only "
      "-parallelism=1\n"
      "show -json -no-color o\n"
      "apply -no-color -json -input=false -auto-approve\n"
      "apply -no-color -json -input=false ./-odd\n"
      "apply -no-color -json -input=false -auto-approve -exclude=a.b[\"k\"]\n"
      "apply -no-color -json -input=false -auto-approve -destroy\n"
      "test -no-color -json -filter=f -test-directory=d\n";
  BOOST_TEST(tfpp_test::read_file(program.folder() / "calls") == expected);
}

BOOST_AUTO_TEST_CASE(rejects_a_backend_config_path_with_an_equals_sign) {
  const FakeProgram program("echo '{}'");
  BOOST_CHECK_EXCEPTION(directory_of(program).init({.backend_config_files = {"a=b.json"}}), Error,
                        [](const Error& error) {
                          return std::string(error.what()).find("a=b.json") != std::string::npos;
                        });
}

BOOST_AUTO_TEST_CASE(backend_settings_come_from_files, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Terraform().backend("local", Body()), Output("o").value(1));
  directory->save("main.tf.json", doc);
  BackendConfig({{"path", "one.tfstate"}}).save((directory->path() / "a.json").string());
  BackendConfig({{"path", "two.tfstate"}})
      .save((directory->path() / "b.local.tfbackend.json").string());
  const InitResult init = directory->init(
      {.backend_config_files = {"a.json", "b.local.tfbackend.json"}, .run = directory.run()});
  BOOST_TEST_REQUIRE(init.ok, init.diagnostics.text());
  BOOST_TEST(directory->apply({.run = directory.run()}).ok);
  BOOST_TEST(directory.read("two.tfstate").find("\"outputs\"") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(backend_settings_are_literal, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Terraform().backend("local", Body()), Output("o").value(1));
  directory->save("main.tf.json", doc);
  BackendConfig({{"path", "x${y}.tfstate"}})
      .save((directory->path() / "a.json").string(),
            {.write = {.target = TerraformJudge::target()}});
  const InitResult init =
      directory->init({.backend_config_files = {"a.json"}, .run = directory.run()});
  const bool is_literal = init.ok && directory->apply({.run = directory.run()}).ok &&
                          std::filesystem::exists(directory->path() / "x${y}.tfstate");
  BOOST_TEST(is_literal, init.diagnostics.text());
}

BOOST_AUTO_TEST_CASE(numbers_keep_all_digits, *needs_terraform()) {
  Fixture directory;
  const std::string big = "123456789012345678901234567890";
  Document doc;
  doc.add(Output("big").value(number(big)), Output("huge").value(expr("1e400")),
          Output("small").value(number("0.1000000000000000000000000000001")),
          Resource("terraform_data", "a").set("input", number(big)));
  directory->save("main.tf.json", doc);
  BOOST_TEST(directory->init({.run = directory.run()}).ok);
  const Plan plan = directory->plan({.out = "p", .run = directory.run()});
  BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics.text());
  const auto text = [](const JsonValue& value) {
    return to_json(VariableValues({{"v", value}}), {.layout = Layout::compact});
  };
  const std::string input = "{\"v\":{\"input\":" + big + ",\"triggers_replace\":null}}";
  BOOST_TEST(text(plan.find("terraform_data.a")->after) == input);
  BOOST_TEST(text(plan.outputs.at(0).after) == "{\"v\":" + big + "}");
  BOOST_TEST(directory->apply({.plan_file = "p", .run = directory.run()}).ok);
  const OutputValues outputs = directory->output(directory.run());
  BOOST_TEST(outputs.at("big").value.as_number_text() == big);
  BOOST_TEST(outputs.at("huge").value.as_number_text() == "1" + std::string(400, '0'));
  BOOST_TEST(outputs.at("small").value.as_number_text() == "0.1000000000000000000000000000001");
  const State state = directory->show(directory.run());
  BOOST_TEST(state.outputs.at("big").value.as_number_text() == big);
  BOOST_TEST(text(state.find("terraform_data.a")->values).find("\"output\":" + big) !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(configuration_for_imports_is_generated, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Import(resource("terraform_data", "a")).id("abc"));
  directory->save("main.tf.json", doc);
  BOOST_TEST(directory->init({.run = directory.run()}).ok);
  const Plan plan =
      directory->plan({.generate_config_out = "generated.tf", .run = directory.run()});
  BOOST_TEST(plan.ok, plan.diagnostics.text());
  BOOST_TEST(directory.read("generated.tf").find("resource \"terraform_data\" \"a\"") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(ignores_text_around_the_json) {
  const FakeProgram after("echo '{\"o\":{\"value\":12345678901234567890123}}'; echo 'Warning: x'");
  const OutputValues outputs = directory_of(after).output();
  BOOST_TEST(outputs.at("o").value.as_number_text() == "12345678901234567890123");
  const FakeProgram before("echo 'Warning: x'; echo; echo '{\"valid\":true}'");
  BOOST_TEST(directory_of(before).validate().valid);
  BOOST_TEST(directory_of(before).show().resources.empty());
  const FakeProgram broken("echo '{\"o\":'; echo 'Warning: x'");
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory_of(broken).output()), TerraformError,
                        fails_with(TerraformFailure::unreadable, "{\"o\":"));
  const FakeProgram two("echo '{}'; echo '{\"other\":1}'");
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory_of(two).output()), TerraformError,
                        fails_with(TerraformFailure::unreadable, "{\"other\":1}"));
  const FakeProgram wrong("echo '{}'; echo 'Something else'");
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory_of(wrong).validate()), TerraformError,
                        fails_with(TerraformFailure::unreadable, "Something else"));
}

BOOST_AUTO_TEST_CASE(test_files_run, *needs_terraform()) {
  Fixture directory;
  directory->save("main.tf.json", small_module());
  directory.write("good.tftest.json", R"({"run": [
    {"applies": {"assert": {"condition": "${output.web == \"dev-web\"}", "error_message": "no"}}},
    {"plans": {"command": "plan"}}]})");
  BOOST_TEST(directory->init({.run = directory.run()}).ok);
  const TestResult good = directory->test({.run = directory.run()});
  BOOST_TEST(good.ok, good.diagnostics.text());
  BOOST_TEST(good.passed == 2U);
  BOOST_TEST_REQUIRE(good.files.size() == 1U);
  BOOST_TEST(good.files[0].path == "good.tftest.json");
  BOOST_TEST((good.files[0].status == TestStatus::passed));
  BOOST_TEST_REQUIRE(good.files[0].runs.size() == 2U);
  BOOST_TEST(good.files[0].runs[1].name == "plans");
  BOOST_TEST((good.files[0].runs[1].status == TestStatus::passed));

  directory.write("bad.tftest.json", R"({"run": [
    {"fails": {"variables": {"env": "prod"},
               "assert": {"condition": "${output.web == \"dev-web\"}",
                          "error_message": "is not for dev"}}},
    {"is_skipped": {"assert": {"condition": "${var.nothing == 1}", "error_message": "x"}}}]})");
  const TestResult bad = directory->test({.filter = {"bad.tftest.json"}, .run = directory.run()});
  BOOST_TEST(!bad.ok);
  BOOST_TEST_REQUIRE(bad.files.size() == 1U);
  BOOST_TEST_REQUIRE(bad.files[0].runs.size() == 2U);
  BOOST_TEST((bad.files[0].runs[0].status == TestStatus::failed));
  BOOST_TEST_REQUIRE(bad.files[0].runs[0].diagnostics.size() == 1U);
  BOOST_TEST(bad.files[0].runs[0].diagnostics[0].summary == "Test assertion failed");
  BOOST_TEST(bad.files[0].runs[0].diagnostics[0].detail == "is not for dev");
  BOOST_TEST(bad.failed == 1U);
  BOOST_TEST(bad.diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(formats_native_syntax, *needs_terraform()) {
  Fixture directory;
  directory.write("a.tf", "locals {\na=1\n}\n");
  directory.write("b.tf", "locals {\n  b = 1\n}\n");
  const FormatResult would = directory->fmt({.write = false, .run = directory.run()});
  BOOST_TEST(would.ok);
  BOOST_TEST(would.files == std::vector<std::string>{"a.tf"}, boost::test_tools::per_element());
  BOOST_TEST(directory.read("a.tf") == "locals {\na=1\n}\n");
  const FormatResult did = directory->fmt({.paths = {"a.tf"}, .run = directory.run()});
  BOOST_TEST(did.ok);
  BOOST_TEST(did.files.size() == 1U);
  BOOST_TEST(directory.read("a.tf") == "locals {\n  a = 1\n}\n");
  directory.write("c.tf", "\nlocals {\n  c = = 1\n}\n");
  const FormatResult broken = directory->fmt({.run = directory.run()});
  BOOST_TEST(!broken.ok);
  BOOST_TEST_REQUIRE(!broken.diagnostics.empty());
  BOOST_TEST(broken.diagnostics[0].range.file == "c.tf");
  BOOST_TEST(broken.diagnostics[0].range.start.line == 3U);
}

BOOST_AUTO_TEST_CASE(reports_the_terraform_version, *needs_terraform()) {
  Fixture directory;
  const bool is_opentofu = directory->program().run({"-help"}).out.starts_with("Usage: tofu");
  const TerraformVersion version = directory->program().version(directory.run());
  BOOST_TEST((version.product == (is_opentofu ? Product::opentofu : Product::terraform)));
  BOOST_TEST(version.version.starts_with("1."));
  BOOST_TEST(!version.platform.empty());
}

BOOST_AUTO_TEST_CASE(a_timeout_stops_apply_and_its_children, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Resource("terraform_data", "slow")
              .provisioner(Provisioner("local-exec").set("command", "echo begun; sleep 100")));
  directory->save("main.tf.json", doc);
  RunOptions run = directory.run();
  run.timeout = 2s;
  const Stopwatch watch;
  BOOST_CHECK_EXCEPTION(directory->apply({.run = run}), TerraformError,
                        fails_with(TerraformFailure::timed_out, "took longer than 2000 ms"));
  BOOST_TEST((watch.elapsed() < 50s));
  // The state lock has been released.
  BOOST_TEST(directory->destroy({.run = directory.run()}).ok);
}

BOOST_AUTO_TEST_CASE(a_running_apply_can_be_canceled, *needs_terraform()) {
  Fixture directory;
  Document doc;
  doc.add(Resource("terraform_data", "slow")
              .provisioner(Provisioner("local-exec").set("command", "sleep 100")));
  directory->save("main.tf.json", doc);
  std::stop_source source;
  RunOptions run = directory.run();
  run.stop = source.get_token();
  run.on_progress = [&](const ProgressEvent& event) {
    if (event.type == "provision_start") source.request_stop();
  };
  const Stopwatch watch;
  BOOST_CHECK_EXCEPTION(directory->apply({.run = run}), TerraformError,
                        fails_with(TerraformFailure::canceled));
  BOOST_TEST((watch.elapsed() < 50s));
}

BOOST_AUTO_TEST_CASE(unrecognized_output_is_an_error) {
  const FakeProgram program("echo garbage; echo rubbish >&2");
  const WorkingDirectory directory = directory_of(program);
  const auto unreadable = fails_with(TerraformFailure::unreadable, "\"garbage\"");
  BOOST_CHECK_EXCEPTION(directory.init(), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.validate()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.plan()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(directory.apply(), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.output()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.show()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(directory.test(), TerraformError, unreadable);
}

BOOST_AUTO_TEST_CASE(a_silent_failure_is_an_error) {
  const FakeProgram program("exit 1");
  const WorkingDirectory directory = directory_of(program);
  const auto unreadable = fails_with(TerraformFailure::unreadable, "status 1 and printed nothing");
  BOOST_CHECK_EXCEPTION(directory.init(), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.validate()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.plan()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(directory.apply(), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(static_cast<void>(directory.output()), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(directory.test(), TerraformError, unreadable);
  BOOST_CHECK_EXCEPTION(directory.fmt(), TerraformError, unreadable);
}

BOOST_AUTO_TEST_CASE(a_plan_has_the_arguments_of_early_and_late_reads, *needs_terraform()) {
  Fixture directory;
  directory.write("other.tfstate", R"({"version": 4, "serial": 1, "lineage": "a", "outputs": {}})");
  directory.write("main.tf", R"(resource "terraform_data" "new" {}
    data "terraform_remote_state" "early" {
      backend = "local"
      config  = { path = "other.tfstate" }
    }
    data "terraform_remote_state" "late" {
      backend    = "local"
      config     = { path = "late.tfstate" }
      depends_on = [terraform_data.new]
    })");
  const Plan plan = directory->plan({.run = Fixture::run()});
  for (const char* path : {"other.tfstate", "late.tfstate"})
    BOOST_TEST(
        testing::count_is(plan, testing::data_sources(), 1, testing::with("config.path", path)));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_working_directory_tests
