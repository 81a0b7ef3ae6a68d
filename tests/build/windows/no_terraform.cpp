// SPDX-License-Identifier: BSL-1.0
// Replaces support/terraform.cpp and support/process.cpp, which need POSIX. The unit tests that ask
// Terraform are compiled, and reported as skipped.
#include "support/process.hpp"
#include "support/terraform.hpp"

#include <cstdlib>

namespace tfpp_test {

boost::unit_test::precondition needs_terraform() {
  return run_if(false, false, "tfpp cannot run Terraform on Windows");
}

bool TerraformJudge::available() { return false; }
tfpp::grammar::Target TerraformJudge::target() { std::abort(); }
Verdict TerraformJudge::validate(const Files& /*files*/) { std::abort(); }
bool TerraformJudge::differs_in(std::string_view /*name*/) { std::abort(); }
Verdict TerraformJudge::get_and_validate(const Files& /*files*/) { std::abort(); }
Verdict TerraformJudge::plan(const Files& /*files*/) { std::abort(); }
Verdict TerraformJudge::get_and_plan(const Files& /*files*/) { std::abort(); }
Verdict TerraformJudge::init_and_validate(const Files& /*files*/) { std::abort(); }
TestReport TerraformJudge::test(const Files& /*files*/) { std::abort(); }
std::map<std::string, boost::json::value> TerraformJudge::outputs(const Files& /*files*/) {
  std::abort();
}
std::map<std::string, boost::json::value> TerraformJudge::init_and_outputs(const Files& /*files*/) {
  std::abort();
}
std::ostream& operator<<(std::ostream& /*out*/, const TestReport& /*report*/) { std::abort(); }
std::ostream& operator<<(std::ostream& /*out*/, const Verdict& /*verdict*/) { std::abort(); }
ProcessResult run_process(const std::vector<std::string>& /*arguments*/,
                          const std::vector<std::string>& /*environment*/) {
  std::abort();
}
std::vector<std::string> environment_without(const std::string& /*prefix*/) { std::abort(); }
bool is_program(const std::string& /*name*/) { return false; }

}  // namespace tfpp_test
