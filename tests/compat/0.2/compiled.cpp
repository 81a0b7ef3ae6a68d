// SPDX-License-Identifier: BSL-1.0
// The programs that link tfpp::compiled and tfpp::terraform, as one translation unit.
// The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/checking.cpp"
#include "programs/custom_rule.cpp"
#include "programs/editing.cpp"
#include "programs/loading.cpp"
#include "programs/native_syntax.cpp"
#include "programs/plans.cpp"
#include "programs/projects.cpp"
#include "programs/refactoring.cpp"
#include "programs/running_terraform.cpp"
#include "programs/schemas.cpp"
#include "programs/settings.cpp"
#include "programs/structs.cpp"
#include "programs/unit_tests.cpp"
#include "programs/versions.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "checking") return checking_program::run();
  if (name == "custom_rule") return custom_rule_program::run();
  if (name == "editing") return editing_program::run();
  if (name == "loading") return loading_program::run();
  if (name == "native_syntax") return native_syntax_program::run();
  if (name == "plans") return plans_program::run();
  if (name == "projects") return projects_program::run();
  if (name == "refactoring") return refactoring_program::run();
  if (name == "running_terraform") return running_terraform_program::run();
  if (name == "schemas") return schemas_program::run();
  if (name == "settings") return settings_program::run();
  if (name == "structs") return structs_program::run();
  if (name == "unit_tests") return unit_tests_program::run();
  if (name == "versions") return versions_program::run();
  return 2;
}
