// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/headings.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/stray_marks.hpp>
#include <tfpp/write.hpp>

namespace tfpp {
namespace detail {

struct LayoutAccess {
  /// Returns the writer for `Layout::as_loaded`, or null for any other layout.
  static DocumentWriter rewriter(Layout layout) noexcept { return layout.rewrite_; }
};

TFPP_INLINE bool write_as_loaded(Output& out, const Document& document, const WriteOptions& options,
                                 Syntax syntax) {
  const auto rewriter = LayoutAccess::rewriter(options.layout);
  const Source& source = DocumentAccess::source(document);
  const bool has_own_text = source.is_loaded && source.syntax == syntax;
  const bool restores_blank_lines = !source.is_loaded && !source.origins.empty() &&
                                    syntax == Syntax::native && options.order != Order::sorted;
  if (rewriter == nullptr || (!has_own_text && !restores_blank_lines)) return false;
  rewriter(out, document, options);
  return true;
}

TFPP_INLINE void write_json(Output& out, const Document& document, const WriteOptions& options) {
  if (document.kind() == FileKind::backend && !options.target) {
    // Backend settings are literal unless the target says otherwise.
    WriteOptions for_terraform = options;
    for_terraform.target = Target();
    return write_json(out, document, for_terraform);
  }
  if (const Headings headings(document); headings.exist())
    return write_json(out, with_headings_in_blocks(document, headings), options);
  Access::with(options.schemas, document, [&](const Document& written) {
    if (write_as_loaded(out, written, options, Syntax::json)) return;
    JsonWriter writer(out, options);
    if (DocumentAccess::source(document).syntax == Syntax::native)
      writer.values().keep_native_spelling();
    writer.write_document(header_of(written), tape_of(written), tree_of(written));
  });
}

TFPP_INLINE void write_json_chunks(ChunkWriter write, const Document& document,
                                   const WriteOptions& options) {
  check_writable(document);
  reject_emptied(document, options.schemas);
  // The shares make any change other than an append move the tape.
  const TapeShare shares[] = {tape_of(document).share(), header_of(document).share()};
  const Items before[] = {tape_of(document).items(), header_of(document).items()};
  const auto checked_write = [&](const char* data, std::size_t size) {
    write(data, size);
    if (tape_of(document).items().end() != before[0].end() ||
        header_of(document).items().end() != before[1].end())
      throw Error("the document was changed while it was being written; write a copy instead");
  };
  ChunkOutput out(checked_write);
  write_json(out, document, options);
  out.flush();
}

inline std::string json_of(const Document& document, const WriteOptions& options) {
  // Pretty output is about as large as the tape. Excess capacity is cheap, as it is never touched.
  StringOutput out(tape_of(document).size() + tape_of(document).size() / 4 + 256);
  write_json(out, document, options);
  return out.take();
}

TFPP_INLINE std::string json_to_print(const Document& document, const WriteOptions& options) {
  check_unmarked(document);
  return json_of(document, options);
}

}  // namespace detail

TFPP_INLINE std::string to_json(const Document& document, const WriteOptions& options) {
  detail::check_writable(document);
  detail::reject_emptied(document, options.schemas);
  return detail::json_of(document, options);
}

}  // namespace tfpp
