// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/round_trip.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>
#include <tfpp/verify.hpp>

#include <string>
#include <utility>

namespace tfpp {

namespace detail {

/// @param name what messages call the document
inline testing::Verdict round_trip_of(const Document& document, const std::string& name,
                                      const WriteOptions& options) {
  try {
    const Verification verified = verify(document, options);
    if (verified) return {true, joined({name, " round-trips"})};
    std::string message = joined({name, " does not round-trip:\n", verified.text()});
    message.pop_back();
    return {false, std::move(message)};
  } catch (const Error& error) {
    return {false, joined({name, " cannot be written: ", error.what()})};
  }
}

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict round_trips(const Subject& subject, const WriteOptions& options) {
  if (!subject.problem().empty()) return testing::Verdict::cannot_tell(subject.problem());
  if (detail::Access::held(subject) == nullptr)
    return detail::round_trip_of(subject.document(), "the document", options);
  const detail::HeldFiles& files = detail::Access::held(subject)->files();
  const auto judge = [&](const std::string& path, Document document) {
    // Only the whole module shows which strings are mistakes, and `check` reports those.
    detail::DocumentEditor(document).clear_suspects();
    WriteOptions own = options;
    own.override_file = own.override_file || detail::is_override_name(path);
    return detail::round_trip_of(document, path, own);
  };
  for (const auto& [path, document] : files.documents)
    if (Verdict verdict = judge(path, document); !verdict.passed()) return verdict;
  for (const auto& [path, text] : files.texts) {
    if (!detail::Access::held(subject)->is_read(path)) continue;
    const Loaded loaded = load(text.str(), {.name = path});
    if (!loaded)
      return {false, detail::joined({path, " does not load:\n", loaded.diagnostics().text()})};
    if (Verdict verdict = judge(path, loaded.partial()); !verdict.passed()) return verdict;
  }
  return {true, "all documents round-trip"};
}

}  // namespace testing
}  // namespace tfpp
