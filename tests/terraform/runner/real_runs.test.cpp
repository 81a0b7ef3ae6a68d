// SPDX-License-Identifier: BSL-1.0
// Failures, interruptions and unusual options, with a real Terraform and a local state.
#include "support/scoped_variable.hpp"
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace terraform_real_runs_tests {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using namespace tfpp;
using tfpp_test::needs_providers;
using tfpp_test::needs_terraform;
using tfpp_test::TerraformJudge;
using tfpp_test::without_settings;

/// A temporary working directory with a `main.tf`.
class Folder {
 public:
  explicit Folder(const std::string& text) { write("main.tf", text); }

  const WorkingDirectory* operator->() const noexcept { return &directory_; }
  void write(const std::string& file, const std::string& text) const {
    std::ofstream(folder_.path() / file) << text;
  }
  [[nodiscard]] bool has(const std::string& file) const {
    return fs::exists(folder_.path() / file);
  }

 private:
  TemporaryDirectory folder_{};
  WorkingDirectory directory_{TerraformProgram(TerraformJudge::program()), folder_.path()};
};

RunOptions with_arguments(std::vector<std::string> arguments) {
  RunOptions options = without_settings();
  options.arguments = std::move(arguments);
  return options;
}

bool mentions(const Diagnostics& diagnostics, const std::string& text) {
  return diagnostics.text().contains(text);
}

template <class Condition>
bool soon(const Condition& condition) {
  for (int attempt = 0; attempt < 12000 && !condition(); ++attempt)
    std::this_thread::sleep_for(10ms);
  return condition();
}

/// Calls `work` in a process whose temporary files are in `scratch`, and presses Ctrl-C there once
/// the file `sign` exists.
template <class Work>
void interrupt_caller(const fs::path& scratch, const fs::path& sign, const Work& work) {
  const ::pid_t caller = ::fork();
  BOOST_REQUIRE(caller >= 0);
  if (caller == 0) {
    ::setpgid(0, 0);
    static_cast<void>(std::signal(SIGINT, SIG_DFL));
    const tfpp_test::ScopedVariable variable("TMPDIR", scratch);
    work();
    ::_exit(0);
  }
  BOOST_TEST(soon([&] { return fs::exists(sign); }));
  BOOST_TEST(!fs::is_empty(scratch));
  ::kill(-caller, SIGINT);
  ::waitpid(caller, nullptr, 0);
}

constexpr const char* counted = R"(
  variable "v" { default = 0 }
  resource "terraform_data" "a" { count = var.v }
)";

BOOST_AUTO_TEST_SUITE(real_runs)

BOOST_AUTO_TEST_CASE(an_interrupted_caller_leaves_a_state_and_nothing_else, *needs_terraform()) {
  const Folder folder(R"(
    variable "secret" { sensitive = true }
    resource "terraform_data" "work" {
      provisioner "local-exec" { command = "touch begun; sleep 100" }
    })");
  const TemporaryDirectory scratch;
  interrupt_caller(scratch.path(), folder->path() / "begun", [&] {
    folder->apply({.variables = {{"secret", "hunter2"}}, .run = without_settings()});
  });
  // The files are removed once no process has Terraform's output open.
  BOOST_TEST(soon([&] { return fs::is_empty(scratch.path()); }));
  BOOST_TEST(!folder.has(".terraform.tfstate.lock.info"));
  BOOST_TEST((folder->show(without_settings()).find("terraform_data.work") != nullptr));
}

BOOST_AUTO_TEST_CASE(an_interrupted_predicate_leaves_no_files) {
  const TemporaryDirectory scratch;
  const TemporaryDirectory signs;
  const TerraformProgram slow("/bin/sh",
                              {"-c", ": >\"$0\"; exec sleep 100", signs.path() / "begun"});
  interrupt_caller(scratch.path(), signs.path() / "begun", [&] {
    static_cast<void>(
        testing::plans_in_terraform(Document(), {.program = slow, .variables = {{"v", 1}}}));
  });
  BOOST_TEST(soon([&] { return fs::is_empty(scratch.path()); }));
}

BOOST_AUTO_TEST_CASE(a_missing_variable_file_leaves_no_plan, *needs_terraform()) {
  const Folder folder(counted);
  const Plan plan =
      folder->plan({.variable_files = {"typo"}, .out = "p", .run = without_settings()});
  BOOST_TEST(!plan);
  BOOST_TEST(mentions(plan.diagnostics, "Failed to read variables file"));
  BOOST_TEST(!folder.has("p"));
}

BOOST_AUTO_TEST_CASE(a_saved_plan_takes_any_name_and_extra_flags, *needs_terraform()) {
  const Folder folder(counted);
  const Plan plan = folder->plan({.variables = {{"v", 2}},
                                  .targets = {"terraform_data.a[0]"},
                                  .out = "--de",
                                  .run = without_settings()});
  BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics.text());
  BOOST_TEST(!plan.is_complete);
  const ApplyResult apply =
      folder->apply({.plan_file = "--de", .run = with_arguments({"-parallelism=2"})});
  BOOST_TEST(apply.added == 1U, apply.diagnostics.text());
  BOOST_TEST(!folder->plan({.run = with_arguments({"-target=terraform_data.a"})}).is_complete);
}

BOOST_AUTO_TEST_CASE(fmt_takes_paths_and_extra_flags, *needs_terraform()) {
  const Folder folder("locals {\na=1\n}\n");
  const FormatResult result =
      folder->fmt({.paths = {"main.tf"}, .run = with_arguments({"-diff", "-check"})});
  BOOST_TEST(result.ok, result.diagnostics.text());
  BOOST_TEST(result.files == std::vector<std::string>{"main.tf"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_failed_apply_counts_the_finished_objects, *needs_terraform()) {
  const Folder folder(R"(
    resource "terraform_data" "a" { count = 2 }
    resource "terraform_data" "b" {
      depends_on = [terraform_data.a]
      provisioner "local-exec" { command = "exit 1" }
    })");
  const ApplyResult result = folder->apply({.run = without_settings()});
  BOOST_TEST(!result);
  BOOST_TEST(result.added == 2U);
}

BOOST_AUTO_TEST_CASE(errors_do_not_quote_files_of_values, *needs_terraform()) {
  const Folder folder(R"(
    variable "secret" { sensitive = true }
    variable "n" { type = number })");
  const Plan plan =
      folder->plan({.variables = {{"secret", "hunter2"}, {"n", "x"}}, .run = without_settings()});
  BOOST_TEST(mentions(plan.diagnostics, "Invalid value for input variable"));
  BOOST_TEST(plan.diagnostics.json().find("hunter2") == std::string::npos);
  folder.write("backend.tf", "terraform {\n  backend \"local\" {}\n}\n");
  const InitResult init =
      folder->init({.backend_config = {{"token", "hunter2"}}, .run = without_settings()});
  BOOST_TEST(mentions(init.diagnostics, "token"));
  BOOST_TEST(!mentions(init.diagnostics, "hunter2"));
}

BOOST_AUTO_TEST_CASE(backend_settings_are_literal_and_a_state_can_migrate, *needs_terraform()) {
  const Folder folder("terraform {\n  backend \"local\" {}\n}\noutput \"o\" { value = 1 }\n");
  const std::string odd = "${a} $${b} %{c} \"é\\n\t= [1]";
  BOOST_TEST_REQUIRE(
      folder->init({.backend_config = {{"path", odd}}, .run = without_settings()}).ok);
  BOOST_TEST(folder->apply({.run = without_settings()}).ok);
  BOOST_TEST(folder.has(odd));
  const InitResult moved = folder->init({.backend_config = {{"path", "moved"}},
                                         .run = with_arguments({"-migrate-state", "-force-copy"})});
  BOOST_TEST(moved.ok, moved.diagnostics.text());
  BOOST_TEST(folder.has("moved"));
}

BOOST_AUTO_TEST_CASE(init_explains_wrong_flags, *needs_terraform()) {
  const Folder folder("");
  const InitResult both = folder->init({.backend = false, .run = with_arguments({"-cloud=false"})});
  BOOST_TEST(mentions(both.diagnostics, "mutually-exclusive"), both);
  const InitResult unknown = folder->init({.run = with_arguments({"-no-such-flag"})});
  BOOST_TEST(mentions(unknown.diagnostics, "Failed to parse command-line flags"), unknown);
}

BOOST_AUTO_TEST_CASE(a_test_that_leaves_objects_fails_and_names_them, *needs_terraform()) {
  const Folder folder(R"(
    resource "terraform_data" "stuck" {
      provisioner "local-exec" {
        when    = destroy
        command = "exit 1"
      }
    })");
  folder.write("a.tftest.hcl", "run \"r\" {}\n");
  const TestResult result = folder->test({.run = without_settings()});
  BOOST_TEST(!result);
  BOOST_TEST(mentions(result.diagnostics, "- terraform_data.stuck"), result);
  BOOST_TEST_REQUIRE(result.files.size() == 1U);
  BOOST_TEST(result.files[0].status == TestStatus::errored);
}

BOOST_AUTO_TEST_CASE(schemas_need_no_backend, *needs_providers()) {
  const Folder folder("terraform {\n  backend \"local\" {}\n}\nresource \"random_pet\" \"a\" {}\n");
  BOOST_CHECK_THROW(folder->schemas(without_settings()), TerraformError);
  const auto mirror = fs::absolute(tfpp_test::environment_variable("TFPP_PROVIDERS"));
  BOOST_TEST_REQUIRE(
      folder->init({.backend = false, .plugin_directories = {mirror}, .run = without_settings()})
          .ok);
  const Schemas schemas = folder->schemas(without_settings());
  BOOST_TEST(!!schemas.resource("random_pet"));
  BOOST_TEST(folder.has(".tfpp-schemas"));
  BOOST_TEST(folder->validate({.run = without_settings()}).valid);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_real_runs_tests
