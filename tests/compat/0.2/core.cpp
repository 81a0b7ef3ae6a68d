// SPDX-License-Identifier: BSL-1.0
// The programs that need only tfpp::core, as one translation unit.
// The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/blocks.cpp"
#include "programs/built_in_classes.cpp"
#include "programs/comparing.cpp"
#include "programs/components.cpp"
#include "programs/expressions.cpp"
#include "programs/identifiers.cpp"
#include "programs/inspecting.cpp"
#include "programs/json_block_types.cpp"
#include "programs/json_comments.cpp"
#include "programs/json_expressions.cpp"
#include "programs/json_nested_blocks.cpp"
#include "programs/loops.cpp"
#include "programs/module_with_tests.cpp"
#include "programs/modules.cpp"
#include "programs/other_files.cpp"
#include "programs/quickstart.cpp"
#include "programs/streaming.cpp"
#include "programs/typed_classes.cpp"
#include "programs/typed_shapes.cpp"
#include "programs/values.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "blocks") return blocks_program::run();
  if (name == "built_in_classes") return built_in_classes_program::run();
  if (name == "comparing") return comparing_program::run();
  if (name == "components") return components_program::run();
  if (name == "expressions") return expressions_program::run();
  if (name == "identifiers") return identifiers_program::run();
  if (name == "inspecting") return inspecting_program::run();
  if (name == "json_block_types") return json_block_types_program::run();
  if (name == "json_comments") return json_comments_program::run();
  if (name == "json_expressions") return json_expressions_program::run();
  if (name == "json_nested_blocks") return json_nested_blocks_program::run();
  if (name == "loops") return loops_program::run();
  if (name == "module_with_tests") return module_with_tests_program::run();
  if (name == "modules") return modules_program::run();
  if (name == "other_files") return other_files_program::run();
  if (name == "quickstart") return quickstart_program::run();
  if (name == "streaming") return streaming_program::run();
  if (name == "typed_classes") return typed_classes_program::run();
  if (name == "typed_shapes") return typed_shapes_program::run();
  if (name == "values") return values_program::run();
  return 2;
}
