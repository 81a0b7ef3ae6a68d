// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>
#include <tfpp/write_hcl.hpp>

#include <string>

namespace tfpp::detail {

/// Returns the text that the lines of diagnostics refer to: the original of an unchanged document,
/// and otherwise what `save` would write.
inline std::string text_to_check(const Document& document, const WriteOptions& options,
                                 Syntax syntax) {
  const Source& source = DocumentAccess::source(document);
  if (source.syntax == syntax && LoadRecord::is_as_loaded(document)) return source.text;
  return text_in_syntax(document, options, syntax);
}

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
