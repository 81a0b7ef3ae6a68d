// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

/// A string or expression is *suspect* if the program may have made a mistake in it that only the
/// whole document can confirm. `find_mistakes` examines nothing else, so writing stays fast.
///
/// Only what comes from C++ becomes suspect, and an expression inherits that from its parts. Loaded
/// values and the result of `as_is` are not suspect.
namespace tfpp::detail {

/// A set of the constants in `Suspect`.
using Suspects = std::uint16_t;

/// The high byte is the first byte of `any_mark`, so that one search of a tape finds both.
struct Suspect {
  /// It may have a reference in literal text, such as `"web-${var.env}"`.
  static constexpr Suspects text = 0xC740;
  /// It may use `each`, or the iterator of a `dynamic` block.
  static constexpr Suspects iterator = 0xC780;
  /// It comes from a format of `tmpl` that has `${}`. That needs no confirmation.
  static constexpr Suspects dollar = 0xC720;
  static constexpr Suspects any = text | iterator | dollar;
};

/// Returns whether `text` may be the address of a variable or a local value.
TFPP_ALWAYS_INLINE inline bool starts_like_address(std::string_view text) noexcept {
  // This runs for every string, and g++ does not inline `starts_with` there.
  return (text.size() > 4 && std::memcmp(text.data(), "var.", 4) == 0) ||
         (text.size() > 6 && std::memcmp(text.data(), "local.", 6) == 0);
}

/// Returns `Suspect::text` if `text` `starts_like_address`, or if a `${` or `%{` in it is followed
/// by a dot within its braces.
inline Suspects suspects_in(std::string_view text) noexcept {
  if (starts_like_address(text)) return Suspect::text;
  constexpr std::size_t none = std::string_view::npos;
  std::size_t dot = 0;
  for (std::size_t at = text.find('{', 1), next = 0; at != none; at = next) {
    if (dot < at) dot = text.find('.', at);
    if (dot == none) break;
    next = text.find('{', at + 1);
    // Inner braces may hide the dot, so they count as one.
    const std::size_t end = dot < next ? dot : next;
    if ((text[at - 1] == '$' || text[at - 1] == '%') && text.substr(0, end).find('}', at) == none)
      return Suspect::text;
  }
  return 0;
}

/// Returns whether the `format` of `tmpl` has a `$` before a placeholder, except in a currency such
/// as US$ or R$.
inline bool has_stray_dollar(std::string_view format) noexcept {
  for (std::size_t at = 0; (at = format.find("${}", at)) != std::string_view::npos; ++at) {
    const std::size_t word =
        format.substr(0, at).find_last_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") + 1;
    const bool continues_name = word != 0 && std::string_view("-_.").contains(format[word - 1]);
    if (at == word || at > word + 2 || continues_name) return true;
  }
  return false;
}

}  // namespace tfpp::detail
