// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE SyntaxTree syntax(const Expr& e) {
  const ExprView view = e.view();
  ParsedSyntax parsed = view.is_template ? parse_template(view.text) : parse_expression(view.text);
  if (!parsed.ok()) detail::fail_syntax("expression", view.text, parsed.problems());
  return std::move(parsed).tree();
}

}  // namespace tfpp
