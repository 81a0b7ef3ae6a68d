// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/compare/change.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/compare/compared_files.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>

#include <string>
#include <string_view>
#include <vector>

/// Compares two documents, and keeps their secrets out of the result.
namespace tfpp::detail {

/// The changes between two versions, and the report that describes them.
struct ReportedChanges {
  std::vector<Change> changes{};
  /// One entry for each compared file. It is empty if there are no changes.
  Report report{};
};

/// Returns the changes between two documents, and hides nothing.
ReportedChanges unscreened_changes(const Document& before, const Document& after,
                                   const ReportOptions& options);

/// Returns the changes in some files of a module without their secrets.
/// @pre `index` shows both versions of each file.
ReportedChanges screened_changes(const ComparedFiles& compared, const ReportOptions& options,
                                 SecretIndex& index);

/// Like `screened_changes`, for documents whose secrets no other file decides.
ReportedChanges screened_changes(const Document& before, const Document& after,
                                 const ReportOptions& options);

/// Adds the report on one file to `all`, below a line that names the file.
void add_file_report(Report& all, std::string_view name, Report own);

/// Returns the report on changes whose documents are not at hand.
ReportedFile report_on(const std::vector<Change>& changes);

/// Returns the lines of a report.
std::string report_lines(const Report& report);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/secret_changes.ipp>
#endif
