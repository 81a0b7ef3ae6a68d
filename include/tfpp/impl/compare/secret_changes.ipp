// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/difference_recorder.hpp>
#include <tfpp/impl/compare/document_comparison.hpp>
#include <tfpp/impl/compare/report/module_report.hpp>
#include <tfpp/impl/compare/report/report_layout.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>
#include <tfpp/impl/compare/secret_reads.hpp>
#include <tfpp/impl/compare/secrets/compared_secrets.hpp>

#include <utility>

namespace tfpp::detail {

/// Lists the changes between two documents, with `hidden_text` in place of the `secret` nodes.
inline std::vector<Change> recorded_changes(const Document& before, const Document& after,
                                            bool with_comments, const SecretNodes& secret = {}) {
  DifferenceRecorder recorder(secret);
  DocumentComparison<ChangeListener>(with_comments, recorder).documents(before, after);
  return recorder.take();
}

TFPP_INLINE ReportedChanges unscreened_changes(const Document& before, const Document& after,
                                               const ReportOptions& options) {
  return {recorded_changes(before, after, options.with_comments),
          ModuleReport::of({{{&before, &after}}}, {}, options)};
}

TFPP_INLINE ReportedChanges screened_changes(const ComparedFiles& compared,
                                             const ReportOptions& options, SecretIndex& index) {
  ComparedSecrets secrets;
  for (const ComparedFile& file : compared.files) secrets.add(*file.before, *file.after);
  SecretNodes secret = secrets.nodes(index);
  for (const ComparedFile& file : compared.files) {
    hide_replaced_locals(*file.before, *file.after, secret);
    hide_replaced_locals(*file.after, *file.before, secret);
  }
  std::vector<Change> changes;
  for (const ComparedFile& file : compared.files) {
    for (Change& one : recorded_changes(*file.before, *file.after, options.with_comments, secret))
      changes.push_back(std::move(one));
  }
  if (changes.empty()) return {};
  return {std::move(changes), ModuleReport::of(compared, std::move(secret), options)};
}

TFPP_INLINE ReportedChanges screened_changes(const Document& before, const Document& after,
                                             const ReportOptions& options) {
  // Most comparisons find no change, and need no search for secrets.
  if (recorded_changes(before, after, options.with_comments).empty()) return {};
  const SensitiveArguments* schemas = SensitiveArguments::of(DocumentAccess::source(after));
  if (schemas == nullptr) schemas = SensitiveArguments::of(DocumentAccess::source(before));
  SecretIndex index;
  index.add(before, {.schemas = schemas});
  index.add_version(after, {.schemas = schemas});
  return screened_changes({{{&before, &after}}}, options, index);
}

TFPP_INLINE void add_file_report(Report& all, std::string_view name, Report own) {
  for (ReportedFile& file : own) {
    all.push_back({.name = std::string(name),
                   .heading = joined({"~ file ", text::printable(name), "\n"}),
                   .indentation = ReportSections::indentation,
                   .replaces_file_line = true,
                   .sections = std::move(file.sections)});
    for (const std::string_view line : text::lines_of(file.text))
      if (line != "~ file\n") all.back().text.append(ReportSections::indentation, ' ').append(line);
  }
}

TFPP_INLINE ReportedFile report_on(const std::vector<Change>& changes) {
  ReportSections sections;
  for (const Change& change : changes) sections.add(change);
  return {.sections = sections.take()};
}

TFPP_INLINE std::string report_lines(const Report& report) { return ReportLayout::text_of(report); }

}  // namespace tfpp::detail
