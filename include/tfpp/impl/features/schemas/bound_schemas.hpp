// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/schemas/conformer.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <cstdint>
#include <memory>

namespace tfpp::detail {

/// Returns a copy of `document` in which `schemas` have corrected what the program has set.
inline Document corrected(const Document& document, const ModuleSchemas& schemas) {
  Document out = document;
  DocumentEditor(out).rebuild([&](BlockRef block, std::uint32_t /*entry*/, Tape& tape) {
    Conformer(schemas, tape).append_corrected(block);
    return DocumentEditor::Fate::rewritten;
  });
  return out;
}

/// Records the schemas with which a text is loaded.
inline void set_schemas(Source& source, const std::shared_ptr<const ModuleSchemas>& schemas) {
  source.schemas = Opaque::of(std::shared_ptr<const SensitiveArguments>(schemas));
  source.correct_edits = [](const Document& document) {
    return corrected(document, *schemas_of(DocumentAccess::source(document)));
  };
}

/// Binds schemas to a loaded document, and returns whether they describe any of its blocks.
inline bool bind_schemas(Document& document, const Schemas* schemas) {
  Source& source = DocumentAccess::source(document);
  const auto bound = std::make_shared<const ModuleSchemas>(document, schemas, source.target);
  set_schemas(source, bound);
  return bound->describes(document);
}

}  // namespace tfpp::detail
