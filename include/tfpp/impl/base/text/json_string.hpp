// SPDX-License-Identifier: BSL-1.0
#pragma once

// Reads JSON strings by the rules of Go's JSON package, which Terraform uses. Validation,
// decoding, repair and offset mapping all build on `read_json_character`.

#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

enum class StringError : std::uint8_t {
  none,
  unknown_escape,
  short_unicode_escape,
  control_character,
  unclosed,
  text_after_quote
};

/// One character of a JSON string.
struct JsonCharacter {
  std::uint32_t code = 0;
  /// The length of its spelling in bytes. After an error, the distance to the offending byte.
  std::size_t size = 0;
  StringError error = StringError::none;
  /// Whether `code` is U+FFFD in place of an invalid UTF-8 byte or an unpaired surrogate.
  bool is_replaced = false;

  static constexpr JsonCharacter replacement(std::size_t size) noexcept {
    return {.code = 0xFFFD, .size = size, .is_replaced = true};
  }
};

/// Reads the escape sequence at the start of `rest`. Does not combine surrogates.
constexpr JsonCharacter read_json_escape(std::string_view rest) noexcept {
  if (rest.size() == 1) return {.size = 1, .error = StringError::unclosed};
  if (rest[1] != 'u') {
    const std::size_t index = std::string_view("\"\\/bfnrt").find(rest[1]);
    if (index == std::string_view::npos) return {.size = 1, .error = StringError::unknown_escape};
    return {.code = static_cast<unsigned char>("\"\\/\b\f\n\r\t"[index]), .size = 2};
  }
  std::uint32_t unit = 0;
  for (std::size_t at = 2; at < 6; ++at) {
    if (at == rest.size()) return {.size = at, .error = StringError::unclosed};
    const std::size_t digit = std::string_view("0123456789abcdefABCDEF").find(rest[at]);
    if (digit == std::string_view::npos)
      return {.size = at, .error = StringError::short_unicode_escape};
    unit = unit << 4U | static_cast<std::uint32_t>(digit < 16 ? digit : digit - 6);
  }
  return {.code = unit, .size = 6};
}

/// Reads the character at the start of `rest`, which must not be empty.
constexpr JsonCharacter read_json_character(std::string_view rest) noexcept {
  const auto byte = static_cast<unsigned char>(rest.front());
  if (byte < 0x20) return {.error = StringError::control_character};
  if (byte >= 0x80) {
    const text::CodePoint point = text::decode_utf8(rest, 0);
    if (point.length == 0) return JsonCharacter::replacement(1);
    return {.code = point.value, .size = point.length};
  }
  if (byte != '\\') return {.code = byte, .size = 1};

  const JsonCharacter first = read_json_escape(rest);
  if (first.code < 0xD800 || first.code > 0xDFFF) return first;
  rest.remove_prefix(first.size);
  const bool may_be_pair = first.code < 0xDC00 && rest.starts_with('\\');
  const JsonCharacter second = may_be_pair ? read_json_escape(rest) : JsonCharacter();
  if (second.code < 0xDC00 || second.code > 0xDFFF) return JsonCharacter::replacement(first.size);
  return {.code = 0x10000 + ((first.code - 0xD800) << 10U) + (second.code - 0xDC00),
          .size = first.size + second.size};
}

struct StringSpelling {
  StringError error = StringError::none;
  /// The offset of the error or, if the string is valid, the offset after its closing quote.
  std::size_t at = 0;
};

/// Validates a lexeme that starts with a quote. Terraform's lexeme can extend past the closing
/// quote; whitespace there is harmless.
constexpr StringSpelling check_json_string(std::string_view lexeme) noexcept {
  std::size_t at = 1;
  while (at < lexeme.size() && lexeme[at] != '"') {
    const JsonCharacter character = read_json_character(lexeme.substr(at));
    at += character.size;
    if (character.error != StringError::none) return {character.error, at};
  }
  if (at == lexeme.size()) return {StringError::unclosed, at};
  const std::size_t extra = lexeme.find_first_not_of(" \t\r\n", at + 1);
  if (extra != std::string_view::npos) return {StringError::text_after_quote, extra};
  return {StringError::none, at + 1};
}

/// Returns the value of `quoted`, a valid JSON string including its quotes.
inline std::string decode_json_string(std::string_view quoted) {
  std::string value;
  for (std::size_t at = 1; at + 1 < quoted.size();) {
    const JsonCharacter character = read_json_character(quoted.substr(at));
    text::encode_utf8(character.code, [&](char byte) { value += byte; });
    at += character.size;
  }
  return value;
}

/// Maps an offset in the value of `quoted`, a valid JSON string, to an offset in `quoted`. Rounds
/// up to the next character, and stops at the closing quote.
constexpr std::size_t offset_in_json_string(std::string_view quoted, std::size_t offset) noexcept {
  std::size_t at = 1;
  for (std::size_t decoded = 0; decoded < offset && at + 1 < quoted.size();) {
    const JsonCharacter character = read_json_character(quoted.substr(at));
    text::encode_utf8(character.code, [&](char /*byte*/) { ++decoded; });
    at += character.size;
  }
  return at;
}

/// Returns the offset of the quote that closes the string at `begin`, or of the end of its line.
inline std::size_t closing_quote(std::string_view text, std::size_t begin) noexcept {
  std::size_t at = begin + 1;
  while (at < text.size() && text[at] != '"' && text[at] != '\n') at += text[at] == '\\' ? 2U : 1U;
  return at;
}

}  // namespace tfpp::detail
