// SPDX-License-Identifier: BSL-1.0
#pragma once

// Verifies that a document survives being written and loaded again.

#include <tfpp/diff.hpp>
#include <tfpp/format.hpp>
#include <tfpp/load.hpp>
#include <tfpp/write.hpp>

#include <string>
#include <utility>

/// Checks that a document keeps its meaning when it is written and loaded again.
///
///     if (const Verification verified = verify(doc); !verified) std::cerr << verified;
namespace tfpp {

/// The result of `verify`.
class Verification {
 public:
  /// Combines the `diagnostics` from loading the text with the `differences` from the original.
  Verification(Diagnostics diagnostics, Difference differences)
      : diagnostics_(std::move(diagnostics)), differences_(std::move(differences)) {}

  /// Returns true if the text loaded without errors and equals the original document.
  [[nodiscard]] explicit operator bool() const noexcept {
    return !diagnostics_.has_errors() && differences_.empty();
  }
  /// Returns the problems found while loading the text.
  [[nodiscard]] const Diagnostics& diagnostics() const& noexcept TFPP_LIFETIMEBOUND {
    return diagnostics_;
  }
  [[nodiscard]] Diagnostics diagnostics() && noexcept { return std::move(diagnostics_); }
  /// Returns the differences between the original document and the loaded one.
  [[nodiscard]] const Difference& differences() const& noexcept TFPP_LIFETIMEBOUND {
    return differences_;
  }
  [[nodiscard]] Difference differences() && noexcept { return std::move(differences_); }

  /// Returns a readable report of both, or an empty string if there is nothing to report.
  [[nodiscard]] std::string text() const;

  /// Prints `text()`, or `nothing was lost or changed`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const Verification& verification) {
    const std::string text = verification.text();
    return detail::write_text(stream, text.empty() ? "nothing was lost or changed" : text);
  }

 private:
  Diagnostics diagnostics_;
  Difference differences_;
};

/// Writes the document, loads the text again, and compares the result with the original. Success
/// shows that nothing was lost or changed, and that the text follows Terraform's syntax and block
/// structure. An incomplete document (see `Loaded`) fails. Takes linear time.
///
///     if (const Verification verified = verify(doc); !verified) std::cerr << verified.text();
///
/// @throws Error if `to_json` rejects the document. Missing required items are diagnostics instead.
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
[[nodiscard]] Verification verify(const Document& document, const WriteOptions& options = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/verify.ipp>
#endif
