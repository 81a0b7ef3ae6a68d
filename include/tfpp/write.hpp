// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/write/json_writer.hpp>

#include <concepts>
#include <cstddef>
#include <string>

/// Writes documents as JSON to a string, a callback or a stream. For files, see <tfpp/save.hpp>.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {
inline namespace v1 {

namespace detail {

struct LayoutAccess {
  /// Returns the writer for `Layout::as_loaded`, or null for any other layout.
  static auto rewriter(Layout layout) noexcept { return layout.rewrite_; }
};

/// Writes the document as it was loaded, if the options ask for that and the syntax is the same.
inline bool write_as_loaded(Output& out, const Document& document, const WriteOptions& options,
                            Syntax syntax) {
  const auto rewriter = LayoutAccess::rewriter(options.layout);
  const Source& source = DocumentAccess::source(document);
  if (rewriter == nullptr || !source.is_loaded || source.syntax != syntax) return false;
  rewriter(out, document, options);
  return true;
}

inline void write_json(Output& out, const Document& document, const WriteOptions& options) {
  if (document.kind() == FileKind::backend && !options.target) {
    // Backend settings are literal unless the target says otherwise.
    WriteOptions for_terraform = options;
    for_terraform.target = Target();
    return write_json(out, document, for_terraform);
  }
  options.schemas.with(document, [&](const Document& written) {
    if (write_as_loaded(out, written, options, Syntax::json)) return;
    JsonWriter writer(out, options);
    if (DocumentAccess::source(document).syntax == Syntax::native) writer.keep_native_spelling();
    writer.write_document(written.header(), written.tape(), written.tree());
  });
}

}  // namespace detail

/// Returns the document as JSON text. The output is deterministic: it depends only on the document
/// and the options. Takes linear time.
///
///     to_json(doc.add(Variable("env")), {.layout = Layout::compact})  // {"variable":{"env":{}}}
///
/// A document that was loaded from native syntax is written so that `to_hcl` can tell its nested
/// blocks from its arguments again; see docs/native-syntax.md.
///
/// @throws Error if a block lacks a required argument or nested block, if a variable's default does
///   not fit its type, if a value needs `WriteOptions::target` or is not valid for that target, or
///   if `Layout::as_loaded` is used and the original text is not valid JSON.
[[nodiscard]] inline std::string to_json(const Document& document,
                                         const WriteOptions& options = {}) {
  // Pretty output is about as large as the tape. Excess capacity is cheap, as it is never touched.
  detail::StringOutput out(document.tape().size() + document.tape().size() / 4 + 256);
  detail::write_json(out, document, options);
  return out.take();
}

/// Passes the JSON text of `document` to `write` in chunks, without building it in memory as a
/// whole.
///
///     std::size_t total = 0;
///     write_chunks(doc, [&](const char*, std::size_t size) { total += size; });
///
/// @throws Error in the same cases as `to_json`. Exceptions from `write` propagate.
template <std::invocable<const char*, std::size_t> Write>
void write_chunks(const Document& document, Write&& write, const WriteOptions& options = {}) {
  detail::ChunkOutput out(write);
  detail::write_json(out, document, options);
  out.flush();
}

/// Writes the JSON text of `document` to `stream`. Check the stream's state afterward to detect I/O
/// errors.
///
///     write(std::cout, doc, {.order = Order::sorted});
///
/// @throws Error in the same cases as `to_json`.
template <detail::TextStream Stream>
void write(Stream& stream, const Document& document, const WriteOptions& options = {}) {
  write_chunks(
      document,
      [&stream](const char* data, std::size_t size) {
        stream.write(data, static_cast<std::ptrdiff_t>(size));
      },
      options);
}

}  // namespace v1
}  // namespace tfpp
