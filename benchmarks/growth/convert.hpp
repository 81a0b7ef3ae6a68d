// SPDX-License-Identifier: BSL-1.0
// Workloads that turn a module into C++.
#pragma once

#include "comparison.hpp"
#include "inputs.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/load_directory.hpp>

#include <malloc.h>

#include <fstream>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace bench::growth {

/// Returns a size in KiB from Linux's account of this process, such as `VmRSS:`.
inline double process_size(const std::string& name) {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);)
    if (line.starts_with(name)) return std::stod(line.substr(name.size()));
  require(false);
  return 0;
}

/// Returns by how much the resident memory grows at most during `work`.
inline double peak_memory(const std::function<void()>& work) {
  malloc_trim(0);
  // This resets the peak to the current size.
  require(!(std::ofstream("/proc/self/clear_refs") << "5" << std::flush).fail());
  const double before = process_size("VmRSS:");
  work();
  return process_size("VmHWM:") - before;
}

/// Loads and converts `count` resources, in files of 100. Each refers to the next resource, to one
/// in another file and to a variable.
template <double (*Measure)(const std::function<void()>&)>
double converted_module(int count) {
  constexpr int per_file = 100;
  Files files{{"variables.tf", R"(variable "team" {})"}};
  for (int i = 0; i < count; ++i) {
    const std::string next = i + 1 < count ? numbered("terraform_data.r@.id", i) : "null";
    const std::string far =
        i + per_file < count ? numbered("terraform_data.r#.id", i + per_file) : "null";
    files[numbered("part#.tf", i / per_file)] += numbered(R"(resource "terraform_data" "r#" {
  input = { name = "${var.team}-#", links = [)",
                                                          i)
                                                     .append(next)
                                                     .append(", ")
                                                     .append(far)
                                                     .append("] }\n}\n");
  }
  const tfpp::TemporaryDirectory directory = directory_with(files);
  return Measure([&] {
    const tfpp::LoadedDirectory loaded = tfpp::load_directory(directory.path());
    require(static_cast<bool>(loaded));
    std::vector<tfpp::LoadedFile> sources = loaded.files();
    for (tfpp::LoadedFile& file : sources) file.path.erase(0, loaded.path().size() + 1);
    require(tfpp::detail::cpp_files(std::move(sources), {}).size() == files.size());
  });
}

inline Comparisons convert_comparisons() {
  return {
      linear("convert/time", converted_module<timed>, 10'000),
      linear("convert/memory", converted_module<peak_memory>, 10'000),
  };
}

}  // namespace bench::growth
