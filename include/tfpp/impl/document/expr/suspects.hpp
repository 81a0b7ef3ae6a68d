// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/bytes16.hpp>

#include <cstddef>
#include <cstdint>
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

inline constexpr std::size_t longest_whole_reference = 256;

/// Returns false for most strings without a dot, or too long for a reference. This runs for every
/// string.
TFPP_ALWAYS_INLINE inline bool may_have_dot(std::string_view string) noexcept {
#ifdef TFPP_HAS_VECTORS
  using namespace text;
  const char* const start = string.data();
  const std::size_t size = string.size();
  if (size > 32) return size <= longest_whole_reference;
  if (size >= 16)
    return mask16(equal16(load16(start), '.') | equal16(load16(start + size - 16), '.')) != 0;
  if (size >= 8) return mask16(equal16(load_halves16(start, start + size - 8), '.')) != 0;
  return size > 4 && mask16(equal16(load_quarters16(start, start + size - 4), '.')) != 0;
#else
  return string.contains('.');
#endif
}

/// Returns whether `text` starts as a reference does. The type of a resource has an underscore,
/// which rules out most names of hosts and files.
TFPP_NOINLINE inline bool has_start_of_reference(std::string_view text) noexcept {
  std::size_t end = 0;
  bool is_type = false;
  for (; end != text.size() && text[end] != '.'; ++end) {
    if (text[end] == '_') {
      is_type = true;
    } else if (text[end] < '0' && (!is_type || text[end] != '-')) {
      return false;
    }
  }
  if (end == text.size()) return false;
  const std::string_view word(text.data(), end);
  if (word == "var" || word == "local" || word == "each" || word == "count") return true;
  return (is_type || word == "module" || word == "data" || word == "ephemeral" ||
          word == "resource") &&
         text.find_first_of(".[", end + 1) != std::string_view::npos;
}

/// Returns false if `text` is certainly not a reference.
TFPP_ALWAYS_INLINE inline bool starts_like_address(std::string_view text) noexcept {
  return may_have_dot(text) && has_start_of_reference(text);
}

/// Returns whether `text` may call `timestamp`, `plantimestamp` or `uuid`.
inline bool has_changing_call(std::string_view text) noexcept {
  return text.contains("timestamp()") || text.contains("uuid()");
}

/// Returns `Suspect::text` if a `${` or `%{` in `text` is followed by a dot within its braces, or
/// if it has braces and a changing call. Otherwise returns `Suspect::address` if it
/// `starts_like_address`.
inline Suspects suspects_in(std::string_view text) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  const std::size_t first = text.find('{', 1);
  if (first == none) return starts_like_address(text) ? Suspect::address : Suspects{0};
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
