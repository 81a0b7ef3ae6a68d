// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <array>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <string>

namespace kept_files_program {

using namespace tfpp;

Root app(int port) {
  return Root("app").file("main.tf", Document().add(Locals().set("name", "web").set("port", port)));
}

Project with_file(const std::string& name) {
  return Project().laid_over("out").add(
      app(443).file(name + ".tf", Document().add(Output(name).value(local(name)))));
}

int run() {
  const ProjectOptions options{.keep_layout = true, .refuse_deletions = true};
  const Project first = Project().laid_over("out").add(app(80));
  first.save("out", options);
  std::ofstream("out/app/main.tf") << "locals {\n    port = 80\n\n    name = \"web\"\n}\n";
  std::cout << static_cast<bool>(first.is_current("out", options)) << '\n';
  std::cout << with_file("port").save("out", options).edited.size() << '\n';

  std::ofstream("out/app/port.tf") << "output \"port\" { value = 1 }\n";
  const SaveReport overwritten =
      with_file("port").save("out", {.overwrite_edits = true, .keep_layout = true});
  std::cout << overwritten.edited.size() << ' ' << overwritten.discarded.empty() << '\n';

  const SaveReport kept = with_file("name").hand_back("app/port.tf").save("out", options);
  for (const std::string& path : kept.handed_back) std::cout << path << '\n';

  // The wording of the report may change, so only the exit statuses are kept.
  std::cout.flush();
  if (std::freopen("/dev/null", "w", stdout) == nullptr) return 1;
  const Project smaller = Project().laid_over("out").add(app(443));
  const std::array arguments{"generate", "--allow-deletions"};
  std::ofstream statuses("statuses.txt");
  statuses << save_as_command(smaller, options, 1, arguments.data()) << '\n';
  statuses << save_as_command(smaller, options, 2, arguments.data()) << '\n';
  return 0;
}

}  // namespace kept_files_program
