// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>
#include <tfpp/impl/meaning/compare/document_comparison.hpp>
#include <tfpp/impl/meaning/compare/report/module_report.hpp>
#include <tfpp/impl/meaning/compare/report/report_layout.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>

#include <map>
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

/// If a secret local value of one version is missing in the other, hides those that are new there.
/// One of them may be the secret under a new name that nothing reads yet.
inline void hide_renamed_locals(const ComparedFiles& compared, SecretNodes& secret) {
  using Locals = std::map<std::string, NodeRef>;
  Locals olds;
  Locals news;
  for (const ComparedFile& file : compared.files) {
    for (const ArgumentView& local : file.before->locals())
      olds.emplace(local.name, local.value.node());
    for (const ArgumentView& local : file.after->locals())
      news.emplace(local.name, local.value.node());
  }
  const auto hide = [&](const Locals& from, const Locals& to) {
    bool is_missing = false;
    for (const auto& [name, value] : from)
      is_missing = is_missing || (secret.nodes.contains(value) && !to.contains(name));
    for (const auto& [name, value] : to)
      if (is_missing && !from.contains(name)) secret.hide_wholly(value);
  };
  hide(olds, news);
  hide(news, olds);
}

inline SecretNodes secrets_of(const ComparedFiles& compared, const Secrets& secrets,
                              const std::pair<Secrets::Candidates, Secrets::Candidates>& own,
                              SecretGraph::Marks marks) {
  SecretNodes secret = secrets.among(own.first, secrets.among(own.second, {}, marks), marks);
  hide_moved_strings(own.first, own.second, secret);
  hide_moved_strings(own.second, own.first, secret);
  hide_renamed_locals(compared, secret);
  return secret;
}

TFPP_INLINE ReportedChanges unscreened_changes(const Document& before, const Document& after,
                                               const ReportOptions& options) {
  return {recorded_changes(before, after, options.with_comments),
          ModuleReport::of({{{&before, &after}}}, {}, options)};
}

TFPP_INLINE ReportedChanges
screened_changes(const ComparedFiles& compared, const ReportOptions& options, Secrets& secrets,
                 const std::pair<Secrets::Candidates, Secrets::Candidates>& own) {
  const SecretNodes certain = secrets_of(compared, secrets, own, SecretGraph::Marks::certain);
  std::vector<Change> changes;
  for (const ComparedFile& file : compared.files) {
    for (Change& one : recorded_changes(*file.before, *file.after, options.with_comments, certain))
      changes.push_back(std::move(one));
  }
  if (changes.empty()) return {};
  for (const Change& change : changes)
    if (change.path.empty()) secrets.expect_whole_block(change.address);
  const SecretNodes secret = secrets_of(compared, secrets, own, SecretGraph::Marks::with_guesses);
  return {std::move(changes), ModuleReport::of(compared, secret, options)};
}

TFPP_INLINE ReportedChanges screened_changes(const Document& before, const Document& after,
                                             const ReportOptions& options) {
  // Most comparisons find no change, and need no search for secrets.
  if (recorded_changes(before, after, options.with_comments).empty()) return {};
  const SensitiveArguments* schemas = SensitiveArguments::of(DocumentAccess::source(after));
  if (schemas == nullptr) schemas = SensitiveArguments::of(DocumentAccess::source(before));
  Secrets secrets;
  return screened_changes({{{&before, &after}}}, options, secrets,
                          {secrets.add(before, schemas), secrets.add(after, schemas)});
}

TFPP_INLINE void add_file_report(Report& all, std::string_view name, Report own) {
  for (ReportedFile& file : own) {
    all.push_back({.name = std::string(name),
                   .heading = joined({"~ file ", text::printable(name), "\n"}),
                   .indentation = ReportSections::indentation,
                   .replaces_file_line = true,
                   .sections = std::move(file.sections)});
  }
}

TFPP_INLINE ReportedFile report_on(const std::vector<Change>& changes) {
  ReportSections sections;
  for (const Change& change : changes) sections.add(change);
  return {.sections = sections.take()};
}

TFPP_INLINE std::string report_lines(const Report& report) { return ReportLayout::text_of(report); }

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
