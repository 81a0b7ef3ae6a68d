// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/impl/tools/terraform/command_line.hpp>
#include <tfpp/impl/tools/terraform/verdicts.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace terraform_verdicts_tests {

using namespace tfpp;
using tfpp_test::FakeProgram;

WorkingDirectory directory_of(const FakeProgram& program) {
  return {TerraformProgram(program.path()), program.folder()};
}

std::string printing(const std::string& lines) { return "cat <<'END'\n" + lines + "\nEND\n"; }

template <class Result>
std::string text_of(const Result& result) {
  std::ostringstream out;
  out << result;
  return out.str();
}

template <class Call>
std::string message_of(const Call& call) {
  try {
    static_cast<void>(call());
  } catch (const Error& error) {
    return error.what();
  }
  return "nothing was thrown";
}

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

BOOST_AUTO_TEST_SUITE(terraform_verdicts)

BOOST_AUTO_TEST_CASE(a_result_with_an_error_is_never_ok) {
  for (const char* event :
       {R"({"type":"diagnostic","diagnostic":{"severity":"error","summary":"Wrong"}})",
        R"({"@level":"error","@message":"Wrong"})",
        R"({"@level":"error","@message":"\nError: Wrong\n\nWhy."})"}) {
    BOOST_TEST_INFO_SCOPE(event);
    const FakeProgram program(": >saved; " + printing(event));
    const WorkingDirectory directory = directory_of(program);
    BOOST_TEST(text_of(directory.init()).starts_with("init failed\nerror: Wrong\n"));
    BOOST_TEST(!directory.apply());
    BOOST_TEST(!directory.test());
    BOOST_TEST(!directory.plan({.out = "saved"}));
    BOOST_TEST(!std::filesystem::exists(program.folder() / "saved"));
    BOOST_TEST(!testing::plans_in_terraform(Document(), {.program = directory.program()}));
  }
  const FakeProgram valid(printing(R"({"valid":true,"diagnostics":[{"severity":"error"}]})"));
  BOOST_TEST(!directory_of(valid).validate());
  const FakeProgram formats("echo 'Error: Wrong' >&2");
  BOOST_TEST(!directory_of(formats).fmt());
  const FakeProgram tests(printing(R"({"type":"test_summary","test_summary":{"failed":1}})"));
  BOOST_TEST(!directory_of(tests).test());
}

BOOST_AUTO_TEST_CASE(a_failure_always_has_an_error) {
  const FakeProgram crashes("echo '{}'; echo 'panic: oops' >&2; exit 11");
  BOOST_TEST(
      has(text_of(directory_of(crashes).apply()), "status 11. Standard error: \"panic: oops\""));
  const FakeProgram usage("echo 'Usage: tofu [global options] init' >&2; exit 1");
  BOOST_TEST(has(text_of(directory_of(usage).init()), "RunOptions::arguments"));
}

BOOST_AUTO_TEST_CASE(a_failed_apply_counts_what_it_completed) {
  std::string events;
  for (const char* action : {"create", "create", "update", "read", "delete"})
    events += detail::joined({R"({"type":"apply_complete","hook":{"action":")", action, "\"}}\n"});
  const FakeProgram fails(printing(events) + "exit 1");
  BOOST_TEST(text_of(directory_of(fails).apply())
                 .starts_with("2 added, 1 changed, 1 destroyed, then failed"));
  const FakeProgram succeeds(printing(
      events + R"({"type":"change_summary","changes":{"add":2,"import":3,"operation":"apply"}})"));
  BOOST_TEST(text_of(directory_of(succeeds).apply()) ==
             "3 imported, 2 added, 0 changed, 0 destroyed");
}

BOOST_AUTO_TEST_CASE(a_byte_order_mark_is_skipped) {
  const std::string mark = "\xEF\xBB\xBF";
  const FakeProgram outputs(printing(mark + R"({"o":{"type":"string","value":"x"}})"));
  BOOST_TEST(directory_of(outputs).output().at("o").value.as_string() == "x");
  const FakeProgram valid(printing("Warning\r\n" + mark + "{\"valid\":true}\r"));
  BOOST_TEST(directory_of(valid).validate().valid);
  const FakeProgram applies(printing(mark + R"({"type":"change_summary","changes":{"add":1}})"));
  BOOST_TEST(directory_of(applies).apply().added == 1U);
  const FakeProgram formats(printing(mark + "a.tf\r"));
  BOOST_TEST(text_of(directory_of(formats).fmt()) == "a.tf\n");
  const FakeProgram version(printing(mark + "OpenTofu v1\n{\"terraform_version\":\"1\"}"));
  BOOST_TEST(text_of(directory_of(version).program().version()) == "OpenTofu 1");
}

BOOST_AUTO_TEST_CASE(unreadable_output_is_quoted_without_its_values) {
  for (const char* output :
       {R"({"o":{"sensitive":true,"value":"hunter2")", R"({"value":"hunter2",)",
        R"(stdout: {"format_version":"1.2","variables":{"p":{"value":"hunter2"}}})"}) {
    const FakeProgram program(printing(output));
    const std::string message = message_of([&] { return directory_of(program).output(); });
    BOOST_TEST(has(message, "not Terraform's output format"), message);
    BOOST_TEST(!has(message, "hunter2"), message);
  }
}

BOOST_AUTO_TEST_CASE(control_characters_are_escaped) {
  const FakeProgram events(printing(
      R"({"type":"diagnostic","@message":"\u001b[2J","@testfile":"f\u001b","@testrun":"r\u001b",)"
      R"("diagnostic":{"summary":"a\u001b","detail":"b\u001b\nc","address":"\u001b",)"
      R"("range":{"filename":"\u001b"}}})"));
  std::string all;
  const TestResult result = directory_of(events).test(
      {.run = {.on_progress = [&](const ProgressEvent& event) { all += event.message; }}});
  BOOST_TEST_REQUIRE(result.files.size() == 1U);
  all += text_of(result) + text_of(result.files[0]);
  for (const char* script :
       {R"(printf '\033]0;x\007')", R"(printf 'Error: \033]0;x\007' >&2; exit 1)"}) {
    const FakeProgram program(script);
    all += message_of([&] { return directory_of(program).output(); });
    all += text_of(directory_of(program).fmt());
  }
  BOOST_TEST(all.find_first_of("\x1b\x07") == std::string::npos, detail::text::printable(all));
  BOOST_TEST(has(all, "b\\u001b\n  c"));
}

BOOST_AUTO_TEST_CASE(backend_settings_are_passed_in_a_private_file) {
  const FakeProgram program(
      R"(echo "$@" >line; file=${4#*=}; cp "$file" copy; ls -ld "${file%/*}" >mode; echo '{}')");
  const WorkingDirectory directory = directory_of(program);
  BOOST_TEST(directory
                 .init({.backend_config = {{"secret_key", "old"},
                                           {"credentials", "{\"a\":\"${b}\"}\n"},
                                           {"labels", "{a = 1}"},
                                           {"secret_key", "hunter2"}}})
                 .ok);
  BOOST_TEST(!has(tfpp_test::read_file(program.folder() / "line"), "hunter2"));
  BOOST_TEST(tfpp_test::read_file(program.folder() / "mode").starts_with("drwx------"));
  BOOST_TEST(tfpp_test::read_file(program.folder() / "copy") ==
             "credentials = \"{\\u0022a\\u0022:\\u0022\\u0024{b}\\u0022}\\u000a\"\n"
             "labels = (\n{a = 1}\n)\nsecret_key = \"hunter2\"\n");
  const std::string message =
      message_of([&] { return directory.init({.backend_config = {{"token=hunter2", ""}}}); });
  BOOST_TEST(message.starts_with("init: \"token=...\" in backend_config is not"), message);
}

BOOST_AUTO_TEST_CASE(every_collection_setting_of_a_backend_takes_an_expression) {
  const auto tables =
      detail::read_json(tfpp_test::read_file(TFPP_TESTS "/../scripts/generate/backends.json"));
  BOOST_TEST_REQUIRE(tables.has_value());
  const auto& backends =
      tables->at_pointer("/provider_schemas/terraform.io~1builtin~1terraform/state_store_schemas");
  for (const auto& backend : backends.as_object()) {
    for (const auto& setting : backend.value().at_pointer("/block/attributes").as_object()) {
      const std::string name = setting.key();
      const auto* type = setting.value().as_object().if_contains("type");
      BOOST_TEST(detail::takes_expression(name) != (type != nullptr && type->is_string()), name);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_terraform_does_not_read_is_not_accepted) {
  const FakeProgram program("echo 'Terraform v1.11.4'; echo '{\"valid\":true}'");
  for (const char* file : {"main.tofu.json", ".main.tf.json"}) {
    const auto verdict = testing::accepted_by_terraform(
        Document(),
        {.program = TerraformProgram(program.path()), .file = file, .save = {.any_name = true}});
    BOOST_TEST(verdict.undecided());
    BOOST_TEST(has(verdict.message(), "does not read a file called"), verdict);
  }
}

BOOST_AUTO_TEST_CASE(plan_and_apply_have_the_same_planning_options) {
  const auto flags_of = [](auto options) {
    // These declarations stop compiling if only one of the types gains a member.
    if constexpr (requires { options.out; }) {
      [[maybe_unused]] const auto& [a, b, c, d, e, f, g, h, out, generated, run] = options;
    } else {
      [[maybe_unused]] const auto& [file, a, b, c, d, e, f, g, h, run] = options;
    }
    options.variable_files = {"v"};
    options.targets = options.exclude = options.replace = {"a.b"};
    detail::CommandLine line("command");
    line.planning(options, {});
    return line.take();
  };
  BOOST_TEST(flags_of(PlanOptions()) == flags_of(ApplyOptions()), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_verdicts_tests
