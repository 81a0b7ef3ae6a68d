// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/text_stream.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <concepts>
#include <cstddef>
#include <string>

/// Writes documents as JSON to a string, a callback or a stream. For files, see <tfpp/save.hpp>.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {

namespace detail {

/// Writes the document as it was loaded, if the options ask for that and the syntax is the same.
bool write_as_loaded(Output& out, const Document& document, const WriteOptions& options,
                     Syntax syntax);

void write_json(Output& out, const Document& document, const WriteOptions& options);

void write_json_chunks(ChunkWriter write, const Document& document, const WriteOptions& options);

/// Like `to_json`, but it accepts the mistakes of mistakes.hpp.
std::string json_to_print(const Document& document, const WriteOptions& options = {});

}  // namespace detail

/// Returns the document as JSON text. The output is deterministic: it depends only on the document
/// and the options. Takes linear time.
///
///     to_json(doc.add(Variable("env")), {.layout = Layout::compact})  // {"variable":{"env":{}}}
///
/// A document that was loaded from native syntax is written so that `to_hcl` can tell its nested
/// blocks from its arguments again; see docs/reference/documents.md.
///
/// @throws Error if the document is incomplete, if a block lacks a required argument or nested
///   block, if a variable's default does not fit its type, or if a value needs
///   `WriteOptions::target` or is not valid for that target. A block that already lacked such an
///   item, or had such a default, when it was loaded is written as it is.
[[nodiscard]] std::string to_json(const Document& document, const WriteOptions& options = {});

/// Passes the JSON text of `document` to `write` in chunks, without building it in memory as a
/// whole.
///
///     std::size_t total = 0;
///     write_chunks(doc, [&](const char*, std::size_t size) { total += size; });
///
/// @throws Error in the same cases as `to_json`, or if `write` changes the document. Exceptions
///   from `write` propagate.
template <std::invocable<const char*, std::size_t> Write>
void write_chunks(const Document& document, Write&& write, const WriteOptions& options = {}) {
  const auto pass_on = [&write](const char* data, std::size_t size) { write(data, size); };
  detail::write_json_chunks(pass_on, document, options);
}

/// Writes the JSON text of `document` to `stream`. The stream may still fail when it is flushed or
/// closed.
///
///     write(std::cout, doc, {.order = Order::sorted});
///
/// @throws Error in the same cases as `to_json`, or if the stream has failed.
template <detail::TextStream Stream>
void write(Stream& stream, const Document& document, const WriteOptions& options = {}) {
  write_chunks(
      document,
      [&stream](const char* data, std::size_t size) {
        stream.write(data, static_cast<std::ptrdiff_t>(size));
      },
      options);
  if constexpr (requires { stream.fail(); }) {
    if (stream.fail())
      throw Error("cannot write the document, because the stream has failed or did not open");
  }
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/write.ipp>
#endif
