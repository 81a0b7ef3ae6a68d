// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/rules.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {

/// How serious a finding is.
enum class Severity : std::uint8_t {  // Write ::Severity for a type of your own.
  error,    ///< Terraform would reject the configuration or misinterpret it.
  warning,  ///< Terraform accepts the configuration, but it probably contains a mistake.
  note      ///< tfpp could not check something. `Diagnostics::notes` lists these apart.
};

namespace detail {

/// What code needs to know about a finding beyond its rule. The wording of a message may change.
enum class Cause : std::uint8_t;
struct SecretWording;

}  // namespace detail

/// A violation of a rule, without a location.
///
/// Each layer locates a finding in its own terms (a token, a byte range, a node) in a struct
/// derived from this one, and passes the finding on whole. It becomes a `Diagnostic` once its file
/// and line are known.
///
///     Finding(rules::invalid_index, "The list is empty.").summary   // "Invalid index"
struct Finding {
  /// Creates a finding with the summary of the rule `violated`, and `explanation` as its detail.
  /// The rule must outlive the finding.
  Finding(const Rule& violated, std::string explanation)
      : Finding(violated, violated.summary, std::move(explanation)) {}
  /// Uses `headline` as the summary, for a rule whose summary depends on the configuration.
  Finding(const Rule& violated, std::string_view headline, std::string explanation)
      : rule(&violated), summary(headline), detail(std::move(explanation)) {}

  /// Returns the finding without the location that a derived struct adds.
  [[nodiscard]] const Finding& finding() const noexcept { return *this; }

  /// Returns whether this is a violation of any of the given rules.
  template <class... Rules>
  [[nodiscard]] bool violates(const Rules&... candidates) const noexcept {
    return ((*rule == candidates) || ...);
  }

  friend bool operator==(const Finding& a, const Finding& b) noexcept {
    return *a.rule == *b.rule && a.summary == b.summary && a.detail == b.detail &&
           a.severity == b.severity;
  }

  /// Never null.
  const Rule* rule;
  /// One line, in Terraform's words if Terraform reports the same problem.
  std::string summary;
  /// Complete sentences that say what is wrong and how to fix it.
  std::string detail;
  Severity severity = Severity::error;
  /// @private See `detail::Cause`.
  tfpp::detail::Cause cause{};
  /// Becomes `Diagnostic::subject`. It must not be a secret.
  std::string subject{};

 private:
  friend struct tfpp::detail::SecretWording;
  /// The part of `detail` that quotes values, if any, and its wording without them.
  std::string shown_{};
  std::string hidden_{};
};

namespace detail {

/// Returns `finding` with `name` as its subject.
inline Finding about_name(std::string_view name, Finding finding) {
  finding.subject.assign(name.data(), name.size());
  return finding;
}

}  // namespace detail
}  // namespace tfpp
