// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/hcl_writer.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/native_spelling.hpp>
#include <tfpp/impl/document/write/stray_marks.hpp>
#include <tfpp/write_hcl.hpp>

namespace tfpp::detail {

TFPP_INLINE void write_hcl(Output& out, const Document& document, const WriteOptions& options) {
  NativeSpelling::with(document, options.schemas, [&](const Document& written) {
    if (!write_as_loaded(out, written, options, Syntax::native))
      HclWriter(options).write_document(written, out);
  });
}

TFPP_INLINE std::string text_in_syntax(const Document& document, const WriteOptions& options,
                                       Syntax syntax) {
  check_unmarked(document);
  // Growing would copy the text, whereas excess capacity is never touched.
  StringOutput out(2 * tape_of(document).size() + 256);
  (syntax == Syntax::json ? write_json : write_hcl)(out, document, options);
  return out.take();
}

TFPP_INLINE std::string hcl_of(const Document& document, const WriteOptions& options) {
  check_writable(document);
  reject_emptied(document, options.schemas);
  return text_in_syntax(document, options, Syntax::native);
}

}  // namespace tfpp::detail
