// SPDX-License-Identifier: BSL-1.0
// Prints the CPU time of a save with moves: 20 roots, 5,000 resources, and one rename in each root.
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <ctime>
#include <exception>
#include <iostream>
#include <string>

namespace {

constexpr int roots = 20;
constexpr int resources_in_root = 250;

tfpp::Project project_with(const std::string& first_name) {
  tfpp::Project project;
  for (int number = 0; number < roots; ++number) {
    tfpp::Root root("root" + std::to_string(number));
    for (int i = 0; i < resources_in_root; ++i)
      root.add(tfpp::Resource("aws_sqs_queue", i == 0 ? first_name : 'q' + std::to_string(i))
                   .set("delay_seconds", i));
    project.add(root);
  }
  return project;
}

}  // namespace

int main() try {
  const tfpp::TemporaryDirectory folder;
  const tfpp::ProjectOptions options{.moves = tfpp::MoveHistory{}};
  project_with("before").save(folder.path(), options);
  const tfpp::Project renamed = project_with("after");
  const std::clock_t start = std::clock();
  const tfpp::SaveReport report = renamed.save(folder.path(), options);
  std::cout << static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC << " s\n";
  return report.moves.size() == roots ? 0 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
