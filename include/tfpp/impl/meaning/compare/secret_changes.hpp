// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/compare/difference_recorder.hpp>
#include <tfpp/impl/meaning/compare/document_comparison.hpp>
#include <tfpp/impl/meaning/compare/secrets.hpp>

#include <set>
#include <string>
#include <utility>
#include <vector>

/// Keeps secrets out of a list of changes.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Lists the changes between two documents, with `hidden_text` in place of the `secret` nodes.
inline std::vector<Change> changes_between(const Document& before, const Document& after,
                                           bool with_comments, const SecretNodes& secret = {}) {
  DifferenceRecorder recorder(secret);
  DocumentComparison<DifferenceRecorder>(with_comments, recorder).documents(before, after);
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

/// Lists the changes between two documents without their secrets.
/// @param own What `secrets` returned for `before`, and for `after`.
inline std::vector<Change> screened_changes(
    const Document& before, const Document& after, bool with_comments, const Secrets& secrets,
    const std::pair<Secrets::Candidates, Secrets::Candidates>& own) {
  SecretNodes secret = secrets.among(own.first, secrets.among(own.second));
  hide_moved_strings(own.first, own.second, secret);
  hide_moved_strings(own.second, own.first, secret);
  hide_renamed_locals(before, after, secret);
  hide_renamed_locals(after, before, secret);
  return changes_between(before, after, with_comments, secret);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
