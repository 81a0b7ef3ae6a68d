// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/scope.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/read_file.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The location of a module, for `path.module` and for functions that read files.
struct ModulePlace {
  /// Relative to the root module, which is `.`; empty if unknown.
  std::string path{};
  /// The root module's directory, where Terraform runs; empty for documents in memory.
  std::string root{};

  /// Returns the location of the module in `folder`.
  static ModulePlace of(const std::string& folder, const std::string& root) {
    if (folder == root) return {".", root};
    std::filesystem::path path = filesystem_path(folder).lexically_normal();
    path = path.lexically_relative(filesystem_path(root).lexically_normal());
    if (!path.has_filename()) path = path.parent_path();
    return {PathText(path), root};
  }
};

/// Reads and caches the files named in calls such as `file("motd.txt")`.
class ModuleDataFiles {
 public:
  /// The content of larger files is treated as unknown.
  static constexpr std::size_t max_size = 1U << 20U;
  /// Once this many bytes have been read, the content of further files is treated as unknown.
  static constexpr std::size_t max_total_size = 1U << 24U;

  /// @param root the directory in which Terraform runs; if empty, no files are read
  explicit ModuleDataFiles(std::string root) : root_(std::move(root)) {}

  /// Looks up a path. The result is unknown for machine-dependent paths and for files that
  /// `terraform init` creates.
  ReferencedFile find(std::string_view path) {
    if (root_.empty() || !is_distributed(path)) return {};
    const auto [at, is_new] = known_.try_emplace(std::string(path));
    if (is_new) at->second = look_at(path);
    return at->second;
  }

 private:
  static bool is_distributed(std::string_view path) {
    return !path.starts_with('~') && path.find('\0') == std::string_view::npos &&
           path.find(".terraform") == std::string_view::npos &&
           !filesystem_path(path).has_root_path();
  }

  ReferencedFile look_at(std::string_view path) {
    using enum ReferencedFile::Kind;
    // Like Terraform, resolve `a/../b` to `b` even if `a` does not exist.
    std::filesystem::path wanted = filesystem_path(path).lexically_normal();
    if (!wanted.has_filename()) wanted = wanted.parent_path();
    const PathText full = filesystem_path(root_) / wanted;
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
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
