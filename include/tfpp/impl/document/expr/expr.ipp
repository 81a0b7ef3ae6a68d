// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/expr.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>

namespace tfpp {

TFPP_INLINE std::string to_native(const Expr& e) {
  detail::text::ShortText out;
  detail::append_native(out, e.view().text, e.view().precedence, e.view().is_template,
                        Precedence::conditional);
  return std::string(out.view());
}

}  // namespace tfpp
