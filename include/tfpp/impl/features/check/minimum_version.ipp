// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/minimum_version.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

/// Finds the oldest version of a product that reports no version-specific errors.
/// @tparam Check `Diagnostics(const CheckOptions&)`
template <class Check>
class MinimumVersionSearch {
 public:
  MinimumVersionSearch(Product product, std::set<FileKind> kinds, const Check& check)
      : product_(product), kinds_(std::move(kinds)), check_(check) {
    always_ = errors(std::nullopt);
    // Some strings can be written only when the target is known.
    if (!is_writable_) always_ = errors(grammar::latest);
    for (const auto& entry : always_) always_details_.insert(entry.second);
  }

  /// @throws Error if no version supports the configuration.
  [[nodiscard]] std::string run() {
    if (!has_all(grammar::latest)) {
      fail({"no version of ", grammar::product_name(product_),
            " supports the configuration: ", missing_});
    }
    const std::vector<grammar::Version> versions = all_versions();
    const auto first = std::ranges::partition_point(
        versions, [&](const grammar::Version& version) { return !has_all(version); });
    return grammar::version_text(first == versions.end() ? versions.back() : *first);
  }

 private:
  /// Maps each error's address, rule and summary to its detail.
  using Errors = std::map<std::string, std::string>;

  /// Returns all released minor versions, followed by enough future ones.
  [[nodiscard]] std::vector<grammar::Version> all_versions() const {
    std::vector<grammar::Version> out;
    const bool is_terraform = product_ == Product::terraform;
    for (std::uint8_t minor = 12; is_terraform && minor <= 15; ++minor) out.push_back({0, minor});
    for (std::uint8_t minor = is_terraform ? 0 : 6; minor < 64; ++minor) out.push_back({1, minor});
    return out;
  }

  Errors errors(std::optional<grammar::Version> version) {
    CheckOptions options;
    // The version that a configuration declares may differ from the version it needs.
    options.disabled = {std::string(rules::required_version.id),
                        std::string(rules::unknown_backend.id)};
    if (version) options.target = Target{product_, *version};
    Errors out;
    is_writable_ = true;
    for (const Diagnostic& diagnostic : check_(options)) {
      if (diagnostic.violates(rules::not_writable)) is_writable_ = false;
      if (diagnostic.severity == Severity::error || diagnostic.violates(rules::newer_feature))
        out.emplace(joined({diagnostic.address, "\n", diagnostic.rule, "\n", diagnostic.summary}),
                    diagnostic.detail);
    }
    return out;
  }

  bool has_all(grammar::Version version) {
    // A version that does not know a kind of file ignores it, so `check` reports nothing.
    for (const FileKind kind : kinds_) {
      const FileRow file = file_row(kind);
      if (grammar::available(file.row->since, product_, version)) continue;
      missing_ = grammar::unavailable_text(file.name, file.row->since, {product_, version});
      return false;
    }
    for (const auto& [key, detail] : errors(version)) {
      // The summary of an error may depend on the target.
      if (always_.contains(key) || always_details_.contains(detail)) continue;
      missing_ = detail;
      return false;
    }
    return true;
  }

  Product product_;
  std::set<FileKind> kinds_;
  const Check& check_;
  Errors always_{};
  std::set<std::string> always_details_{};
  bool is_writable_ = true;
  std::string missing_{};
};

}  // namespace detail

TFPP_INLINE std::string minimum_version(const Document& document, Product product) {
  const auto check_document = [&](const CheckOptions& options) { return check(document, options); };
  return detail::MinimumVersionSearch(product, {document.kind()}, check_document).run();
}

TFPP_INLINE std::string minimum_version(const ModuleFiles& files, Product product) {
  const auto check_files = [&](const CheckOptions& options) { return check(files, options); };
  std::set<FileKind> kinds;
  for (const ModuleFile& file : files.files())
    if (file.document != nullptr) kinds.insert(file.document->kind());
  return detail::MinimumVersionSearch(product, std::move(kinds), check_files).run();
}

}  // namespace tfpp
