// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>

#include <string>

namespace tfpp::detail {

/// Returns a text for `Source::loss`. It has no excerpt, because the file may hold secrets.
inline std::string loss_text(const Diagnostic& error) {
  const auto line = error.range.start.line;
  return joined({"the document is incomplete, because ",
                 error.range.file.empty() ? "a text" : error.range.file, " did not load (",
                 error.range.end.offset == 0 ? "" : "line " + std::to_string(line) + ": ",
                 error.summary, "); correct it and load it again"});
}

/// Like the overload above, for the first error. Returns nothing if there are only warnings.
inline std::string loss_text(const Diagnostics& found) {
  const Diagnostic* first = nullptr;
  for (const Diagnostic& one : found) {
    // The first messages for malformed JSON may be about the brackets around the mistake.
    const bool is_better = first == nullptr || first->cause == Cause::unclosed_bracket;
    if (one.severity == Severity::error && is_better) first = &one;
  }
  return first == nullptr ? "" : loss_text(*first);
}

/// Returns the error that reports a `Source::loss`.
inline Diagnostics loss_diagnostics(const std::string& loss) {
  Diagnostics out;
  out.add(to_diagnostic({rules::not_writable, loss}));
  return out;
}

}  // namespace tfpp::detail
