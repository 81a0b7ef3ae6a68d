// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include "support/scoped_variable.hpp"
#include <tfpp/api/tools/terraform/program.hpp>

#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

namespace terraform_program_tests {

using namespace std::chrono_literals;
using namespace tfpp;
using tfpp_test::FakeProgram;
using tfpp_test::ScopedVariable;

auto fails_with(TerraformFailure failure, std::string_view what) {
  return [failure, what](const TerraformError& error) {
    BOOST_TEST_MESSAGE(error.what());
    return error.failure() == failure &&
           std::string_view(error.what()).find(what) != std::string_view::npos;
  };
}

/// A script that imitates the `version` command.
constexpr const char* says_version =
    "[ \"$2\" = -json ] && echo '{\"terraform_version\": \"1.2.3\", \"platform\": \"p\"}' || "
    "echo 'OpenTofu v1.2.3'";

BOOST_AUTO_TEST_SUITE(terraform_program)

BOOST_AUTO_TEST_CASE(is_found_by_path_and_on_path) {
  const FakeProgram program(says_version);
  const ScopedVariable path("PATH", "/nowhere::" + program.folder().string());
  BOOST_TEST(TerraformProgram("program").path() == program.path());
  BOOST_TEST(TerraformProgram(program.path()).path() == program.path());
}

BOOST_AUTO_TEST_CASE(explains_why_a_program_cannot_be_used) {
  const FakeProgram program("");
  BOOST_CHECK_EXCEPTION(
      TerraformProgram("no-such-program"), TerraformError,
      fails_with(TerraformFailure::not_found, "cannot find the program no-such-program on PATH"));
  BOOST_CHECK_EXCEPTION(
      TerraformProgram("/no/such/program"), TerraformError,
      fails_with(TerraformFailure::not_found, "cannot find the program /no/such/program"));
  BOOST_CHECK_EXCEPTION(TerraformProgram(program.folder()), TerraformError,
                        fails_with(TerraformFailure::cannot_start, "is not an executable file"));
}

BOOST_AUTO_TEST_CASE(the_environment_variable_overrides_path) {
  const FakeProgram program(says_version);
  const ScopedVariable named("TFPP_TERRAFORM", program.path().string());
  BOOST_TEST(find_terraform()->path() == program.path());
  BOOST_TEST(TerraformProgram().path() == program.path());
}

BOOST_AUTO_TEST_CASE(an_invalid_environment_variable_is_an_error) {
  const ScopedVariable named("TFPP_TERRAFORM", "/no/such/program");
  BOOST_CHECK_EXCEPTION(static_cast<void>(find_terraform()), TerraformError,
                        fails_with(TerraformFailure::not_found, "invalid TFPP_TERRAFORM: cannot"));
}

BOOST_AUTO_TEST_CASE(explains_what_to_do_if_no_program_is_found) {
  const ScopedVariable named("TFPP_TERRAFORM", "");
  const ScopedVariable path("PATH", "/nowhere");
  BOOST_TEST(!find_terraform().has_value());
  BOOST_CHECK_EXCEPTION(TerraformProgram(), TerraformError,
                        fails_with(TerraformFailure::not_found, "TFPP_TERRAFORM"));
}

BOOST_AUTO_TEST_CASE(falls_back_to_tofu) {
  const FakeProgram program(says_version);
  std::filesystem::rename(program.path(), program.folder() / "tofu");
  const ScopedVariable named("TFPP_TERRAFORM", "");
  const ScopedVariable path("PATH", program.folder().string());
  BOOST_TEST(find_terraform()->path() == program.folder() / "tofu");
  const TerraformVersion version = find_terraform()->version();
  BOOST_TEST((version.product == grammar::Product::opentofu));
  BOOST_TEST(version.version == "1.2.3");
  BOOST_TEST(version.platform == "p");
}

BOOST_AUTO_TEST_CASE(rejects_other_programs_and_quotes_their_output) {
  const FakeProgram program("echo garbage; echo why >&2");
  BOOST_CHECK_EXCEPTION(
      static_cast<void>(TerraformProgram(program.path()).version()), TerraformError,
      [](const TerraformError& error) {
        BOOST_TEST(error.what() ==
                   "program version exited with status 0 and printed \"garbage\", which is not "
                   "Terraform's output format; check the program path. Standard error: \"why\"");
        return error.failure() == TerraformFailure::unreadable && error.out() == "garbage\n" &&
               error.err() == "why\n";
      });
}

BOOST_AUTO_TEST_CASE(runs_a_command_with_leading_and_trailing_arguments) {
  const FakeProgram program("echo \"$@\"; pwd; exit 9");
  const TerraformProgram terraform(program.path(), {"-schemas", "x"});
  const CommandOutput output =
      terraform.run({"state", "list"}, program.folder(), {.arguments = {"-more"}});
  BOOST_TEST(output.status == 9);
  BOOST_TEST(output.out == "-schemas x state list -more\n" +
                               std::filesystem::canonical(program.folder()).string() + "\n");
}

BOOST_AUTO_TEST_CASE(extra_flags_precede_operands) {
  const FakeProgram program("printf '%s' \"$*\"");
  const auto line = [&](const std::vector<std::string>& words, const char* extra = "-x") {
    return TerraformProgram(program.path()).run(words, ".", {.arguments = {extra}}).out;
  };
  BOOST_TEST(line({"apply", "-input=false", "p"}) == "apply -input=false -x p");
  BOOST_TEST(line({"-chdir=d", "state", "show", "a.b"}) == "-chdir=d state show -x a.b");
  BOOST_TEST(line({"import", "-var", "a=1", "a.b", "id"}) == "import -var a=1 -x a.b id");
  BOOST_TEST(line({"apply", "-target", "a.b"}) == "apply -x -target a.b");
  BOOST_TEST(line({"fmt", "-"}) == "fmt -x -");
  BOOST_TEST(line({"import", "a.b"}, "id") == "import a.b id");
  BOOST_TEST(line({"run-all", "apply"}) == "run-all apply -x");
  BOOST_TEST(line({"state"}) == "state -x");
}

BOOST_AUTO_TEST_CASE(says_when_the_grace_period_was_too_short) {
  const FakeProgram program("trap '' INT; echo ready; sleep 100");
  std::stop_source source;
  RunOptions options{
      .timeout = std::chrono::milliseconds::max(), .stop = source.get_token(), .grace = 1ms};
  options.on_progress = [&](const ProgressEvent&) { source.request_stop(); };
  BOOST_CHECK_EXCEPTION(TerraformProgram(program.path()).run({"test"}, ".", options),
                        TerraformError,
                        fails_with(TerraformFailure::canceled, "killed 1 ms after the interrupt"));
  BOOST_TEST((RunOptions().grace >= 10min));
}

BOOST_AUTO_TEST_CASE(sets_automation_variables_unless_overridden) {
  const FakeProgram program("echo $TF_IN_AUTOMATION,$CHECKPOINT_DISABLE");
  const TerraformProgram terraform(program.path());
  BOOST_TEST(terraform.run({}).out == "1,1\n");
  const RunOptions other{.environment = {{"TF_IN_AUTOMATION", "no"}, {"CHECKPOINT_DISABLE", {}}}};
  BOOST_TEST(terraform.run({}, ".", other).out == "no,\n");
}

BOOST_AUTO_TEST_CASE(reports_events_and_plain_lines) {
  const FakeProgram program(
      "echo '{\"type\":\"version\",\"@message\":\"Hello\"}'; echo '{broken'; echo warned >&2");
  std::vector<std::string> reported;
  RunOptions options;
  options.on_progress = [&](const ProgressEvent& event) {
    const bool is_json = event.json.is_object();
    std::string one(event.type);
    ((one += '/') += event.message) += is_json ? "/json" : "/text";
    if (event.is_error_stream) one += "/error";
    reported.push_back(std::move(one));
  };
  TerraformProgram(program.path()).run({}, ".", options);
  std::sort(reported.begin(), reported.end());
  const std::vector<std::string> expected{"/warned/text/error", "/{broken/text",
                                          "version/Hello/json"};
  BOOST_TEST(reported == expected, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_stopped_program_throws_with_its_partial_output) {
  const FakeProgram program("echo began; exec sleep 100");
  const TerraformProgram terraform(program.path());
  BOOST_CHECK_EXCEPTION(
      terraform.run({"plan"}, ".", {.timeout = 200ms}), TerraformError,
      [](const TerraformError& error) {
        BOOST_TEST(error.what() == "program plan took longer than 200 ms and was stopped");
        return error.failure() == TerraformFailure::timed_out;
      });
  std::stop_source source;
  RunOptions options{.stop = source.get_token()};
  options.on_progress = [&](const ProgressEvent&) { source.request_stop(); };
  BOOST_CHECK_EXCEPTION(
      terraform.run({"plan"}, ".", options), TerraformError, [](const TerraformError& error) {
        BOOST_TEST(error.out() == "began\n");
        return fails_with(TerraformFailure::canceled, "program plan was stopped")(error);
      });
  const FakeProgram killed("kill -KILL $$");
  BOOST_CHECK_EXCEPTION(TerraformProgram(killed.path()).run({}), TerraformError,
                        fails_with(TerraformFailure::killed, "was killed by signal 9"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_program_tests
