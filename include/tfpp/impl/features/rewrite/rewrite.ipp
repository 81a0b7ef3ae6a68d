// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/native_spelling.hpp>
#include <tfpp/impl/features/rewrite/document_rewriter.hpp>
#include <tfpp/impl/features/rewrite/hcl_rewriter.hpp>
#include <tfpp/impl/features/rewrite/original_blank_lines.hpp>
#include <tfpp/impl/language/hcl/respelling.hpp>
#include <tfpp/impl/load/json/source_text.hpp>
#include <tfpp/impl/load/summaries.hpp>
#include <tfpp/rewrite.hpp>

/// Defines the functions declared in <tfpp/rewrite.hpp>.
namespace tfpp {

namespace detail {

inline void rewrite_source(const Source& source, const Document& document,
                           const WriteOptions& options, bool is_loaded, Output& out) {
  if (source.syntax == Syntax::native)
    return HclRewriter(source, document.kind(), options).write(document, is_loaded, out);
  DocumentRewriter(source, options).write(document, is_loaded, out);
}

/// Writes a document that was not loaded itself, but has blocks from loaded files.
inline void write_with_original_blank_lines(Output& out, const Document& document,
                                            const WriteOptions& options) {
  StringOutput plain(tape_of(document).size());
  HclWriter(options).write_document(document, plain);
  const PlainArray<BlockTree::Entry>& entries = tree_of(document).entries();
  out.append(OriginalBlankLines(document).restore(plain.take(), {entries.data(), entries.size()}));
}

TFPP_INLINE std::string rewrite_saved(const std::string& path, const std::string& text,
                                      const Document& document, const WriteOptions& options) {
  const Source source{.name = path,
                      .text = text,
                      .target = options.target,
                      .schemas = DocumentAccess::source(document).schemas,
                      .syntax = file_syntax(path)};
  StringOutput out(text.size());
  if (source.syntax == Syntax::native) {
    HclRewriter(source, document.kind(), options)
        .keep_saved_layout()
        .write(document, /*is_loaded=*/false, out);
  } else {
    DocumentRewriter(source, options).write(document, /*is_loaded=*/false, out);
  }
  return out.take();
}

}  // namespace detail

TFPP_INLINE Formatted format_hcl(std::string_view text, const std::string& name) {
  detail::Respelling respelling(text);
  detail::BodyParser parser(respelling);
  parser.read_file(text);
  Formatted out;
  if (parser.problems().empty()) {
    detail::Spacing().format(std::move(respelling).take(), out.text);
    return out;
  }
  out.text = text;
  const detail::SourceText source(name, text, Syntax::native);
  for (const SyntaxProblem& error : parser.problems()) {
    Diagnostic diagnostic = detail::to_diagnostic(detail::native_syntax_finding(error));
    source.locate(diagnostic, error.offset, error.offset + error.length);
    out.diagnostics.add(std::move(diagnostic));
  }
  return out;
}

TFPP_INLINE std::string rewrite(std::string_view text, const Document& document,
                                const LoadOptions& options) {
  detail::check_writable(document);
  if (!options.override_file.value_or(detail::is_override_name(options.name)))
    detail::check_loaded_blocks(document);
  const detail::Source source{.name = options.name,
                              .text = std::string(text),
                              .target = options.target,
                              .schemas = detail::DocumentAccess::source(document).schemas,
                              .syntax = options.syntax.value_or(file_syntax(options.name))};
  detail::StringOutput out(text.size() + text.size() / 8 + 256);
  const auto write = [&](const Document& written) {
    detail::rewrite_source(source, written, {.target = options.target}, /*is_loaded=*/false, out);
  };
  if (source.syntax == Syntax::native) {
    detail::NativeSpelling::with(document, {}, write);
  } else {
    write(document);
  }
  return out.take();
}

TFPP_INLINE void detail::RewriteHeader::write(Output& out, const Document& document,
                                              const WriteOptions& options) {
  const Source& source = DocumentAccess::source(document);
  if (!source.is_loaded) return write_with_original_blank_lines(out, document, options);
  if (LoadRecord::if_unchanged(document) != nullptr) return out.append(source.text);
  if (!options.override_file) check_loaded_blocks(document);
  rewrite_source(source, document, options, /*is_loaded=*/true, out);
}

}  // namespace tfpp
