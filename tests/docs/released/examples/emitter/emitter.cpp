// SPDX-License-Identifier: BSL-1.0
// Reads settings/, and saves out/dev and out/prod. Terraform applies them offline.
#include "emitter.hpp"

#include <exception>
#include <iostream>

int main(int argc, char** argv) try {
  const tfpp::Project project = infrastructure();
  const tfpp::Diagnostics found = check(project);
  std::cerr << found;
  return found.has_errors() ? 1 : save_as_command(project, {}, argc, argv);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
