// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>
#include <tfpp/impl/meaning/compare/document_comparison.hpp>
#include <tfpp/impl/meaning/compare/report/report_writer.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Lists the changes between two documents, with `hidden_text` in place of the `secret` nodes.
inline std::vector<Change> recorded_changes(const Document& before, const Document& after,
                                            bool with_comments, const SecretNodes& secret = {}) {
  DifferenceRecorder recorder(secret);
  DocumentComparison<ChangeListener>(with_comments, recorder).documents(before, after);
  return recorder.take();
}

/// Hides the strings in `to` that are secret only in the other version, `from`. A password may have
/// moved out of a sensitive variable and into a plain local value, for example.
inline void hide_moved_strings(const Secrets::Candidates& from, const Secrets::Candidates& to,
                               SecretNodes& secret) {
  const auto text_of = [](const Secrets::Candidate& one) {
    return std::string(!one.is_comment && one.node.as_value().is_text() ? one.node.as_value().text()
                                                                        : "");
  };
  std::set<std::string> moved;
  for (const Secrets::Candidate& one : from)
    if (secret.is_wholly_secret(one.node) && !text_of(one).empty()) moved.insert(text_of(one));
  for (const Secrets::Candidate& one : to)
    if (secret.is_wholly_secret(one.node)) moved.erase(text_of(one));
  for (const Secrets::Candidate& one : to)
    if (moved.contains(text_of(one))) secret.hide_wholly(one.node);
}

/// If a secret local value of `from` is missing in `to`, hides those that are new there. One of
/// them may be the secret under a new name that nothing reads yet.
inline void hide_renamed_locals(const Document& from, const Document& to, SecretNodes& secret) {
  bool is_missing = false;
  for (const ArgumentView& local : from.locals())
    is_missing = is_missing || (secret.nodes.contains(local.value.node()) && !to.local(local.name));
  for (const ArgumentView& local : to.locals())
    if (is_missing && !from.local(local.name)) secret.hide_wholly(local.value.node());
}

inline SecretNodes secrets_of(const Document& before, const Document& after, const Secrets& secrets,
                              const std::pair<Secrets::Candidates, Secrets::Candidates>& own,
                              SecretGraph::Marks marks) {
  SecretNodes secret = secrets.among(own.first, secrets.among(own.second, {}, marks), marks);
  hide_moved_strings(own.first, own.second, secret);
  hide_moved_strings(own.second, own.first, secret);
  hide_renamed_locals(before, after, secret);
  hide_renamed_locals(after, before, secret);
  return secret;
}

TFPP_INLINE ReportedChanges unscreened_changes(const Document& before, const Document& after,
                                               const ReportOptions& options) {
  return {recorded_changes(before, after, options.with_comments),
          ReportWriter::report(before, after, {}, options.with_comments, options.with_locations)};
}

TFPP_INLINE ReportedChanges
screened_changes(const Document& before, const Document& after, const ReportOptions& options,
                 Secrets& secrets, const std::pair<Secrets::Candidates, Secrets::Candidates>& own) {
  std::vector<Change> changes =
      recorded_changes(before, after, options.with_comments,
                       secrets_of(before, after, secrets, own, SecretGraph::Marks::certain));
  if (changes.empty()) return {};
  for (const Change& change : changes)
    if (change.path.empty()) secrets.expect_whole_block(change.address);
  const SecretNodes secret =
      secrets_of(before, after, secrets, own, SecretGraph::Marks::with_guesses);
  return {std::move(changes), ReportWriter::report(before, after, secret, options.with_comments,
                                                   options.with_locations)};
}

TFPP_INLINE ReportedChanges screened_changes(const Document& before, const Document& after,
                                             const ReportOptions& options) {
  // Most comparisons find no change, and need no search for secrets.
  if (recorded_changes(before, after, options.with_comments).empty()) return {};
  const SensitiveArguments* schemas = SensitiveArguments::of(DocumentAccess::source(after));
  if (schemas == nullptr) schemas = SensitiveArguments::of(DocumentAccess::source(before));
  Secrets secrets;
  return screened_changes(before, after, options, secrets,
                          {secrets.add(before, schemas), secrets.add(after, schemas)});
}

TFPP_INLINE std::string file_report(std::string_view name, std::string_view report) {
  if (report.empty()) return {};
  std::string out = joined({"~ file ", text::printable(name), "\n"});
  // The values of a variable file are in no block, so they have such a line already.
  constexpr std::string_view nameless = "~ file\n";
  bool is_in_file = false;
  for (const std::string_view line : text::lines_of(report)) {
    if (!line.starts_with(' ') && line != "\n") is_in_file = line == nameless;
    if (line != nameless) out += joined({is_in_file || line == "\n" ? "" : "    ", line});
  }
  return out;
}

TFPP_INLINE std::string report_on(const std::vector<Change>& changes) {
  ReportSections sections;
  for (const Change& change : changes) sections.add(change);
  return sections.text();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
