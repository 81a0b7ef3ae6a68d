// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/grammar.hpp>

#include <algorithm>
#include <filesystem>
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
  [[nodiscard]] std::vector<std::string> list(const std::filesystem::path& directory,
                                              std::error_code& error) const {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
      std::string name = entry.path().filename().string();
      if (is_read(name) && !entry.is_directory(error)) names.push_back(std::move(name));
    }
    std::sort(names.begin(), names.end());
    std::vector<std::string> selected;
    for (const std::string& name : names) {
      if (!is_shadowed(name, names)) selected.push_back(name);
    }
    return selected;
  }

  [[nodiscard]] bool is_test(std::string_view name) const noexcept {
    return name.ends_with(".tftest.json") || (is_opentofu() && name.ends_with(".tofutest.json"));
  }

  /// Returns whether the file is a configuration file in native syntax.
  [[nodiscard]] bool is_native(std::string_view name) const noexcept {
    return name.ends_with(".tf") || (is_opentofu() && name.ends_with(".tofu"));
  }

 private:
  [[nodiscard]] bool is_opentofu() const noexcept {
    return target_ && target_->product == grammar::Product::opentofu;
  }

  [[nodiscard]] bool is_read(std::string_view name) const noexcept {
    // Terraform reads automatic variable files even if they are hidden.
    if (name == "terraform.tfvars.json" || name.ends_with(".auto.tfvars.json")) return true;
    if (name.starts_with('.')) return false;
    if (name.ends_with(".tf.json") || is_native(name) || is_test(name)) return true;
    if (is_opentofu()) return name.ends_with(".tofu.json");
    return file_kind(name) == FileKind::query &&
           (!target_ || grammar::available(grammar::query_file.since, *target_));
  }

  /// OpenTofu reads `a.tofu.json` instead of `a.tf.json` if both exist.
  [[nodiscard]] bool is_shadowed(std::string_view name,
                                 const std::vector<std::string>& names) const {
    constexpr std::string_view suffix = ".tf.json";
    if (!is_opentofu() || !name.ends_with(suffix)) return false;
    const std::string other = joined({name.substr(0, name.size() - suffix.size()), ".tofu.json"});
    return std::binary_search(names.begin(), names.end(), other);
  }

  std::optional<grammar::Target> target_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
