// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/attribute_blocks.cpp"
#include "programs/filled_templates.cpp"
#include "programs/kept_files.cpp"
#include "programs/nested_edits.cpp"
#include "programs/structure_from_data.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "attribute_blocks") return attribute_blocks_program::run();
  if (name == "filled_templates") return filled_templates_program::run();
  if (name == "kept_files") return kept_files_program::run();
  if (name == "nested_edits") return nested_edits_program::run();
  if (name == "structure_from_data") return structure_from_data_program::run();
  return 2;
}
