// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "workload.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

/// The implementations to measure, by name.
namespace bench {

/// The timed work. Writes its text to `path`, or keeps it in memory if `path` is empty. Returns the
/// size of the text in bytes.
using Job = std::function<std::size_t(const std::string& path)>;

struct Implementation {
  std::string_view name;
  /// Does the untimed setup and returns the timed job.
  Job (*prepare)(std::size_t n, Style style);
  /// Whether the job produces the workload's text.
  bool gives_text = true;
};

inline std::size_t put(std::string_view text, const std::string& path) {
  if (path.empty()) return text.size();
  std::FILE* const file = std::fopen(path.c_str(), "wb");
  if (file == nullptr) throw std::runtime_error("cannot write " + path);
  const std::size_t written = std::fwrite(text.data(), 1, text.size(), file);
  if (std::fclose(file) != 0 || written != text.size())
    throw std::runtime_error("cannot write " + path);
  return text.size();
}

inline std::string temporary_file(std::string_view name) {
  const std::string unique = "tfpp-" + std::string(name) + '-' + std::to_string(getpid());
  return (std::filesystem::temp_directory_path() / (unique + ".tf.json")).string();
}

/// Builds the blocks and writes their text: `write(n, style)`.
template <auto write>
Job whole(std::size_t n, Style style) {
  return [=](const std::string& path) { return put(write(n, style), path); };
}

/// Streams the blocks to a file: `write(n, style, path)`. The default is a temporary file, because
/// saving would replace `/dev/null`.
template <auto write>
Job streamed(std::size_t n, Style style) {
  return [=](const std::string& path) {
    const std::string file = path.empty() ? temporary_file("streamed") : path;
    write(n, style, file);
    const auto bytes = std::filesystem::file_size(file);
    if (path.empty()) std::filesystem::remove(file);
    return static_cast<std::size_t>(bytes);
  };
}

/// Serializes an existing document: `print(build(n), style)`.
template <auto build, auto print>
Job print_only(std::size_t n, Style style) {
  return [document = std::make_shared<decltype(build(n))>(build(n)),
          style](const std::string& path) { return put(print(*document, style), path); };
}

/// Builds a document and writes nothing: `build(n)`.
template <auto build>
Job build_only(std::size_t n, Style) {
  return [=](const std::string&) -> std::size_t {
    const auto document = build(n);
    return 0;
  };
}

// Each library has its own source file in implementations/. A compiler limits how much it inlines
// in one translation unit, so libraries that share a file slow each other down.

using Implementations = std::vector<Implementation>;
Implementations handwritten_implementations();
Implementations tfpp_implementations();
Implementations tfpp_temporary_implementations();
Implementations tfpp_file_implementations();
Implementations yyjson_implementations();
Implementations boost_json_implementations();

inline const Implementations& implementations() {
  static const Implementations all = [] {
    Implementations list;
    for (const auto part :
         {handwritten_implementations, tfpp_implementations, yyjson_implementations,
          boost_json_implementations, tfpp_temporary_implementations, tfpp_file_implementations})
      for (const Implementation& each : part()) list.push_back(each);
    return list;
  }();
  return all;
}

inline const Implementation* find_implementation(std::string_view name) {
  const auto found = std::ranges::find(implementations(), name, &Implementation::name);
  return found == implementations().end() ? nullptr : &*found;
}

}  // namespace bench
