// SPDX-License-Identifier: BSL-1.0
// Finds and copies the files in data/, which earlier releases wrote.
#pragma once

#include "support/answers.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/project.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace stored_data {

using Texts = std::vector<std::string>;

inline std::filesystem::path stored(std::string_view name) {
  return std::filesystem::path(TFPP_TESTS) / "stored/data" / name;
}

/// Returns the path below data/ of each release's sample with this name, by release.
inline std::map<std::string, std::string> samples_of(const std::string& name) {
  std::map<std::string, std::string> samples;
  std::istringstream rows(tfpp_test::read_file(stored("samples.txt")));
  for (std::string row; std::getline(rows, row);) {
    std::istringstream words(row);
    std::string release;
    words >> release;
    for (std::string path; words >> path;)
      if (path.ends_with('/' + name)) samples[release] = path;
  }
  BOOST_TEST_REQUIRE(!samples.empty(), "samples.txt lists no " << name);
  return samples;
}

/// A copy of stored files and folders, to save into.
struct StoredFolder : tfpp_test::ScratchDirectory {
  explicit StoredFolder(std::string_view name) { add(name); }

  void add(std::string_view name) const {
    using enum std::filesystem::copy_options;
    std::filesystem::copy(stored(name), path(), recursive | overwrite_existing);
  }

  [[nodiscard]] bool has(const char* name) const { return std::filesystem::exists(path() / name); }
};

inline tfpp::ProjectOptions with_moves(unsigned version) {
  return tfpp_test::accepting_moves({.moves = tfpp::MoveHistory{.version = version}});
}

/// Returns a line with the root and the address of each object that a save may lose.
inline std::string addresses_at_risk(const tfpp::SaveReport& report) {
  std::string lines;
  for (const auto& [root, found] : report.moves) {
    for (const auto& object : found.lost) lines += root + ' ' + object.address + '\n';
    for (const auto& object : found.unknown) lines += root + ' ' + object.address + '\n';
  }
  return lines;
}

}  // namespace stored_data
