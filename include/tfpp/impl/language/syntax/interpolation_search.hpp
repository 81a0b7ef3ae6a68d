// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <string_view>

/// Finds what looks like an interpolation in literal text, which may be in any other language.
namespace tfpp::detail {

/// Returns `text` up to the brace that closes its first, or an empty string.
inline std::string_view balanced_braces(std::string_view text) noexcept {
  std::size_t depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}' && --depth == 0) return text.substr(0, i + 1);
  }
  return {};
}

/// Returns the expression in `if EXPRESSION` or `for x in EXPRESSION`, or an empty string.
inline std::string_view operand_of_directive(std::string_view directive) noexcept {
  while (directive.starts_with(' ')) directive.remove_prefix(1);
  if (directive.starts_with("if ")) return directive.substr(3);
  const std::size_t in = directive.find(" in ");
  if (!directive.starts_with("for ") || in == std::string_view::npos) return {};
  return directive.substr(in + 4);
}

/// Returns the first `${...}` or `%{if ...}` whose expression `accepts` takes, if any.
inline std::string_view find_interpolation(std::string_view text,
                                           FunctionRef<bool(std::string_view)> accepts) {
  for (std::size_t at = text.find('{', 1); at != std::string_view::npos;
       at = text.find('{', at + 1)) {
    const char sign = text[at - 1];
    if (sign != '$' && sign != '%') continue;
    const std::string_view braces = balanced_braces(text.substr(at, 1024));
    if (braces.empty()) continue;
    std::string_view inner = braces.substr(1, braces.size() - 2);
    if (inner.starts_with('~')) inner.remove_prefix(1);
    if (inner.ends_with('~')) inner.remove_suffix(1);
    if (accepts(sign == '$' ? inner : operand_of_directive(inner)))
      return text.substr(at - 1, braces.size() + 1);
  }
  return {};
}

}  // namespace tfpp::detail
