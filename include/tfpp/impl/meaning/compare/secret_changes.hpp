// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/meaning/compare/secrets.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Compares two documents, and keeps their secrets out of the result.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The changes between two documents, and the report that describes them. Both are empty if the
/// documents are equal.
struct ReportedChanges {
  std::vector<Change> changes{};
  std::string report{};
};

struct ReportOptions {
  bool with_comments = true;
  /// Whether to name the C++ line that built each block of the second document.
  bool with_locations = false;
};

/// Returns the changes between two documents, and hides nothing.
ReportedChanges unscreened_changes(const Document& before, const Document& after,
                                   const ReportOptions& options);

/// Returns the changes between two documents without their secrets.
/// @param own What `secrets` returned for `before`, and for `after`.
ReportedChanges screened_changes(const Document& before, const Document& after,
                                 const ReportOptions& options, Secrets& secrets,
                                 const std::pair<Secrets::Candidates, Secrets::Candidates>& own);

/// Like `screened_changes`, for documents whose secrets no other file decides.
ReportedChanges screened_changes(const Document& before, const Document& after,
                                 const ReportOptions& options);

/// Returns `report` below a line that names its file, or nothing if it is empty.
std::string file_report(std::string_view name, std::string_view report);

/// Returns the report on changes whose documents are not at hand.
std::string report_on(const std::vector<Change>& changes);

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/compare/secret_changes.ipp>
#endif
