// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>

#include <cerrno>
#include <cstddef>
#include <optional>
#include <string>

/// Reads, writes and locks a project's folder.
namespace tfpp::detail {

/// Creates the directories that lead to `path`.
inline void make_parent_directories(const std::string& path) {
  const std::size_t name = system::name_offset(path);
  if (name <= 1) return;
  const std::string parent = path.substr(0, name - 1);
  if (system::type_of(parent + '/') == system::FileType::directory) return;
  make_parent_directories(parent);
  if (!system::make_directory(parent) && errno != EEXIST)
    fail_file("create the directory", parent, errno);
}

/// Writes a file and its directories. The caller looks for leftovers, once for each directory.
inline void write_project_file(const std::string& path, const FileContent& content) {
  make_parent_directories(path);
  replace_file(path, content.text.str(), ReplacementFile::Leftovers::ignored, content.mode);
}

/// Returns nothing unless `path` is a regular file.
inline std::optional<std::string> read_existing(const std::string& path) {
  if (system::type_of(path) != system::FileType::regular) return std::nullopt;
  int error = 0;
  std::string text = read_file(path, error);
  if (error != 0) fail_file("read", path, error);
  return text;
}

/// Keeps other saves out of a folder. The system releases it if the process dies.
class FolderLock {
 public:
  /// Creates the folder, unless the caller `only_reads`.
  FolderLock(const std::string& folder, bool only_reads) {
    constexpr int tries_in_a_minute = 6000;
    if (!only_reads) make_parent_directories(folder + "/.");
    std::string locked = folder;
    for (int left = tries_in_a_minute; left != 0; --left) {
      file_.reset(system::lock_directory(locked, only_reads));
      // If the file system has no locks, the directory above its mount point stands in.
      if (!file_ && errno == ENOTSUP) {
        locked += "/..";
        continue;
      }
      if (file_ || (only_reads && errno != EWOULDBLOCK)) return;
      if (errno == ENAMETOOLONG && locked != folder) fail_file("lock", folder, ENOTSUP);
      if (errno != EWOULDBLOCK) fail_file("open the directory", folder, errno);
      system::pause_briefly();
    }
    fail({"cannot save the project in ", folder,
          ": another save has held it for a minute; try again when that has ended"});
  }
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;
  ~FolderLock() {
    if (file_) system::unlock(file_.descriptor());
  }

 private:
  system::File file_{};
};

}  // namespace tfpp::detail
