#include "configuration.hpp"

#include <exception>
#include <filesystem>
#include <iostream>

int main(int argc, char** argv) try {
  const tfpp::Project project = folder_with(configuration(settings()));
  const tfpp::Diagnostics found = check(project, check_options());
  std::cerr << found;
  if (found.has_errors()) return 1;
  // `generate FILE` writes only a copy, without moves, unless FILE is the project's own file.
  if (argc == 2 && argv[1][0] != '-') {
    namespace fs = std::filesystem;
    if (weakly_canonical(fs::absolute(argv[1])) == fs::canonical(output_folder) / output_file)
      return save_as_command(project, save_options(), 1, argv);
    configuration(settings()).save(argv[1], {.write = save_options().write});
    return 0;
  }
  return save_as_command(project, save_options(), argc, argv);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
