// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/type.hpp>
#include <tfpp/write.hpp>

#include <string>

/// Writes documents in native syntax, and lets `Document::save` write files such as `main.tf`.
/// <tfpp/load.hpp> includes this header; <tfpp/tfpp.hpp> does not, to compile faster.
///
/// @see docs/editing.md
namespace tfpp {

namespace detail {

void write_hcl(Output& out, const Document& document, const WriteOptions& options);

/// See base/included.hpp.
struct HclHeader {
  static constexpr auto write = write_hcl;
};
/// Tells `Document::save` of this header. A test for a complete type would make g++ warn here.
void is_included(HclHeader*);

/// Returns the document in either syntax.
std::string text_in_syntax(const Document& document, const WriteOptions& options, Syntax syntax);
/// Implements `to_hcl`. Unlike `text_in_syntax`, it throws for the mistakes of mistakes.hpp.
std::string hcl_of(const Document& document, const WriteOptions& options);

}  // namespace detail

/// Returns the document in native syntax, formatted as `terraform fmt` would format it. Blocks
/// appear in the order in which they were added. Takes linear time.
///
///     to_hcl(doc.add(Variable("env").type(types::string)))
///     // variable "env" {
///     //   type = string
///     // }
///
/// With `{.line_width = 100}`, long expressions and types are broken over lines.
///
/// `set` writes an argument and `block` writes a block. A document that was loaded from JSON needs
/// `options.schemas` to tell them apart reliably; `assumptions` lists what is assumed without them.
///
/// @throws Error in the same cases as `to_json`, if the name of an argument is not an identifier,
/// or if a `raw` string is not a valid template.
/// @see https://developer.hashicorp.com/terraform/language/syntax/configuration
[[nodiscard]] inline std::string to_hcl(const Document& document,
                                        const WriteOptions& options = {}) {
  return detail::hcl_of(document, options);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/write_hcl.ipp>
#endif
