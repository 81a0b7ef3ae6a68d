// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/reference.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <cstddef>

namespace tfpp::detail {

[[noreturn]] inline void fail_reference_name(std::string_view name) {
  fail({"\"", name,
        "\" is not a valid name in a reference: a name must start with a letter or _ and contain "
        "only letters, digits, _ and -"});
}

TFPP_INLINE Expr reference(std::string_view root, std::initializer_list<std::string_view> steps) {
  Expr result = ExprWriter::start(Precedence::primary);
  text::ShortText& out = ExprWriter::text(result);
  if (!root.empty()) out += root;
  for (const std::string_view step : steps) {
    if (!text::is_ascii_identifier(step) && !text::is_identifier(step)) fail_reference_name(step);
    const std::size_t dot = out.empty() ? 0 : 1;
    char* const to = out.extend(dot + step.size());
    *to = '.';
    text::put_text(to + dot, step);
  }
  return result;
}

}  // namespace tfpp::detail
