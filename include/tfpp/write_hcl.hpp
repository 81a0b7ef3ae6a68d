// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/write.hpp>
#include <tfpp/write/hcl_writer.hpp>

#include <string>

/// Writes documents in native syntax, and lets `Document::save` write files such as `main.tf`.
/// <tfpp/load.hpp> includes this header; <tfpp/tfpp.hpp> does not, to compile faster.
///
/// @see docs/native-syntax.md
namespace tfpp {
inline namespace v1 {

namespace detail {

inline void write_hcl(Output& out, const Document& document, const WriteOptions& options) {
  // Native syntax has already said what is a block.
  const bool is_native = DocumentAccess::source(document).syntax == Syntax::native;
  (is_native ? SchemasOption() : options.schemas).with(document, [&](const Document& written) {
    if (!write_as_loaded(out, written, options, Syntax::native))
      HclWriter(options).write_document(written, out);
  });
}

/// See base/included.hpp.
struct HclHeader {
  static constexpr auto write = write_hcl;
};

/// Returns the document in either syntax.
inline std::string text_in_syntax(const Document& document, const WriteOptions& options,
                                  Syntax syntax) {
  StringOutput out(document.tape().size() + 256);
  (syntax == Syntax::json ? write_json : write_hcl)(out, document, options);
  return out.take();
}

}  // namespace detail

/// Returns the document in native syntax, formatted as `terraform fmt` would format it. Blocks
/// appear in the order in which they were added. Takes linear time.
///
///     to_hcl(doc.add(Variable("env").type(types::string)))
///     // variable "env" {
///     //   type = string
///     // }
///
/// `set` writes an argument and `block` writes a block. A document that was loaded from JSON needs
/// `options.schemas` to tell them apart reliably; `assumptions` lists what is assumed without them.
///
/// @throws Error in the same cases as `to_json`, if the name of an argument is not an identifier,
/// or if a `raw` string is not a valid template.
/// @see https://developer.hashicorp.com/terraform/language/syntax/configuration
[[nodiscard]] inline std::string to_hcl(const Document& document,
                                        const WriteOptions& options = {}) {
  return detail::text_in_syntax(document, options, Syntax::native);
}

}  // namespace v1
}  // namespace tfpp
