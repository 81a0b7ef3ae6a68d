// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/directives.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>

namespace tfpp {

TFPP_INLINE Expr template_if(const ValueView& condition, const ValueView& yes,
                             const ValueView& no) {
  detail::text::ShortText start("%{ if ");
  detail::append_operand(start, condition, Precedence::conditional);
  start += " }";
  Template out;
  out.interpolate(detail::from_template(std::move(start))).interpolate(yes);
  const Expr otherwise = Template().interpolate(no).expr();
  if (!otherwise.view().text.empty())
    out.interpolate(detail::template_piece("%{ else }")).interpolate(otherwise);
  return std::move(out.interpolate(detail::template_piece("%{ endif }"))).expr();
}

}  // namespace tfpp
