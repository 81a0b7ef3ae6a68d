// SPDX-License-Identifier: BSL-1.0
// The programs, as one translation unit. The argument names the one to run.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/dotted_map_keys.cpp"
#include "programs/newer_language.cpp"
#include "programs/printed_views.cpp"
#include "programs/single_counts.cpp"
#include "programs/template_settings.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "dotted_map_keys") return dotted_map_keys_program::run();
  if (name == "newer_language") return newer_language_program::run();
  if (name == "printed_views") return printed_views_program::run();
  if (name == "single_counts") return single_counts_program::run();
  if (name == "template_settings") return template_settings_program::run();
  return 2;
}
