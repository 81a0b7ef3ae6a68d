// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/system.hpp>
#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/grammar.hpp>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Selects the files of a module's directory that Terraform or OpenTofu would read.
class FileSelection {
 public:
  explicit FileSelection(std::optional<grammar::Target> target) noexcept : target_(target) {}

  /// Returns the names of the selected files in `directory`, sorted.
  [[nodiscard]] std::vector<std::string> list(const std::string& directory,
                                              std::error_code& error) const {
    std::vector<std::string> names;
    const bool is_listed = system::for_each_entry(directory, [&](std::string_view name) {
      if (is_read(name) &&
          system::type_of(joined({directory, "/", name})) != system::FileType::directory)
        names.emplace_back(name);
    });
    error.assign(is_listed ? 0 : errno, std::generic_category());
    std::sort(names.begin(), names.end());
    std::vector<std::string> selected;
    for (const std::string& name : names) {
      if (!is_shadowed(name, names)) selected.push_back(name);
    }
    return selected;
  }

 private:
  [[nodiscard]] bool is_opentofu() const noexcept {
    return target_ && target_->product == grammar::Product::opentofu;
  }

  [[nodiscard]] bool is_read(std::string_view name) const noexcept {
    // Terraform reads automatic variable files even if they are hidden.
    const FileName file(name);
    if (file.kind == FileKind::variables)
      return file.stem == "terraform" || file.stem.ends_with(".auto");
    if (file.suffixes == nullptr || name.starts_with('.') ||
        (file.suffixes->is_opentofu && !is_opentofu()))
      return false;
    if (file.kind == FileKind::query)
      return !target_ || grammar::available(grammar::query_file.since, *target_);
    return file.kind == FileKind::configuration || file.kind == FileKind::test;
  }

  /// OpenTofu reads `a.tofu` instead of `a.tf` if both exist, and likewise for JSON and for tests.
  [[nodiscard]] static bool is_shadowed(std::string_view name,
                                        const std::vector<std::string>& names) {
    const FileName file(name);
    return std::ranges::any_of(file_suffixes, [&](const FileSuffixes& other) {
      return other.is_opentofu && &other != file.suffixes && other.kind == file.kind &&
             std::binary_search(names.begin(), names.end(),
                                joined({file.stem, other.of(file.syntax)}));
    });
  }

  std::optional<grammar::Target> target_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
