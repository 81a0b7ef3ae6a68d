// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>

namespace tfpp::detail {

TFPP_INLINE Expr call(std::string_view name, std::initializer_list<const ValueView*> fixed,
                      const ValueView* more, std::size_t more_count, bool expands) {
  Expr result = ExprWriter::start(Precedence::primary);
  text::ShortText& out = ExprWriter::text(result);
  out += name;
  out += '(';
  const std::size_t start = out.size();
  const std::size_t count = fixed.size() + more_count;
  const auto argument = [&](std::size_t i) -> const ValueView& {
    return i < fixed.size() ? *fixed.begin()[i] : more[i - fixed.size()];
  };
  const CommentCode* comments = nullptr;
  for (std::size_t i = 0; i < count && comments == nullptr; ++i) {
    if (i != 0) out += ", ";
    comments = append_uncommented(out, argument(i), Precedence::conditional);
  }
  if (comments == nullptr) [[likely]] {
    out += std::string_view(expands ? "...)" : ")");
    return result;
  }
  out.truncate(start);
  for (std::size_t i = 0; i < count; ++i)
    comments->print_argument(out, argument(i), expands && i + 1 == count ? "..." : ",");
  out += "\n)";
  return result;
}

TFPP_INLINE void check_function_name(std::string_view name) {
  for (std::string_view rest = name;;) {
    const std::size_t end = rest.find("::");
    if (!text::is_identifier(rest.substr(0, end))) {
      fail(
          {"\"", name,
           "\" is not a valid function name; expected an identifier, or identifiers joined by ::"});
    }
    if (end == std::string_view::npos) break;
    rest.remove_prefix(end + 2);
  }
}

}  // namespace tfpp::detail
