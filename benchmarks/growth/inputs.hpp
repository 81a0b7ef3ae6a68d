// SPDX-License-Identifier: BSL-1.0
// Builds inputs of any size for the workloads.
#pragma once

#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <string_view>

namespace bench::growth {

/// Returns `pattern` with `number` in place of each `#`, and the next number in place of each `@`.
inline std::string numbered(std::string_view pattern, int number) {
  std::string text;
  for (const char c : pattern) {
    if (c == '#')
      text += std::to_string(number);
    else if (c == '@')
      text += std::to_string(number + 1);
    else
      text += c;
  }
  return text;
}

/// Joins `count` copies of `pattern`, numbered from 0.
inline std::string series(std::string_view pattern, int count) {
  std::string text;
  for (int i = 0; i < count; ++i) text += numbered(pattern, i);
  return text;
}

/// Joins `count` copies of `pattern`, numbered down to 0.
inline std::string descending_series(std::string_view pattern, int count) {
  std::string text;
  for (int i = count - 1; i >= 0; --i) text += numbered(pattern, i);
  return text;
}

/// Returns a document with a subnet and `count` servers that refer to it.
inline tfpp::Document servers(int count) {
  const tfpp::Resource subnet("aws_subnet", "main");
  tfpp::Document document;
  document.add(subnet);
  for (int i = 0; i < count; ++i)
    document.add(tfpp::Resource("aws_instance", numbered("server_#", i))
                     .set("subnet_id", subnet.attr("id")));
  return document;
}

inline std::string server_address(int number) { return numbered("aws_instance.server_#", number); }

/// The files of a configuration, as a map from relative path to text.
using Files = std::map<std::string, std::string>;

/// Writes `files` to a new temporary directory.
inline tfpp::TemporaryDirectory directory_with(const Files& files) {
  tfpp::TemporaryDirectory directory;
  for (const auto& [name, text] : files) {
    const std::filesystem::path file = directory.path() / name;
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file) << text;
  }
  return directory;
}

}  // namespace bench::growth
