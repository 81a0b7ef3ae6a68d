// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/read_file.hpp>
#include <tfpp/evaluate/scope.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <unordered_map>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where a module is, for `path.module` and for functions that read files.
struct ModulePlace {
  /// Seen from the root module, which is `.`; empty if that is not known.
  std::string path{};
  /// The folder of the root module, where Terraform runs; empty if there is none.
  std::string root{};

  /// @param folder of the module
  static ModulePlace of(const std::string& folder, const std::string& root) {
    if (folder == root) return {".", root};
    std::filesystem::path path = std::filesystem::path(folder).lexically_normal();
    path = path.lexically_relative(std::filesystem::path(root).lexically_normal());
    if (!path.has_filename()) path = path.parent_path();
    return {path.generic_string(), root};
  }
};

/// The files next to a configuration that its functions read: `file("motd.txt")`. Each is read
/// once.
class ModuleDataFiles {
 public:
  /// Of larger files only the kind is known.
  static constexpr std::size_t max_size = 1U << 20U;
  /// The same for files that come after so many bytes.
  static constexpr std::size_t max_total_size = 1U << 24U;

  /// @param root the folder in which Terraform runs; without one, nothing is read
  explicit ModuleDataFiles(std::string root) : root_(std::move(root)) {}

  /// What is at a path. That is unknown for paths that mean something else on another machine, and
  /// for what `terraform init` puts there.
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
           !std::filesystem::path(path).has_root_path();
  }

  ReferencedFile look_at(std::string_view path) {
    using enum ReferencedFile::Kind;
    // As Terraform does, `a/../b` is `b` though there is no `a`.
    std::filesystem::path wanted = std::filesystem::path(path).lexically_normal();
    if (!wanted.has_filename()) wanted = wanted.parent_path();
    wanted = std::filesystem::path(root_) / wanted;
    std::error_code error;
    const std::filesystem::file_status status = std::filesystem::status(wanted, error);
    // Not `not_a_directory`: for that, functions have messages of their own.
    if (error == std::errc::no_such_file_or_directory) return {missing, {}};
    if (error) return {};
    if (std::filesystem::is_directory(status)) return {directory, {}};
    if (!std::filesystem::is_regular_file(status)) return {};
    return {file, read(wanted)};
  }

  std::optional<std::string> read(const std::filesystem::path& path) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(path, error);
    if (error || size > max_size || total_size_ + size > max_total_size) return std::nullopt;
    int failure = 0;
    std::string content = read_file(path.string(), failure);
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
