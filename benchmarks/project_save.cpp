// SPDX-License-Identifier: BSL-1.0
// Prints the CPU time of saving 10,000 small resources, as the median of nine runs: the first save,
// one that changes nothing, one that changes an argument, and one that renames a resource.
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <exception>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

namespace {

tfpp::Project project_with(int first_delay, const std::string& first_name) {
  constexpr int resources = 10'000;
  tfpp::Root root("prod");
  for (int i = 0; i < resources; ++i) {
    root.add(tfpp::Resource("aws_sqs_queue", i == 0 ? first_name : 'q' + std::to_string(i))
                 .set("name", "queue-" + std::to_string(i))
                 .set("delay_seconds", i == 0 ? first_delay : i % 900));
  }
  return tfpp::Project().add(root);
}

}  // namespace

int main() try {
  constexpr std::size_t runs = 9;
  const std::vector<std::pair<const char*, tfpp::Project>> steps{
      {"first save", project_with(1, "old")},
      {"nothing changed", project_with(1, "old")},
      {"one argument changed", project_with(2, "old")},
      {"one resource renamed", project_with(2, "new")}};
  std::vector<std::vector<double>> times(steps.size());
  for (std::size_t run = 0; run < runs; ++run) {
    const tfpp::TemporaryDirectory folder;
    for (std::size_t step = 0; step < steps.size(); ++step) {
      const std::clock_t start = std::clock();
      steps[step].second.save(folder.path(), {.accepted_moves = {"aws_sqs_queue.old"}});
      times[step].push_back(1000 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    }
  }
  for (std::size_t step = 0; step < steps.size(); ++step) {
    std::ranges::sort(times[step]);
    std::cout << steps[step].first << ": " << times[step][runs / 2] << " ms\n";
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
