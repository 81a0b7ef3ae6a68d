// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/file_kind.hpp>

#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The values that the root module gets from the files that Terraform loads automatically.
class RootValues {
 public:
  /// @param files of a module or a loaded directory, sorted by name
  template <class File>
  explicit RootValues(const std::vector<File>& files) {
    // The files named *.auto.tfvars override terraform.tfvars, each in the order of their names.
    for (const bool is_late : {false, true})
      for (const File& file : files) add(file.document, is_late);
  }

  /// Returns the effective value of a variable, or an absent value if no file sets it.
  [[nodiscard]] ValueReader get(std::string_view name) const {
    const auto found = values_.find(name);
    return found == values_.end() ? ValueReader() : found->second;
  }

  [[nodiscard]] const auto& all() const noexcept { return values_; }

  /// Returns the values that a later file replaces, the weakest first.
  [[nodiscard]] const auto& replaced() const noexcept { return replaced_; }

  /// Returns whether a later file replaces a value of `file`.
  [[nodiscard]] bool replace(const Document& file, const ArgumentView& value) const {
    return is_loaded(file) && node_of(get(value.name)) != node_of(value.value);
  }

 private:
  void add(const Document* file, bool is_late) { add(*file, is_late); }
  void add(const Document& file, bool is_late) {
    if (!is_loaded(file) || name_of(file).stem.ends_with(".auto") != is_late) return;
    for (const ArgumentView& value : DocumentAccess::header(file).view().arguments()) {
      ValueReader& effective = values_[value.name];
      if (effective.exists()) replaced_.emplace_back(value.name, effective);
      effective = value.value;
    }
  }

  static FileName name_of(const Document& file) {
    const std::string_view path = DocumentAccess::source(file).name;
    return FileName(path.substr(path.find_last_of("/\\") + 1));
  }

  static bool is_loaded(const Document& file) {
    return file.kind() == FileKind::variables && name_of(file).is_automatic();
  }

  std::unordered_map<std::string_view, ValueReader> values_{};
  std::vector<std::pair<std::string_view, ValueReader>> replaced_{};
};

}  // namespace tfpp::detail
