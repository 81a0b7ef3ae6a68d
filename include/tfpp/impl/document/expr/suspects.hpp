// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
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
  static constexpr Suspects any = text | iterator;
};

/// Returns `Suspect::text` if a `${` or `%{` in `text` is followed by a dot within its braces.
inline Suspects suspects_in(std::string_view text) noexcept {
  for (const char sign : {'$', '%'}) {
    for (std::size_t at = 0; (at = text.find(sign, at)) != std::string_view::npos;) {
      if (++at == text.size() || text[at] != '{') continue;
      while (++at != text.size() && text[at] != '}')
        if (text[at] == '.' || text[at] == '{') return Suspect::text;
    }
  }
  return 0;
}

}  // namespace tfpp::detail
