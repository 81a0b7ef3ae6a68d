// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace tfpp::detail {

using VariableSources = std::map<std::string, ValueReader, std::less<>>;

/// What a file, or all files that match a pattern, contribute to a comparison.
struct FilesDigest {
  std::string text{};
  /// The patterns of the files that they read, if they are templates.
  std::set<std::string> reads{};
  /// Their paths, in normal form.
  std::set<std::string> paths{};
};

/// Remembers what comparisons have found on the disk. Each root of a project, and each of its
/// variable files, asks the same questions again.
class FileIndex {
 public:
  using Digest = std::shared_ptr<const FilesDigest>;

  /// Returns `files_below(directory)`.
  const std::set<std::string>& files_in(const std::string& directory) {
    return folder_at(directory).files;
  }

  /// Returns the room for the digest of the files below `directory` that match `pattern`.
  Digest& matches(const std::string& directory, const std::string& pattern) {
    return folder_at(directory).matches[pattern];
  }
  /// Returns the room for the digest of a file.
  Digest& file(const std::string& path) { return files_[path]; }
  /// Returns the room for the values that a file would give to variables.
  std::optional<VariableSources>& values(const std::string& path) { return values_[path]; }

  /// Must be called for each file that is created after the first question.
  void add(const std::string& file) {
    const std::string path = normal_path(file);
    for (std::size_t end = path.size(), start = 0;
         end != 0 && (start = path.rfind('/', end - 1)) != std::string::npos; end = start) {
      if (is_outside_digests(path.substr(start + 1, end - start - 1))) return;
      const auto folder = folders_.find(path.substr(0, start + 1));
      if (folder == folders_.end()) continue;
      folder->second.files.insert(path.substr(start + 1));
      for (auto& [pattern, digest] : folder->second.matches)
        if (matches_glob('*' + pattern.substr(pattern.find_last_of("*/") + 1), path))
          digest = nullptr;
    }
  }

 private:
  struct Folder {
    std::set<std::string> files{};
    std::map<std::string, Digest> matches{};
  };

  Folder& folder_at(const std::string& directory) {
    const auto [known, is_new] =
        folders_.try_emplace(directory.empty() ? "" : normal_path(directory + '/'));
    if (is_new) known->second.files = files_below(directory);
    return known->second;
  }

  std::map<std::string, Folder> folders_{};
  std::map<std::string, Digest> files_{};
  std::map<std::string, std::optional<VariableSources>> values_{};
};

}  // namespace tfpp::detail
