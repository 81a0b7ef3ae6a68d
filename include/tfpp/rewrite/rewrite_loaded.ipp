// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/load/reload.hpp>
#include <tfpp/rewrite/document_rewriter.hpp>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void rewrite_loaded(Output& out, const Document& document,
                                const WriteOptions& options) {
  DocumentRewriter(DocumentAccess::source(document), options).write(document, true, out);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
