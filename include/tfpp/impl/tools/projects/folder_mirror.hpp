// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/working_data.hpp>
#include <tfpp/impl/tools/projects/hand_written.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Makes a temporary directory look like a project's folder without its generated files.
///
/// The mirror has the whole absolute path, so that `../` leads to the same files. A directory that
/// has been *opened* is a real one, and each of its entries is a link to the original. So nothing
/// is copied, and a file that is written there does not reach the folder:
///
///     TEMP/repo/envs/          opened, because it is above an opened one
///     TEMP/repo/envs/dev/      opened
///     TEMP/repo/envs/dev/a.tf  -> /repo/envs/dev/a.tf
///     TEMP/repo/scripts        -> /repo/scripts
class FolderMirror {
 public:
  /// @param files Must outlive this object.
  /// @param next The files that will be written into the mirror.
  FolderMirror(std::filesystem::path temporary, const HandWrittenFiles& files,
               const FileContents& next)
      : temporary_(std::move(temporary)),
        files_(files),
        folder_(real_path(filesystem_path(files.reader().folder()))) {
    std::map<std::string, std::vector<std::string>> names;
    const auto add = [&](const std::string& path) {
      names[folder_of(path)].push_back(path.substr(path.rfind('/') + 1));
    };
    for (const auto& entry : next) add(entry.first);
    for (const std::string& path : files.generated()) add(path);
    for (const auto& [folder, own] : names) {
      const std::filesystem::path real = real_path(folder_ / filesystem_path(folder));
      for (const std::string& name : own) withheld_.insert(real / filesystem_path(name));
    }
    open(".");
    for (const auto& entry : names) open(entry.first);
    for (const std::string& path : files.generated())
      if (!next.contains(path)) remove_if_empty(folder_of(path));
  }

  /// Returns the place of the project's folder in the mirror.
  [[nodiscard]] std::filesystem::path top() const { return copy_of(folder_); }

  /// Returns whether a path in the project is a folder. Without links, the mirror lacks those
  /// outside the project until they are opened.
  [[nodiscard]] bool has_folder(const std::string& path) const {
    const auto is_in = [&](const std::filesystem::path& start) {
      return system::type_of(PathText(start / filesystem_path(path))) ==
             system::FileType::directory;
    };
    return is_in(top()) || is_in(folder_);
  }

  /// Opens a folder, given by its path in the project, and each folder on the way to it.
  void open(const std::string& path) {
    std::filesystem::path real = folder_;
    for (const std::filesystem::path& name : filesystem_path(path)) {
      real = real_path(real / name);
      if (name != "..") wanted_.insert(real);
      open_real(real);
    }
  }

 private:
  [[nodiscard]] std::filesystem::path copy_of(const std::filesystem::path& real) const {
    return temporary_ / real.relative_path();
  }

  /// Removes a folder and those above it, as a save does after it has removed their last file.
  void remove_if_empty(std::string path) const {
    for (; path != "."; path = folder_of(path)) {
      const std::filesystem::path real = folder_ / filesystem_path(path);
      if (real_path(real) != real || with_omitted_files_.contains(real)) return;
      if (!system::remove_directory(PathText(copy_of(real)))) return;
    }
  }

  void open_real(const std::filesystem::path& real) {
    if (!opened_.insert(real).second) return;
    if (real.has_relative_path()) open_real(real.parent_path());
    std::error_code error;
    if (std::filesystem::is_symlink(copy_of(real), error))
      std::filesystem::remove(copy_of(real), error);
    if (system::type_of(PathText(copy_of(real))) != system::FileType::directory)
      make_parent_directories(PathText(copy_of(real) / "."));
    system::for_each_entry(PathText(real), [&](std::string_view name) {
      if (name == "." || name == "..") return;
      // Through a link, `init` would write to the original.
      if (is_from_init(name) || name.starts_with(".tfpp-")) {
        with_omitted_files_.insert(real);
        return;
      }
      const std::filesystem::path entry = real / filesystem_path(name);
      if (!withheld_.contains(entry) &&
          !files_.is_generated(PathText(entry.lexically_relative(folder_))))
        link(entry);
    });
  }

  void link(const std::filesystem::path& real) {
    namespace fs = std::filesystem;
    std::error_code error;
    const fs::path written = fs::read_symlink(real, error);
    fs::path target = real;
    // The user's own link leads into the mirror, where its target may be a generated file.
    if (!error) {
      if (!fs::exists(real, error) && error == std::errc::too_many_symbolic_link_levels) return;
      target = written.is_absolute() ? copy_of(real_path(real))
                                     : real_path(real).lexically_relative(real.parent_path());
    }
    const bool is_directory = fs::is_directory(real, error);
    is_directory ? fs::create_directory_symlink(target, copy_of(real), error)
                 : fs::create_symlink(target, copy_of(real), error);
    // On Windows, not everyone may create links. The folders above the project are too large to
    // copy.
    if (!error || !wanted_.contains(real.parent_path()) || is_tool_data(PathText(real.filename())))
      return;
    if (is_directory) return open_real(*wanted_.insert(real).first);
    fs::create_hard_link(real, copy_of(real), error);
    if (error) fs::copy_file(real, copy_of(real), error);
    if (error) fail_file("make a temporary copy of", PathText(real), error.value());
  }

  std::filesystem::path temporary_;
  const HandWrittenFiles& files_;
  std::filesystem::path folder_;
  /// The real paths of the files that a save writes or removes.
  std::set<std::filesystem::path> withheld_{};
  std::set<std::filesystem::path> opened_{};
  /// Those of them that are the project's folder, in it, or a module.
  std::set<std::filesystem::path> wanted_{};
  /// The opened folders whose originals have files that the mirror lacks, such as `.terraform`.
  std::set<std::filesystem::path> with_omitted_files_{};
};

}  // namespace tfpp::detail
