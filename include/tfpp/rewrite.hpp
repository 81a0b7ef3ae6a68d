// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/load.hpp>
#include <tfpp/save.hpp>
#include <tfpp/write_hcl.hpp>

#include <string>
#include <string_view>

/// Updates a file without disturbing its formatting.
///
/// `rewrite` takes text in either syntax, and the document that the text should describe. It
/// changes the text only where the document differs from it. A program can thus update a
/// file that people also edit, and produce a small diff. This header also enables
/// `Layout::as_loaded`.
///
/// `rewrite` does not know which edits were made; it finds them by comparison. It does not check
/// the configuration or access files.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {

/// Returns `text`, edited to describe `document`. Unchanged parts are preserved byte for byte, and
/// new parts are formatted like their neighbors. Anything that the document lacks is removed,
/// including comments.
///
///     doc.add(Locals().set("a", 2));
///     rewrite(R"({ "locals" : {"a": 1} })", doc);  // { "locals" : {"a": 2} }
///
/// Blocks are matched by type and labels, arguments by name, and list elements by value. The text
/// keeps its order wherever Terraform ignores order. If the document was loaded from this text, use
/// `Layout::as_loaded` instead. Takes time linear in the size of the text and the document.
///
/// @param options the file name and syntax, and the target for both loading and writing. The file
///   kind is taken from the document.
/// @throws Error if `text` has syntax errors, or if the writer would reject the document.
[[nodiscard]] std::string rewrite(std::string_view text, const Document& document,
                                  const LoadOptions& options = {});

/// The result of `format_hcl`.
struct Formatted {
  /// The formatted text, or the original if it has syntax errors.
  std::string text{};
  Diagnostics diagnostics{};
};

/// Formats native syntax as `terraform fmt` does, in linear time. The text need not be a valid
/// configuration. Syntax errors are returned, not thrown.
///
///     format_hcl("a=1\nbcd = \"${x}\"\n").text   // "a   = 1\nbcd = x\n"
///
/// @param name the file name to show in diagnostics
/// @see https://developer.hashicorp.com/terraform/cli/commands/fmt
[[nodiscard]] Formatted format_hcl(std::string_view text, const std::string& name = {});

namespace detail {

/// Like `rewrite`, for the file of a project at `path`. New parts are written with `options`.
std::string rewrite_saved(const std::string& path, const std::string& text,
                          const Document& document, const WriteOptions& options);

/// Implements `Layout::as_loaded`.
struct RewriteHeader {
  static void write(Output& out, const Document& document, const WriteOptions& options);
};

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/rewrite/rewrite.ipp>
#endif
