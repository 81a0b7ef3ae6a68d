// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/projects/folder_access.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace tfpp::detail {

/// Returns whether a path is named like a file for `-backend-config`.
inline bool is_backend_file(std::string_view path) {
  for (std::string_view rest = backend_file_names; !rest.empty();)
    if (matches_glob(grammar::take_word(rest), path)) return true;
  return false;
}

/// Returns whether a directory has a state at a usual path of the local backend.
inline bool has_local_state(const std::string& directory) {
  const auto has = [&](std::string_view name) {
    return system::type_of(joined({directory, "/", name})) != system::FileType::missing;
  };
  return has(default_state_file) || has(local_workspaces.fallback);
}

/// Reads the files of a project's folder, each at most once. Paths are relative to the folder.
class FolderReader {
 public:
  explicit FolderReader(std::string folder) : folder_(std::move(folder)) {}

  [[nodiscard]] const std::string& folder() const noexcept { return folder_; }
  [[nodiscard]] std::string path_of(std::string_view name) const {
    return joined({folder_, "/", name});
  }

  /// Returns nothing unless `path` is a regular file.
  /// @param likely If the file has these bytes, the result shares them.
  /// @throws Error if the file cannot be read.
  const std::optional<FileText>& text(const std::string& path, const FileText* likely = nullptr) {
    if (const auto known = texts_.find(path); known != texts_.end()) return known->second;
    return texts_.emplace(path, read(path_of(path), likely)).first->second;
  }

  /// Returns the path to which the links in `path` lead. It starts with `..` if it leaves the
  /// folder.
  [[nodiscard]] std::string without_links(const std::string& path) const {
    std::error_code error;
    const std::filesystem::path real =
        std::filesystem::weakly_canonical(filesystem_path(path_of(path)), error);
    return error ? PathText(path)
                 : PathText(real.lexically_relative(real_path(filesystem_path(folder_))));
  }

  [[nodiscard]] bool has_read(const std::string& path) const { return texts_.contains(path); }

  /// Returns the paths of all configuration files and backend files, at any depth.
  const std::set<std::string>& terraform_files() {
    if (terraform_files_) return *terraform_files_;
    std::set<std::string>& paths = terraform_files_.emplace();
    for_each_file_below(folder_, [&](const std::string& path) {
      if (FileName(path).is_configuration() || is_backend_file(path)) paths.insert(path);
    });
    return paths;
  }

 private:
  static std::optional<FileText> read(const std::string& path, const FileText* likely) {
    std::error_code unknown;
    if (likely == nullptr ||
        std::filesystem::file_size(filesystem_path(path), unknown) != likely->str().size()) {
      std::optional<std::string> text = read_existing(path);
      return text ? std::optional(FileText(*std::move(text))) : std::nullopt;
    }
    constexpr std::size_t piece_size = 1U << 16U;
    const system::File file(system::open_for_reading(path));
    int error = 0;
    for (std::size_t at = 0;; at += piece_size) {
      const std::string piece = read_piece(file, piece_size, error);
      if (error != 0) fail_file("read", path, error);
      if (likely->str().compare(at, piece_size, piece) != 0) {
        std::string text = likely->str().substr(0, at) + piece;
        error = read_rest(file, text, max_file_size);
        if (error != 0) fail_file("read", path, error);
        return FileText(std::move(text));
      }
      if (piece.size() < piece_size) return *likely;
    }
  }

  std::string folder_;
  std::map<std::string, std::optional<FileText>> texts_{};
  std::optional<std::set<std::string>> terraform_files_{};
};

}  // namespace tfpp::detail
