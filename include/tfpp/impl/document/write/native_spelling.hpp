// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp::detail {

/// Native syntax must say what is a block, so its writer uses any schemas that it has.
struct NativeSpelling {
  /// Calls `use` with the document to write. With the option `schemas`, that is the conformed
  /// document. But if the document came from native syntax, or has schemas of its own and there is
  /// no such option, only what the program has set is corrected.
  template <class Use>
  static auto with(const Document& document, const SchemasOption& option, const Use& use) {
    const Source& source = DocumentAccess::source(document);
    if (option.get() != nullptr && source.syntax != Syntax::native)
      return Access::with(option, document, use);
    const bool has_schemas = option.get() != nullptr || source.correct_edits != nullptr;
    if (!has_schemas || LoadRecord::if_unchanged(document) != nullptr) return use(document);
    if (option.get() != nullptr) return use(option.correct_(document, *option.get()));
    return use(source.correct_edits(document));
  }
};

}  // namespace tfpp::detail
