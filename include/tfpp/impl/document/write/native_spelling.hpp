// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Native syntax must say what is a block, so its writer uses any schemas that it has.
struct NativeSpelling {
  /// Calls `use` with the document to write. The option `schemas` conforms a document, unless that
  /// came from native syntax, whose text has decided already. In that case, and with the schemas
  /// that the document itself has, only the mistakes in the program's edits are corrected.
  template <class Use>
  static auto with(const Document& document, const SchemasOption& option, const Use& use) {
    const Source& source = DocumentAccess::source(document);
    if (option.get() != nullptr && source.syntax != Syntax::native)
      return option.with(document, use);
    const bool has_schemas = option.get() != nullptr || source.corrected != nullptr;
    if (!has_schemas || LoadRecord::if_unchanged(document) != nullptr) return use(document);
    if (option.get() != nullptr) return use(option.correct_(document, *option.get()));
    return use(source.corrected(document));
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
