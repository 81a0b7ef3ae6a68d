// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iostream>

namespace hand_written_files_program {

using namespace tfpp;

int run() {
  std::filesystem::create_directories("out/app");
  std::ofstream("out/app/by_hand.tf") << "locals {\n  size = 2\n  idle = 1\n  spare = 3\n}\n";
  Project project;
  project.add(Root("app").add(Output("size").value(local("size"))));
  std::cout << check(project).has_errors() << '\n';
  const Diagnostics found = check(project.laid_over("out"), {.lint = true});
  std::cout << found.has_errors() << '\n';

  std::ofstream("by_name.txt") << "app/by_hand.tf:locals::unused-local:idle\n";
  std::ofstream("by_folder.txt") << "app/:::unused-local\n";
  for (const char* file : {"by_name.txt", "by_folder.txt"})
    std::cout << found.size() - without_known_findings(found, file).size() << '\n';

  // The wording of the report may change, so only the exit statuses are kept.
  std::cout.flush();
  if (std::freopen("/dev/null", "w", stdout) == nullptr) return 1;
  std::ofstream statuses("statuses.txt");
  const std::array arguments{"generate", "--overwrite-edits"};
  statuses << save_as_command(project, {}, 1, arguments.data()) << '\n';
  std::ofstream("out/app/main.tf.json") << "{}\n";
  statuses << save_as_command(project, {}, 1, arguments.data()) << '\n';
  statuses << save_as_command(project, {}, 2, arguments.data()) << '\n';
  return 0;
}

}  // namespace hand_written_files_program
