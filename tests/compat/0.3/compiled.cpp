// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/deprecated_names.cpp"
#include "programs/long_lines.cpp"
#include "programs/mocked_plans.cpp"
#include "programs/settings_files.cpp"
#include "programs/typed_braces.cpp"
#include "programs/whole_projects.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "deprecated_names") return deprecated_names_program::run();
  if (name == "long_lines") return long_lines_program::run();
  if (name == "mocked_plans") return mocked_plans_program::run();
  if (name == "settings_files") return settings_files_program::run();
  if (name == "typed_braces") return typed_braces_program::run();
  if (name == "whole_projects") return whole_projects_program::run();
  return 2;
}
