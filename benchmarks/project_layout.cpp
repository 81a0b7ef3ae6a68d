// SPDX-License-Identifier: BSL-1.0
// Prints the CPU time of saves with and without keep_layout, after a change in one of ten files and
// in all of them. Fails if, with moves, the option doubles the time or makes it grow faster than
// the project.
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <ctime>
#include <exception>
#include <iostream>
#include <string>

namespace {

constexpr int files = 10;
constexpr int small = 500;
constexpr int growth = 4;

tfpp::Project project_with(int resources, int changed_files) {
  tfpp::Root root("app");
  for (int file = 0; file < files; ++file) {
    tfpp::Document document;
    for (int i = file; i < resources; i += files) {
      document.add(tfpp::Resource("aws_sqs_queue", 'q' + std::to_string(i))
                       .set("name", tfpp::tmpl("{}-jobs", tfpp::var("env")))
                       .set("delay_seconds", i < changed_files ? -1 : i)
                       .set("tags", {{"Team", "shop"}}));
    }
    root.file('f' + std::to_string(file) + ".tf", document);
  }
  return tfpp::Project().add(root);
}

double seconds_of_save(int resources, int changed_files, const tfpp::ProjectOptions& options) {
  const tfpp::TemporaryDirectory folder;
  tfpp::ProjectOptions first = options;
  // This gives the files a layout that the writer would not choose.
  if (options.keep_layout) first.write.order = tfpp::Order::sorted;
  project_with(resources, 0).save(folder.path(), first);
  project_with(resources, 0).file("notes.txt", "").save(folder.path(), options);
  const tfpp::Project changed = project_with(resources, changed_files).file("notes.txt", "");
  const std::clock_t start = std::clock();
  changed.save(folder.path(), options);
  return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
}

/// Prints a row, and returns whether it is within the limits.
bool measure(tfpp::ProjectOptions options, int changed_files) {
  const double plain = seconds_of_save(small, changed_files, options);
  options.keep_layout = true;
  const double kept = seconds_of_save(small, changed_files, options);
  const double large = seconds_of_save(small * growth, changed_files, options);
  std::cout << changed_files << " changed: " << plain << " s, keep_layout x" << kept / plain << ", "
            << growth << " times the size x" << large / kept << '\n';
  return kept <= 2 * plain && large <= 1.5 * growth * kept;
}

}  // namespace

int main() try {
  bool passes = true;
  for (const int changed_files : {1, files}) passes = measure({}, changed_files) && passes;
  return passes ? 0 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
