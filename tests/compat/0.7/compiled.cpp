// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/hand_written_files.cpp"
#include "programs/item_comments.cpp"
#include "programs/nested_braces.cpp"
#include "programs/open_plans.cpp"
#include "programs/running_terraform.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "hand_written_files") return hand_written_files_program::run();
  if (name == "item_comments") return item_comments_program::run();
  if (name == "nested_braces") return nested_braces_program::run();
  if (name == "open_plans") return open_plans_program::run();
  if (name == "running_terraform") return running_terraform_program::run();
  return 2;
}
