// SPDX-License-Identifier: BSL-1.0
// The programs that link tfpp::functions, as one translation unit. The argument names the one to
// run. NOLINTBEGIN(bugprone-suspicious-include)
#include "programs/yaml_settings.cpp"
// NOLINTEND(bugprone-suspicious-include)

#include <string_view>

int main(int argc, char** argv) {
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (name == "yaml_settings") return yaml_settings_program::run();
  return 2;
}
