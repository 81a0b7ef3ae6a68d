// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/bytes16.hpp>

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
  /// It may have a string that is nothing but a reference, such as `"aws_vpc.main.id"`.
  static constexpr Suspects address = 0xC710;
  static constexpr Suspects any = text | iterator | dollar | address;
};

/// Returns whether an underscore is among the first 32 bytes of `string`, which has at least 4.
TFPP_ALWAYS_INLINE inline bool has_early_underscore(std::string_view string) noexcept {
#ifdef TFPP_HAS_VECTORS
  using namespace text;
  const char* const start = string.data();
  const std::size_t size = string.size();
  if (size < 8) return mask16(equal16(load_quarters16(start, start + size - 4), '_')) != 0;
  if (size < 16) return mask16(equal16(load_halves16(start, start + size - 8), '_')) != 0;
  const char* const last = start + (size < 32 ? size - 16 : 16);
  return mask16(equal16(load16(start), '_') | equal16(load16(last), '_')) != 0;
#else
  return string.substr(0, 32).contains('_');
#endif
}

/// Returns false if `text` is certainly not a reference. This runs for many strings, so it calls
/// nothing. The type of a resource has an underscore, unlike most names of hosts and files.
TFPP_ALWAYS_INLINE inline bool starts_like_address(std::string_view text) noexcept {
  const char* const start = text.data();
  if (text.size() <= 4 || start[0] < 'A') return false;
  return has_early_underscore(text) || std::memcmp(start, "var.", 4) == 0 ||
         std::memcmp(start, "loca", 4) == 0 || std::memcmp(start, "modu", 4) == 0 ||
         std::memcmp(start, "data", 4) == 0 || std::memcmp(start, "each", 4) == 0 ||
         std::memcmp(start, "coun", 4) == 0;
}

/// Like `starts_like_address`, but rules out more.
inline bool may_be_reference(std::string_view text) noexcept {
  if (!starts_like_address(text)) return false;
  const std::size_t dot = text.find('.');
  if (dot == std::string_view::npos) return false;
  const std::string_view word = text.substr(0, dot);
  if (word == "var" || word == "local" || word == "each" || word == "count") return true;
  return (word.contains('_') || word == "module" || word == "data" || word == "ephemeral" ||
          word == "resource") &&
         text.find_first_of(".[", dot + 1) != std::string_view::npos && !text.contains(' ') &&
         !text.contains('/');
}

/// Returns whether `text` may call `timestamp`, `plantimestamp` or `uuid`.
inline bool has_changing_call(std::string_view text) noexcept {
  for (std::size_t at = 0; (at = text.find(')', at)) != std::string_view::npos;) {
    const std::string_view start = text.substr(0, ++at);
    if (start.ends_with("timestamp()") || start.ends_with("uuid()")) return true;
  }
  return false;
}

/// Returns `Suspect::text` if a `${` or `%{` in `text` is followed by a dot within its braces, or
/// if it has braces and a changing call. Otherwise returns `Suspect::address` if it
/// `may_be_reference`.
inline Suspects suspects_in(std::string_view text) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  const std::size_t first = text.find('{', 1);
  if (first == none) return may_be_reference(text) ? Suspect::address : Suspects{0};
  std::size_t dot = 0;
  for (std::size_t at = first, next = 0; at != none; at = next) {
    if (dot < at) dot = text.find('.', at);
    if (dot == none) break;
    next = text.find('{', at + 1);
    // Inner braces may hide the dot, so they count as one.
    const std::size_t end = dot < next ? dot : next;
    if ((text[at - 1] == '$' || text[at - 1] == '%') && text.substr(0, end).find('}', at) == none)
      return Suspect::text;
  }
  return has_changing_call(text) ? Suspect::text : Suspects{0};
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
