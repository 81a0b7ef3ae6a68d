// SPDX-License-Identifier: BSL-1.0
#pragma once

// The text layer: escaping, identifiers, UTF-8 and numbers. It takes plain strings and classifies
// or escapes them by Terraform's lexical rules. It knows nothing about expressions, blocks or
// documents.
//
// A string passes through up to three levels of escaping on its way into a file, in this order:
//
//     native quoting   "a\nb"     inside an expression
//     template         $${, %%{   where Terraform reads a template
//     JSON             \", \\     always
//
// See https://developer.hashicorp.com/terraform/language/expressions/strings#escape-sequences

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/text_scan.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail::text {

/// Maps each of `bytes` to the letter at the same index, and any other control character to `u`.
struct EscapeTable {
  consteval EscapeTable(std::string_view bytes, std::string_view letters) {
    for (int c = 0; c < 0x20; ++c) letter[c] = 'u';
    for (std::size_t i = 0; i < bytes.size(); ++i)
      letter[static_cast<unsigned char>(bytes[i])] = letters[i];
  }

  char letter[256]{};
};

/// Maps each byte to its JSON escape: 0 for no escape, 'u' for `\u00XX`, and otherwise the
/// character after the backslash.
inline constexpr EscapeTable json_escapes("\b\f\n\r\t\"\\", "bfnrt\"\\");

/// The maximum number of bytes that one byte expands to in JSON (`\u001f`).
inline constexpr std::size_t json_growth = 6;

/// Writes `\uXXXX` and returns the end of the output.
inline char* write_json_unit(char* out, std::uint32_t unit) noexcept {
  constexpr char digits[] = "0123456789abcdef";
  *out++ = '\\';
  *out++ = 'u';
  for (unsigned shift = 16; shift != 0; shift -= 4) *out++ = digits[unit >> (shift - 4) & 15U];
  return out;
}

/// Implements `write_json_code_point` beyond ASCII. It is out of line because a compiler inlines
/// only so much per file, and the user's hot code needs that budget more.
TFPP_NOINLINE inline char* write_json_non_ascii(char* out, std::string_view text,
                                                std::size_t& at) noexcept {
  const CodePoint code = decode_utf8(text, at);
  if (joins_what_follows(code.value)) {
    at += code.length;
    if (code.value < 0x10000) return write_json_unit(out, code.value);
    out = write_json_unit(out, 0xD800U + ((code.value - 0x10000U) >> 10U));
    return write_json_unit(out, 0xDC00U + ((code.value - 0x10000U) & 0x3FFU));
  }
  for (std::size_t left = code.length == 0 ? 1 : code.length; left != 0; --left)
    *out++ = text[at++];
  return out;
}

/// Writes the code point at offset `at`, escaped for JSON, and advances `at` past it. Returns the
/// end of the output.
inline char* write_json_code_point(char* out, std::string_view text, std::size_t& at) noexcept {
  const char c = text[at];
  const auto byte = static_cast<unsigned char>(c);
  if (byte >= 0x80) return write_json_non_ascii(out, text, at);
  ++at;
  const char letter = json_escapes.letter[byte];
  if (letter == 'u') return write_json_unit(out, byte);
  if (letter != 0) *out++ = '\\';
  *out++ = letter != 0 ? letter : c;
  return out;
}

/// Writes `text` as a JSON string without the quotes and returns the end of the output. `out` must
/// have room for `json_growth * text.size()` bytes.
inline char* write_json_escaped(char* out, std::string_view text) noexcept {
  std::size_t at = 0;
#ifdef TFPP_HAS_VECTORS
  // Copy sixteen bytes at once, but advance only as far as the first special byte.
  while (text.size() - at >= 16) {
    const Bytes16 bytes = load16(text.data() + at);
    store16(out, bytes);
    const unsigned mask = mask16(special_bytes<false>(bytes));
    const auto plain = static_cast<std::size_t>(std::countr_zero(mask | 0x10000U));
    out += plain;
    at += plain;
    if (plain == 16) continue;
    // Quotes are by far the most common special bytes, as in embedded JSON.
    if (text[at] == '"') {
      *out++ = '\\';
      *out++ = text[at++];
    } else {
      out = write_json_code_point(out, text, at);
    }
  }
#endif
  while (at < text.size()) {
    // One comparison recognizes the most common bytes: lowercase letters and `_`.
    if (const char c = text[at]; c > '\\' && c <= '~') {
      *out++ = c;
      ++at;
    } else {
      out = write_json_code_point(out, text, at);
    }
  }
  return out;
}

/// Returns the offset of the first carriage return at or after `at` that is not followed by a line
/// feed, or `npos`. Terraform's scanner treats the rest of a template as literal text after such a
/// bare carriage return.
constexpr std::size_t find_bare_return(std::string_view text, std::size_t at = 0) noexcept {
  do {
    at = text.find('\r', at);
  } while (at != std::string_view::npos && text.substr(at + 1).starts_with('\n') && ++at != 0);
  return at;
}

/// Appends `text` as a literal part of a template: `${` becomes `$${` and `%{` becomes `%%{`. A
/// bare carriage return moves into an interpolated string. Dollar signs just before it move too,
/// because they would escape the interpolation.
template <class Text>
void append_marker_escaped(Text& out, std::string_view text) {
  std::size_t start = 0;
  std::size_t bare_return = find_bare_return(text);
  std::size_t brace = text.find('{');
  while (brace != std::string_view::npos || bare_return != std::string_view::npos) {
    const std::size_t i = bare_return < brace ? bare_return : brace;
    if (i == bare_return) {
      const std::size_t run = text.substr(0, i).find_last_not_of('$') + 1;
      const std::size_t from = run > start ? run : start;
      out += text.substr(start, from - start);
      out += "${\"";
      out += text.substr(from, i - from);
      out += R"(\r"})";
      start = i + 1;
      bare_return = find_bare_return(text, start);
      continue;
    }
    if (i > start && (text[i - 1] == '$' || text[i - 1] == '%')) {
      out += text.substr(start, i - start);
      start = i - 1;
    }
    brace = text.find('{', i + 1);
  }
  out += text.substr(start);
}

/// Appends a template that evaluates to exactly `text`. A leading U+FEFF, which Terraform would
/// drop, moves into an interpolated string.
template <class Text>
void append_template_escaped(Text& out, std::string_view text) {
  if (text.starts_with(byte_order_mark)) {
    out += "${\"\\uFEFF\"}";
    text.remove_prefix(byte_order_mark.size());
  }
  append_marker_escaped(out, text);
}

/// Maps each byte to its escape in a native quoted string: 0 for no escape, 'u' for `\u00XX`, '{'
/// for the possible end of a template marker, and otherwise the character after the backslash.
inline constexpr EscapeTable native_escapes("\n\r\t\"\\{\x7F", "nrt\"\\{u");

enum class Markers : bool { kept, escaped };

/// Appends `text` with the escapes of a native quoted string: `\n \r \t \" \\` and `\uXXXX`. Also
/// escapes template markers if `markers` asks for it.
template <class Text>
void append_backslash_escaped(Text& out, std::string_view text, Markers markers = Markers::kept) {
  constexpr char digits[] = "0123456789abcdef";
  std::size_t start = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    const char letter = native_escapes.letter[byte];
    if (letter == 0) continue;
    const bool ends_marker = letter == '{' && i != 0 && (text[i - 1] == '$' || text[i - 1] == '%');
    if (letter == '{' && (!ends_marker || markers != Markers::escaped)) continue;
    out += std::string_view(text.data() + start, i - start);
    if (letter == '{') {
      start = i - 1;  // repeats the `$` or `%`
      continue;
    }
    start = i + 1;
    out += '\\';
    out += letter;
    if (letter == 'u') {
      out += "00";
      out += digits[byte >> 4];
      out += digits[byte & 15];
    }
  }
  out += std::string_view(text.data() + start, text.size() - start);
}

/// Returns the length of the prefix of `text` that can safely precede a template marker. The prefix
/// excludes trailing characters that would escape the marker.
/// @param marker `$` for `${`, `%` for `%{`, or 0 if no marker follows
constexpr std::size_t size_before_marker(std::string_view text, char marker) noexcept {
  if (marker == '\0' || !text.ends_with(marker)) return text.size();
  const std::size_t size = text.find_last_not_of(marker) + 1;
  // The percent signs move into an interpolation, which a preceding `$` would escape in turn.
  return marker == '%' ? text.substr(0, size).find_last_not_of('$') + 1 : size;
}

/// Like `append_quoted`, but omits the quotes: `a\n$${b}`.
template <class Text>
void append_quoted_text(Text& out, std::string_view text) {
  if (const std::size_t mark = byte_order_mark_length(text); mark != 0) {
    out += "\\uFEFF";
    text.remove_prefix(mark);
  }
  append_backslash_escaped(out, text, Markers::escaped);
}

/// Appends a native quoted string that evaluates to exactly `text`: `"a\n$${b}"`.
template <class Text>
void append_quoted(Text& out, std::string_view text) {
  out += '"';
  append_quoted_text(out, text);
  out += '"';
}

}  // namespace tfpp::detail::text
