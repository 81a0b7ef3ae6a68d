#include "configuration.hpp"

#include <exception>
#include <iostream>

int main(int argc, char** argv) try {
  const tfpp::Project project = configuration();
  const tfpp::Diagnostics found = new_findings(project);
  std::cerr << found;
  if (found.has_errors()) return 1;
  return save_as_command(project, save_options(), argc, argv);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
