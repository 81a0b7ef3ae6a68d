// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/computed_mocks.cpp"
#include "programs/iam_policies.cpp"
#include "programs/module_calls.cpp"
#include "programs/project_schemas.cpp"
#include "programs/refused_losses.cpp"
#include "programs/running_terraform.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "computed_mocks") return computed_mocks_program::run();
  if (name == "iam_policies") return iam_policies_program::run();
  if (name == "module_calls") return module_calls_program::run();
  if (name == "project_schemas") return project_schemas_program::run();
  if (name == "refused_losses") return refused_losses_program::run();
  if (name == "running_terraform") return running_terraform_program::run();
  return 2;
}
