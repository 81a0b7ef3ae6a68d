// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/files/places/built_lines.hpp>

#include <string>

namespace tfpp::detail {

/// Returns the diagnostic for a document that cannot be serialized.
inline Diagnostic not_writable(const Error& error, const std::string& file) {
  Diagnostic diagnostic = to_diagnostic({rules::not_writable, error.what()});
  diagnostic.range.file = file;
  return diagnostic;
}

/// Returns a warning that has a C++ line, but no position in `file`.
inline Diagnostic built_warning(const Finding& finding, const std::string& file,
                                const std::source_location& where) {
  Diagnostic diagnostic = to_diagnostic(finding);
  diagnostic.severity = Severity::warning;
  diagnostic.range.file = file;
  if (!is_known(where)) return diagnostic;
  const SourcePosition line{0, where.line(), 0};
  diagnostic.built_at = SourceRange{where.file_name(), line, line};
  return diagnostic;
}

}  // namespace tfpp::detail
