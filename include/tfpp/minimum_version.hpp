// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/grammar/version_text.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Searches for the first version of a product for which nothing is wrong that is right for others.
/// @tparam Check  `Diagnostics(const CheckOptions&)`
template <class Check>
class MinimumVersionSearch {
 public:
  MinimumVersionSearch(Product product, const Check& check) : product_(product), check_(check) {
    always_ = faults(std::nullopt);
    // Some texts can only be written for a target.
    if (!is_writable_) always_ = faults(grammar::latest);
  }

  /// @throws Error if no version has all that is needed.
  [[nodiscard]] std::string run() {
    if (!has_all(grammar::latest)) {
      fail({"no version of ", grammar::product_name(product_),
            " takes the configuration: ", missing_});
    }
    const std::vector<grammar::Version> versions = all_versions();
    const auto first =
        std::partition_point(versions.begin(), versions.end(),
                             [&](const grammar::Version& version) { return !has_all(version); });
    return grammar::version_text(first == versions.end() ? versions.back() : *first);
  }

 private:
  /// What is wrong, by block, rule and summary, with the details.
  using Faults = std::map<std::string, std::string>;

  /// The versions that there are, and some that will be.
  [[nodiscard]] std::vector<grammar::Version> all_versions() const {
    std::vector<grammar::Version> out;
    const bool is_terraform = product_ == Product::terraform;
    for (std::uint8_t minor = 12; is_terraform && minor <= 15; ++minor) out.push_back({0, minor});
    for (std::uint8_t minor = is_terraform ? 0 : 6; minor < 64; ++minor) out.push_back({1, minor});
    return out;
  }

  Faults faults(std::optional<grammar::Version> version) {
    CheckOptions options;
    // What the configuration asks for itself is not what it needs.
    options.disabled = {std::string(rules::required_version.id)};
    if (version) options.target = Target{product_, *version};
    Faults out;
    is_writable_ = true;
    for (const Diagnostic& one : check_(options)) {
      if (one.violates(rules::not_writable)) is_writable_ = false;
      if (one.severity == Severity::error || one.violates(rules::newer_feature))
        out.emplace(joined({one.address, "\n", one.rule, "\n", one.summary}), one.detail);
    }
    return out;
  }

  bool has_all(grammar::Version version) {
    for (const auto& [fault, detail] : faults(version)) {
      if (always_.contains(fault)) continue;
      missing_ = detail;
      return false;
    }
    return true;
  }

  Product product_;
  const Check& check_;
  Faults always_{};
  bool is_writable_ = true;
  std::string missing_{};
};

}  // namespace detail

/// The oldest version of Terraform, or of OpenTofu, that has all that a document uses: blocks,
/// arguments, functions, expressions in places that were literal once. For `required_version`, or
/// as a target.
///
///     const std::string version = minimum_version(doc);                  // "1.5"
///     doc.add(Terraform().required_version(">= " + version));
///     check(doc, {.target = target(terraform, version)})
///
/// Providers may need newer versions. What the document requires itself does not count. Takes as
/// long as a few calls of `check`.
/// @throws Error if no version of the product has all of it; the message says what is missing
[[nodiscard]] inline std::string minimum_version(const Document& document,
                                                 Product product = terraform) {
  const auto check_document = [&](const CheckOptions& options) { return check(document, options); };
  return detail::MinimumVersionSearch(product, check_document).run();
}

/// The same for documents that are the files of one module.
[[nodiscard]] inline std::string minimum_version(const ModuleFiles& files,
                                                 Product product = terraform) {
  const auto check_files = [&](const CheckOptions& options) { return check(files, options); };
  return detail::MinimumVersionSearch(product, check_files).run();
}

}  // namespace v1
}  // namespace tfpp
