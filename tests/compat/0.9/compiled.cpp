// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/named_attributes.cpp"
#include "programs/protected_files.cpp"
#include "programs/rendered_templates.cpp"
#include "programs/several_files.cpp"
#include "programs/single_blocks.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "named_attributes") return named_attributes_program::run();
  if (name == "protected_files") return protected_files_program::run();
  if (name == "rendered_templates") return rendered_templates_program::run();
  if (name == "several_files") return several_files_program::run();
  if (name == "single_blocks") return single_blocks_program::run();
  return 2;
}
