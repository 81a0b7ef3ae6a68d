// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/system.hpp>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A directory entry whose name makes it a part of a module.
struct SelectedFile {
  std::string name{};
  /// Whether it is a pipe, device or socket. Reading one may never end.
  bool is_special = false;
  /// Whether it is left out, because only OpenTofu reads it.
  bool is_ignored = false;
};

inline bool is_terraform(const std::optional<grammar::Target>& target) noexcept {
  return target && target->product == grammar::Product::terraform;
}

inline bool has_configuration_file(const std::vector<LoadedFile>& files) {
  return std::ranges::any_of(files, [](const LoadedFile& file) {
    return file.document.kind() == FileKind::configuration;
  });
}

/// Returns the target for which the files of a directory were selected.
inline std::optional<grammar::Target> loaded_target(const LoadedDirectory& directory) {
  if (directory.files().empty()) return std::nullopt;
  return DocumentAccess::source(directory.files().front().document).target;
}

/// Selects the files of a module's directory that Terraform or OpenTofu would read.
class FileSelection {
 public:
  explicit FileSelection(std::optional<grammar::Target> target) noexcept : target_(target) {}

  /// Returns the selected files in `directory`, sorted by name.
  [[nodiscard]] std::vector<SelectedFile> list(const std::string& directory,
                                               std::error_code& error) const {
    std::vector<SelectedFile> files;
    const bool is_listed = system::for_each_entry(directory, [&](std::string_view name) {
      if (!is_read(name)) return;
      const system::FileType type = system::type_of(joined({directory, "/", name}));
      if (type == system::FileType::directory) return;
      files.push_back({std::string(name), type == system::FileType::other,
                       FileName(name).suffixes->is_opentofu && !reads_tofu_files()});
    });
    error.assign(is_listed ? 0 : errno, std::generic_category());
    std::ranges::sort(files, by_name);
    if (!reads_tofu_files()) return files;
    std::vector<SelectedFile> selected;
    for (const SelectedFile& file : files) {
      if (!is_shadowed(file.name, files)) selected.push_back(file);
    }
    return selected;
  }

  /// Returns the names of the selected files in `directory` that are not left out.
  [[nodiscard]] std::vector<std::string> names_in(const std::string& directory) const {
    std::vector<std::string> names;
    std::error_code error;
    for (SelectedFile& file : list(directory, error))
      if (!file.is_ignored) names.push_back(std::move(file.name));
    return names;
  }

 private:
  static bool by_name(const SelectedFile& a, const SelectedFile& b) noexcept {
    return a.name < b.name;
  }

  [[nodiscard]] bool reads_tofu_files() const noexcept {
    return target_ && grammar::available(grammar::tofu_files_since, *target_);
  }

  [[nodiscard]] bool is_read(std::string_view name) const noexcept {
    // Terraform reads automatic variable files even if they are hidden.
    const FileName file(name);
    if (file.kind == FileKind::variables) return file.is_automatic();
    if (file.suffixes == nullptr || name.starts_with('.')) return false;
    if (file.kind == FileKind::query)
      return !target_ || grammar::available(grammar::query_file.since, *target_);
    return file.kind == FileKind::configuration || file.kind == FileKind::test;
  }

  /// OpenTofu reads `a.tofu` instead of `a.tf` if both exist, and likewise for JSON and for tests.
  [[nodiscard]] static bool is_shadowed(std::string_view name,
                                        const std::vector<SelectedFile>& files) {
    const FileName file(name);
    return std::ranges::any_of(file_suffixes, [&](const FileSuffixes& other) {
      return other.is_opentofu && !file.suffixes->is_opentofu && other.kind == file.kind &&
             std::ranges::binary_search(
                 files, SelectedFile{joined({file.stem, other.of(file.syntax)})}, by_name);
    });
  }

  std::optional<grammar::Target> target_;
};

}  // namespace tfpp::detail
