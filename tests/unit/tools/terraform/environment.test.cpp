// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include "support/scoped_variable.hpp"
#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/impl/tools/terraform/environment.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <fstream>
#include <string>

namespace terraform_environment_tests {

using namespace tfpp;
using tfpp_test::FakeProgram;
using tfpp_test::ScopedVariable;

/// A program that succeeds, and records its `TF_` variables.
class Recorder {
 public:
  [[nodiscard]] WorkingDirectory directory() const {
    return {TerraformProgram(program_.path()), program_.folder()};
  }
  [[nodiscard]] bool has_run() const { return std::filesystem::exists(program_.folder() / "seen"); }
  [[nodiscard]] bool saw(const std::string& text) const {
    return tfpp_test::read_file(program_.folder() / "seen").contains(text);
  }

 private:
  FakeProgram program_{R"(env | grep ^TF_ >>"${0%/*}/seen"; echo '{"valid":true}')"};
};

bool mentions(const Diagnostics& diagnostics, const std::string& text) {
  return diagnostics.text().contains(text);
}

BOOST_AUTO_TEST_SUITE(terraform_environment)

BOOST_AUTO_TEST_CASE(inherited_flags_that_change_a_command_stop_it) {
  for (const char* name : {"TF_CLI_ARGS", "TF_CLI_ARGS_apply"}) {
    for (const char* flags :
         {"-destroy", "-no-color --target=a.b", "-parallelism 2\t-state=s", "'-destroy'",
          "-var=password=hunter2", "-var password=hunter2", "hunter2"}) {
      BOOST_TEST_CONTEXT(name << '=' << flags) {
        const ScopedVariable variable(name, flags);
        const Recorder recorder;
        const ApplyResult result = recorder.directory().apply();
        BOOST_TEST(!result);
        BOOST_TEST(mentions(result.diagnostics, name));
        BOOST_TEST(!mentions(result.diagnostics, "hunter2"));
        BOOST_TEST(!recorder.has_run());
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(harmless_flags_and_input_variables_are_inherited) {
  const ScopedVariable flags("TF_CLI_ARGS_apply", "-no-color  -parallelism 2 -lock-timeout=5m");
  const ScopedVariable of_another_command("TF_CLI_ARGS_plan", "-destroy");
  const ScopedVariable input("TF_VAR_v", "1");
  const ScopedVariable data("TF_DATA_DIR", ".data");
  const Recorder recorder;
  BOOST_TEST(recorder.directory().apply().ok);
  BOOST_TEST(recorder.saw("-parallelism 2"));
  BOOST_TEST(recorder.saw("TF_VAR_v=1"));
  BOOST_TEST(recorder.saw("TF_DATA_DIR=.data"));
}

BOOST_AUTO_TEST_CASE(commands_without_state_ignore_inherited_flags) {
  const ScopedVariable flags("TF_CLI_ARGS", "-no-tests");
  const ScopedVariable workspace("TF_WORKSPACE", "staging");
  const Recorder recorder;
  BOOST_TEST(recorder.directory().validate().valid);
  BOOST_TEST(recorder.directory().fmt().ok);
  BOOST_TEST(!recorder.saw("TF_CLI_ARGS"));
}

BOOST_AUTO_TEST_CASE(another_state_is_used_only_on_request) {
  for (const auto& [name, value] : {std::pair<std::string, std::string>{"TF_WORKSPACE", "staging"},
                                    {"TF_DATA_DIR", "/shared/data"},
                                    {"TF_DATA_DIR", "a/../../data"}}) {
    BOOST_TEST_INFO_SCOPE(name << '=' << value);
    const ScopedVariable variable(name, value);
    const Recorder recorder;
    const WorkingDirectory directory = recorder.directory();
    BOOST_TEST(mentions(directory.init().diagnostics, name));
    BOOST_TEST(!directory.plan());
    BOOST_TEST(!directory.destroy());
    BOOST_CHECK_THROW(static_cast<void>(directory.output()), TerraformError);
    BOOST_CHECK_THROW(static_cast<void>(directory.show()), TerraformError);
    BOOST_TEST(!recorder.has_run());
    BOOST_TEST(directory.apply({.run = {.environment = {{name, {}}}}}).ok);
    BOOST_TEST(directory.apply({.run = {.inherit_environment = false}}).ok);
    BOOST_TEST(!recorder.saw(name));
    BOOST_TEST(directory.apply({.run = {.environment = {{name, value}}}}).ok);
    BOOST_TEST(recorder.saw(value));
  }
}

BOOST_AUTO_TEST_CASE(the_selected_workspace_may_be_inherited) {
  const ScopedVariable workspace("TF_WORKSPACE", "default");
  const Recorder recorder;
  const WorkingDirectory directory = recorder.directory();
  BOOST_TEST(directory.apply().ok);
  std::filesystem::create_directory(directory.path() / ".terraform");
  std::ofstream(directory.path() / ".terraform/environment") << "staging\n";
  BOOST_TEST(mentions(directory.apply().diagnostics, "workspace default instead of staging"));
}

BOOST_AUTO_TEST_CASE(predicates_inherit_only_the_settings_for_downloads_and_logs) {
  for (const char* name : {"TF_WORKSPACE", "TF_DATA_DIR", "TF_CLI_ARGS", "TF_CLI_ARGS_plan",
                           "TF_VAR_v", "TF_REATTACH_PROVIDERS", "TF_ENCRYPTION"}) {
    BOOST_TEST_INFO_SCOPE(name);
    const ScopedVariable variable(name, "/inherited");
    const ScopedVariable cache("TF_PLUGIN_CACHE_DIR", "/cache");
    const Recorder recorder;
    const testing::AcceptOptions options{.program = recorder.directory().program(),
                                         .run = {.environment = {{"TF_VAR_w", "given"}}}};
    BOOST_TEST(testing::accepted_by_terraform(Document(), options));
    BOOST_TEST(testing::plans_in_terraform(Document(), options));
    BOOST_TEST(!recorder.saw("/inherited"));
    BOOST_TEST(recorder.saw("TF_PLUGIN_CACHE_DIR=/cache"));
    BOOST_TEST(recorder.saw("TF_VAR_w=given"));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_environment_tests
