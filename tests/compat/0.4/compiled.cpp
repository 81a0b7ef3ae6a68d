// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/csv_settings.cpp"
#include "programs/debugging.cpp"
#include "programs/matchers.cpp"
#include "programs/module_plans.cpp"
#include "programs/save_warnings.cpp"
#include "programs/schema_changes.cpp"
#include "programs/scoped_names.cpp"
#include "programs/typed_selectors.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "csv_settings") return csv_settings_program::run();
  if (name == "debugging") return debugging_program::run();
  if (name == "matchers") return matchers_program::run();
  if (name == "module_plans") return module_plans_program::run();
  if (name == "save_warnings") return save_warnings_program::run();
  if (name == "schema_changes") return schema_changes_program::run();
  if (name == "scoped_names") return scoped_names_program::run();
  if (name == "typed_selectors") return typed_selectors_program::run();
  return 2;
}
