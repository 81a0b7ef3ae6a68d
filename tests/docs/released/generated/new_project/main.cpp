#include "configuration.hpp"

#include <exception>
#include <iostream>

int main(int argc, char** argv) try {
  const tfpp::Project project = folder_with(configuration(settings()));
  const tfpp::Diagnostics found = check(project, check_options());
  std::cerr << found;
  if (found.has_errors()) return 1;
  return save_as_command(project, save_options(), argc, argv);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
