// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/fingerprint.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/project/assembly.hpp>
#include <tfpp/project/manifest.hpp>
#include <tfpp/project/report.hpp>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
  replace_file(path, content.text, ReplacementFile::Leftovers::ignored);
  if (content.is_executable && !system::make_executable(path))
    fail_file("set the mode of", path, errno);
}

/// Describes how a file changes: by meaning if Terraform reads it, and otherwise by line.
inline std::string file_difference(const std::string& path, const std::string& before,
                                   const std::string& after) {
  if (FileName(path).suffixes != nullptr) {
    const Loaded old_file = load(before, {.name = path});
    const Loaded new_file = load(after, {.name = path});
    const Difference changes = old_file && new_file ? diff(*old_file, *new_file) : Difference({});
    if (!changes.empty()) return changes.text();
  }
  const auto lines_of = [](std::string_view text) {
    std::vector<std::string_view> lines;
    for (; !text.empty(); text.remove_prefix(lines.back().size()))
      lines.push_back(text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1));
    return lines;
  };
  std::vector<std::string_view> old_lines = lines_of(before);
  std::vector<std::string_view> new_lines = lines_of(after);
  while (!old_lines.empty() && !new_lines.empty() && old_lines.back() == new_lines.back()) {
    old_lines.pop_back();
    new_lines.pop_back();
  }
  auto [removed, added] =
      std::mismatch(old_lines.begin(), old_lines.end(), new_lines.begin(), new_lines.end());
  std::string out;
  for (; removed != old_lines.end(); ++removed)
    out += joined({"- ", *removed, removed->ends_with('\n') ? "" : "\n"});
  for (; added != new_lines.end(); ++added)
    out += joined({"+ ", *added, added->ends_with('\n') ? "" : "\n"});
  return out;
}

/// Brings a folder up to date with the files of a project.
///
/// First the manifest is extended to accept both the old and the new content of each file. Then the
/// files change, each atomically. Then the manifest forgets the old contents. Wherever this stops,
/// the manifest covers every generated file, so the next run can finish the work.
class FolderUpdate {
 public:
  /// Compares the files with the folder, and changes nothing.
  /// @param manifest The folder's manifest, with the moves to record.
  FolderUpdate(const std::string& folder, FileContents files, Manifest manifest, bool with_diff)
      : prefix_(folder + '/'),
        files_(std::move(files)),
        manifest_(std::move(manifest)),
        with_diff_(with_diff) {
    for (const auto& [path, content] : files_) compare(path, &content);
    for (const auto& [path, fingerprints] : manifest_.files)
      if (!files_.contains(path)) compare(path, nullptr);
    std::sort(report_.edited.begin(), report_.edited.end());
  }

  [[nodiscard]] SaveReport& report() noexcept { return report_; }

  void apply() {
    if (manifest_.is_pending) remove_all_leftovers();
    Manifest finished{{}, manifest_.moves};
    for (const auto& [path, content] : files_) finished.files[path] = {fingerprint(content.text)};
    if (report_.has_changes()) {
      for (const auto& [path, fingerprints] : finished.files)
        if (!manifest_.accepts(path, fingerprints[0]))
          manifest_.files[path].push_back(fingerprints[0]);
      manifest_.is_pending = true;
      save(manifest_);
    }
    // Removal comes first, because a new file may need the name of an old directory, or the
    // reverse.
    for (const std::string& path : report_.removed)
      if (!system::remove_file(prefix_ + path)) fail_file("remove", prefix_ + path, errno);
    for (const auto& [path, fingerprints] : manifest_.files)
      if (!files_.contains(path)) remove_empty_directories(path);
    for (const auto& [path, content] : files_) {
      // Where case is ignored, removing `A.tf` also removes an unchanged `a.tf`.
      if (std::binary_search(report_.written.begin(), report_.written.end(), path) ||
          system::type_of(prefix_ + path) == system::FileType::missing)
        write_project_file(prefix_ + path, content);
    }
    save(finished);
  }

 private:
  /// @param content The new content, or null for a file that the project no longer has.
  void compare(const std::string& path, const FileContent* content) {
    const std::optional<std::string> existing = read_existing(prefix_ + path);
    if (!existing && content == nullptr) return;
    if (content != nullptr && existing == content->text) {
      const bool lacks_mode = content->is_executable && !system::is_executable(prefix_ + path);
      return (lacks_mode ? report_.written : report_.unchanged).push_back(path);
    }
    (content == nullptr ? report_.removed : report_.written).push_back(path);
    if (existing && !manifest_.accepts(path, fingerprint(*existing)))
      report_.edited.push_back(path);
    if (!with_diff_) return;
    report_.diff += joined({content == nullptr ? "remove "
                            : existing         ? "change "
                                               : "create ",
                            path, "\n"});
    if (existing && content != nullptr)
      append_lines(report_.diff, file_difference(path, *existing, content->text));
  }

  static std::optional<std::string> read_existing(const std::string& path) {
    if (system::type_of(path) != system::FileType::regular) return std::nullopt;
    int error = 0;
    std::string text = read_file(path, error);
    if (error != 0) fail_file("read", path, error);
    return text;
  }

  void save(const Manifest& manifest) const {
    const std::string path = joined({prefix_, manifest_file});
    const std::string text = manifest.text();
    if (read_existing(path) == text) {
      return remove_leftovers(prefix_, [](std::string_view name) { return name == manifest_file; });
    }
    make_parent_directories(path);
    replace_file(path, text);
  }

  void remove_empty_directories(std::string path) const {
    for (std::size_t slash = 0; (slash = path.rfind('/')) != std::string::npos;) {
      path.resize(slash);
      if (system::remove_directory(prefix_ + path) || errno == ENOENT) continue;
      // Terraform's own files, or anyone else's, keep a directory alive.
      if (errno == ENOTEMPTY || errno == EEXIST || errno == ENOTDIR) return;
      fail_file("remove", prefix_ + path, errno);
    }
  }

  void remove_all_leftovers() const {
    std::set<std::string> directories;
    for (const auto& [path, fingerprints] : manifest_.files)
      directories.insert(path.substr(0, path.rfind('/') + 1));
    for (const std::string& directory : directories) {
      remove_leftovers(prefix_ + directory, [&](std::string_view name) {
        return manifest_.files.contains(joined({directory, name}));
      });
    }
  }

  std::string prefix_;
  FileContents files_;
  Manifest manifest_;
  bool with_diff_;
  SaveReport report_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
