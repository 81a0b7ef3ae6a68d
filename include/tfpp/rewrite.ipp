// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/rewrite/document_rewriter.hpp>

#include <string>
#include <string_view>

/// Defines the functions declared in <tfpp/rewrite.hpp>.
namespace tfpp {
inline namespace v1 {

TFPP_INLINE std::string rewrite(std::string_view text, const Document& document,
                                const LoadOptions& options) {
  const detail::Source source{.name = options.name,
                              .text = std::string(text),
                              .target = options.target,
                              .schemas = detail::DocumentAccess::source(document).schemas};
  detail::StringOutput out(text.size() + text.size() / 8 + 256);
  detail::DocumentRewriter(source, {.target = options.target}).write(document, false, out);
  return out.take();
}

TFPP_INLINE void detail::RewriteHeader::write(Output& out, const Document& document,
                                              const WriteOptions& options) {
  DocumentRewriter(DocumentAccess::source(document), options).write(document, true, out);
}

}  // namespace v1
}  // namespace tfpp
