// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/mapped_file.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/language/grammar/working_data.hpp>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The location of a module, for `path.module` and for functions that read files.
struct ModulePlace {
  /// Relative to the root module, which is `.`; empty if unknown.
  std::string path{};
  /// The root module's directory, where Terraform runs; empty for documents in memory.
  std::string root{};

  /// Returns the location of the module in `folder`.
  static ModulePlace of(const std::string& folder, const std::string& root) {
    if (folder == root) return {".", root};
    if (root.empty()) return {};
    std::filesystem::path path = filesystem_path(folder).lexically_normal();
    path = path.lexically_relative(filesystem_path(root).lexically_normal());
    if (!path.has_filename()) path = path.parent_path();
    const std::string written = PathText(path);
    return {written.starts_with(".terraform/") ? written : through_links(folder, root, path), root};
  }

 private:
  /// Terraform resolves the links in the path of a local module. An absolute one makes it absolute.
  static std::string through_links(const std::string& folder, const std::string& root,
                                   const std::filesystem::path& written) {
    namespace fs = std::filesystem;
    std::error_code error;
    const fs::path real = fs::canonical(filesystem_path(folder), error);
    fs::path at = fs::canonical(filesystem_path(root), error);
    if (real.empty() || at.empty()) return PathText(written);
    const fs::path relative = real.lexically_relative(at);
    if (relative == written) return PathText(written);
    for (const fs::path& name : written) {
      at /= name;
      if (fs::read_symlink(at, error).is_absolute()) return PathText(real);
    }
    return PathText(relative);
  }
};

/// Reads and caches the files named in calls such as `file("motd.txt")`, and the directories that
/// `fileset` lists.
class ModuleDataFiles {
 public:
  using Listing = std::optional<std::vector<DirectoryEntry>>;

  /// The content of larger files is treated as unknown.
  static constexpr std::size_t max_size = 1U << 20U;
  /// Once this many bytes have been read, further contents and listings are treated as unknown.
  static constexpr std::size_t max_total_size = 1U << 24U;

  /// @param root the directory in which Terraform runs; if empty, no files are read
  explicit ModuleDataFiles(std::string root) : root_(std::move(root)) {}

  /// Looks up a path. The result is unknown for machine-dependent paths and for files that
  /// `terraform init` creates, except those of installed modules.
  ReferencedFile find(std::string_view path) {
    const auto [at, is_new] = known_.try_emplace(std::string(path));
    if (is_new && is_distributed(path)) at->second = look_at(path);
    return at->second;
  }

  /// Lists a directory, within the same bounds as `find`.
  Listing list(std::string_view path) {
    const auto [at, is_new] = listings_.try_emplace(std::string(path));
    if (is_new && (is_distributed(path) || is_installed_directory(path)))
      at->second = entries_of(full_path(path));
    return at->second;
  }

  /// Passes the bytes of a file of any size that `find` has found to `use`.
  void with_bytes(std::string_view path, FunctionRef<void(std::string_view)> use) const {
    if (const MappedFile file(full_path(path)); file.error() == 0) use(file.contents());
  }

  /// Returns whether `path` starts at the root or at a home directory, and so names another file
  /// on another machine.
  static bool is_absolute(std::string_view path) {
    return path.starts_with('~') || filesystem_path(path).has_root_path();
  }

 private:
  [[nodiscard]] bool is_installed_directory(std::string_view path) const {
    return !root_.empty() && path.substr(0, path.find('/')) == default_data_directory &&
           system::type_of(full_path(path)) == system::FileType::directory;
  }

  static bool leads_through_init(std::string_view path) {
    const std::filesystem::path names = filesystem_path(path);
    return std::ranges::any_of(
        names, [](const std::filesystem::path& name) { return is_from_init(PathText(name)); });
  }

  [[nodiscard]] bool is_distributed(std::string_view path) const {
    if (root_.empty() || path.contains('\0') || is_absolute(path)) return false;
    return !leads_through_init(path) || is_in_installed_module(path);
  }

  [[nodiscard]] bool is_in_installed_module(std::string_view path) const {
    constexpr std::string_view modules = ".terraform/modules/";
    const std::u8string generic = filesystem_path(path).lexically_normal().generic_u8string();
    const std::string normal(generic.begin(), generic.end());
    if (!normal.starts_with(modules) || normal == modules ||
        leads_through_init(normal.substr(modules.size())))
      return false;
    const std::string package = normal.substr(0, normal.find('/', modules.size()));
    return system::type_of(full_path(package)) == system::FileType::directory;
  }

  [[nodiscard]] std::string full_path(std::string_view path) const {
    // Like Terraform, resolve `a/../b` to `b` even if `a` does not exist.
    std::filesystem::path wanted = filesystem_path(path).lexically_normal();
    if (!wanted.has_filename()) wanted = wanted.parent_path();
    return PathText(filesystem_path(root_) / wanted);
  }

  Listing entries_of(const std::string& directory) {
    const system::FileType type = system::type_of(directory);
    if (type == system::FileType::missing && errno != ENOENT && errno != ENOTDIR)
      return std::nullopt;
    std::vector<DirectoryEntry> entries;
    if (type != system::FileType::directory) return entries;
    const bool is_read = system::for_each_entry(directory, [&](std::string_view name) {
      if (total_size_ > max_total_size) return;
      total_size_ += sizeof(DirectoryEntry) + name.size();
      entries.push_back({std::string(name), kind_of(directory, name)});
    });
    if (!is_read || total_size_ > max_total_size) return std::nullopt;
    std::error_code ignored;
    if (std::filesystem::equivalent(filesystem_path(directory), filesystem_path(root_), ignored))
      add_working_files(entries);
    return entries;
  }

  /// Adds unknown entries for what Terraform may create in its directory before it evaluates.
  static void add_working_files(std::vector<DirectoryEntry>& entries) {
    for (const std::string_view name : working_data) {
      if (!std::ranges::contains(entries, name, &DirectoryEntry::name) ||
          name == default_data_directory)
        entries.push_back({std::string(name), ReferencedFile::Kind::unknown});
    }
  }

  static ReferencedFile::Kind kind_of(const std::string& directory, std::string_view name) {
    const system::FileType type = system::type_of((directory + '/').append(name));
    if (type == system::FileType::directory) return ReferencedFile::Kind::directory;
    return type == system::FileType::regular && !is_from_init(name) ? ReferencedFile::Kind::file
                                                                    : ReferencedFile::Kind::unknown;
  }

  ReferencedFile look_at(std::string_view path) {
    using enum ReferencedFile::Kind;
    const std::string full = full_path(path);
    const system::FileType type = system::type_of(full);
    // `ENOTDIR` is excluded because the functions report it differently.
    if (type == system::FileType::missing && errno == ENOENT) return {missing, {}};
    if (type == system::FileType::directory) return {directory, {}};
    if (type != system::FileType::regular) return {};
    return {file, read(full)};
  }

  std::optional<std::string> read(const std::string& path) {
    const system::File file(system::open_for_reading(path));
    const std::int64_t size = file ? system::size_of(file.descriptor()) : -1;
    if (size < 0 || std::cmp_greater(size, max_size) ||
        total_size_ + static_cast<std::size_t>(size) > max_total_size)
      return std::nullopt;
    int failure = 0;
    std::string content = read_file(path, failure);
    if (failure != 0) return std::nullopt;
    total_size_ += content.size();
    return content;
  }

  std::string root_;
  std::size_t total_size_ = 0;
  std::unordered_map<std::string, ReferencedFile> known_{};
  std::unordered_map<std::string, Listing> listings_{};
};

}  // namespace tfpp::detail
