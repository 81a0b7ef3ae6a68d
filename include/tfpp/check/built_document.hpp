// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/places/document_places.hpp>
#include <tfpp/places/source_line_finder.hpp>
#include <tfpp/rules.hpp>

#include <cstdint>
#include <source_location>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the diagnostic for a document that cannot be serialized.
inline Diagnostic not_writable(const Error& error, const std::string& file) {
  Diagnostic diagnostic = to_diagnostic({rules::not_writable, error.what()});
  diagnostic.range.file = file;
  return diagnostic;
}

/// Maps diagnostics in the serialized text back to the C++ lines that built the blocks.
class BuiltLines {
 public:
  /// @param loaded the same document, written and loaded again
  BuiltLines(const Document& built, const Document& loaded)
      : lines_(SourceLineFinder(built).lines(loaded)), places_(loaded) {}

  /// Sets `built_at` in a diagnostic for this document.
  void add_to(Diagnostic& diagnostic) const {
    const std::uint32_t entry = places_.entry_at(diagnostic.range.start.offset);
    if (entry != BlockTree::none) diagnostic.built_at = range_of(lines_[entry]);
  }

 private:
  std::vector<std::source_location> lines_;
  DocumentPlaces places_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
