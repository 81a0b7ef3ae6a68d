// SPDX-License-Identifier: BSL-1.0
// Prints the peak memory of an unchanged save: with a copied file of 200 MB, and in a folder that
// has many unrelated files. Each save runs in a process of its own, which this program starts.
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>
#include <string>

namespace {

namespace fs = std::filesystem;

void write_file(const fs::path& path, std::uintmax_t megabytes) {
  fs::create_directories(path.parent_path());
  std::ofstream(path) << "data";
  if (megabytes != 0) fs::resize_file(path, megabytes * 1'000'000);
}

/// The root reads a path that is all computed, so any file of the folder may decide its instances.
void save(const fs::path& top) {
  using namespace tfpp;
  Root root("app");
  root.add(Variable("path").default_("users.json"),
           Resource("terraform_data", "user").for_each(fn::jsondecode(fn::file(var("path")))));
  root.file("users.json", R"({"a": 1})");
  if (fs::exists(top / "source")) root.copy(".", top / "source");
  Project().laid_over(top / "out").add(root).save(top / "out", {.accepted_moves = {"*"}});
}

/// Saves in a child process, and returns its peak memory in MB.
long peak_of_save(const fs::path& top) {
  const pid_t child = fork();
  if (child == 0) {
    save(top);
    std::_Exit(0);
  }
  int status = 0;
  rusage usage{};
  if (child < 0 || wait4(child, &status, 0, &usage) < 0 || status != 0)
    throw std::runtime_error("the save failed");
  return usage.ru_maxrss * 1024 / 1'000'000;
}

long peak_of_unchanged_save(const fs::path& top) {
  peak_of_save(top);
  return peak_of_save(top);
}

}  // namespace

int main() try {
  const tfpp::TemporaryDirectory top;
  const long plain = peak_of_unchanged_save(top.path());
  write_file(top.path() / "out/app/archive.zip", 200);
  for (int i = 0; i < 20'000; ++i)
    write_file(top.path() / "out/src" / std::to_string(i % 100) / (std::to_string(i) + ".rb"), 0);
  const long crowded = peak_of_unchanged_save(top.path());
  write_file(top.path() / "source/copied.zip", 200);
  const long copied = peak_of_unchanged_save(top.path());
  std::cout << "alone: " << plain << " MB\n"
            << "with 20,000 unrelated files, and one of 200 MB: " << crowded << " MB\n"
            << "with a copied file of 200 MB too: " << copied << " MB (bar: 300)\n";
  return copied < 300 && crowded <= plain + 2 ? 0 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
