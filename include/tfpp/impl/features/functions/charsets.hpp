// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/linked/charsets.hpp>
#include <tfpp/impl/language/grammar/charset_table.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// The functions that convert text to and from other character sets.
namespace tfpp::detail::functions {
namespace charsets {

using enum CharsetKind;

/// Converted bytes, or the result of the call if there are none.
struct Conversion {
  std::optional<std::string> bytes{};
  CallResult otherwise{};
};

inline Conversion undefined() {
  return {{}, fail("the text has characters that the encoding does not define", 0)};
}

/// Returns whether all characters of `utf8_text` are in one of the sorted `ranges`.
template <std::size_t Size>
bool is_within(std::string_view utf8_text, const char32_t (&ranges)[Size]) {
  for (std::size_t at = 0; at < utf8_text.size();) {
    const text::CodePoint point = text::decode_utf8(utf8_text, at);
    if (point.length == 0 || !text::contains(ranges, point.value)) return false;
    at += point.length;
  }
  return true;
}

inline bool is_ascii(std::string_view bytes) { return is_within(bytes, U"\0\x7F"); }

inline void append_unit(std::string& out, std::uint32_t unit, CharsetKind kind) {
  const auto high = static_cast<char>(unit >> 8U);
  const auto low = static_cast<char>(unit);
  if (kind != latin1) out += kind == utf16_little ? low : high;
  out += kind == utf16_little ? high : low;
}

/// Encodes in UTF-16 or Latin-1, whose units are code points.
inline Conversion to_units(std::string_view utf8_text, CharsetKind kind) {
  std::string out = kind == utf16 ? "\xFE\xFF" : "";
  for (std::size_t at = 0; at < utf8_text.size();) {
    const text::CodePoint point = text::decode_utf8(utf8_text, at);
    if (point.length == 0 || (kind == latin1 && point.value > 0xFF)) return undefined();
    const bool is_pair = point.value > 0xFFFF;
    if (is_pair) append_unit(out, 0xD7C0 + (point.value >> 10U), kind);
    append_unit(out, is_pair ? 0xDC00 + (point.value & 0x3FFU) : point.value, kind);
    at += point.length;
  }
  return {std::move(out)};
}

inline Conversion from_units(std::string_view bytes, CharsetKind kind) {
  std::string out;
  if (kind == latin1) {
    for (const char c : bytes)
      text::encode_utf8(static_cast<unsigned char>(c), [&](char byte) { out += byte; });
    return {std::move(out)};
  }
  const bool is_little = kind == utf16_little || (kind == utf16 && bytes.starts_with("\xFF\xFE"));
  if (kind == utf16 && text::has_utf16_mark(bytes)) bytes.remove_prefix(2);
  return {text::from_utf16(bytes, is_little)};
}

inline Conversion with_iconv(std::string_view input, const Charset& charset, bool encodes) {
  using Status = CharsetLibrary::Recoded::Status;
  const CharsetLibrary* library = linked<CharsetLibrary>;
  if (library == nullptr) return {{}, without_library()};
  const char* given = encodes ? "UTF-8" : charset.iconv_name;
  const char* wanted = encodes ? charset.iconv_name : "UTF-8";
  CharsetLibrary::Recoded there = library->recode(input, given, wanted);
  // The way back reveals characters that iconv has dropped or replaced with similar ones.
  const CharsetLibrary::Recoded back = library->recode(there.bytes, wanted, given);
  if (there.status == Status::unsupported || back.status == Status::unsupported) return {};
  const bool is_exact = there.status == Status::done && back.bytes == input;
  const std::string_view characters = encodes ? input : there.bytes;
  if (charset.kind == east_asian) {
    // In EUC-JP, the byte 8F starts a character of JIS X 0212, where the tables differ.
    const bool is_supplement = std::string_view(charset.iconv_name) == "EUC-JP" &&
                               (encodes ? there.bytes : back.bytes).contains('\x8F');
    const bool is_common = is_within(characters,
                                     U"\0\x7F\x3000\x3002\x3041\x3093\x30A1\x30F6\x30FC\x30FC"
                                     U"\x4E00\x9FA5\xAC00\xD7A3\xFF01\xFF5D");
    if (!is_exact || is_supplement || !is_common) return {};
  }
  if (!is_exact ||
      (charset.kind == single_byte_without_controls && !is_within(characters, U"\0\x7F\xA0\xFFFF")))
    return undefined();
  return {std::move(there.bytes)};
}

inline Conversion recode(std::string_view input, const Charset& charset, bool encodes) {
  const CharsetKind kind = charset.kind;
  if (kind == unsupported) return {};
  if (kind == utf16 || kind == utf16_big || kind == utf16_little || kind == latin1)
    return encodes ? to_units(input, kind) : from_units(input, kind);
  if (kind == utf8 || (kind != ebcdic && is_ascii(input))) return {std::string(input)};
  if (kind == ascii) return undefined();
  return kind == ascii_only ? Conversion() : with_iconv(input, charset, encodes);
}

inline CallResult convert_text(const FunctionCall& call, bool encodes) {
  std::string name = call[1].as_string();
  // Terraform applies Unicode's rules for spaces and case to the name.
  if (!coding::pay_for(call, name) || !is_ascii(name)) return {};
  constexpr const char* spaces = " \t\n\v\f\r";
  name.erase(name.find_last_not_of(spaces) + 1).erase(0, name.find_first_not_of(spaces));
  const Charset* charset = find_charset(in_lowercase(name));
  if (charset == nullptr) return fail("expected the name of an encoding, such as UTF-16LE", 1);

  const std::string& given = call[0].as_string();
  if (!coding::pay_for(call, given)) return {};
  const std::optional<std::string> input = encodes ? given : text::from_base64(given);
  if (!input) return fail("the text is not valid Base64", 0);
  Conversion result = recode(*input, *charset, encodes);
  if (!result.bytes) return std::move(result.otherwise);
  if (encodes) return coding::paid_string(call, text::to_base64(*result.bytes));
  // Terraform cannot tell U+FFFD from a failed conversion.
  return is_within(*result.bytes, U"\0\xFFFC\xFFFE\x10FFFF")
             ? coding::paid_string(call, *result.bytes)
             : undefined().otherwise;
}

}  // namespace charsets

inline CallResult textencodebase64(const FunctionCall& call) {
  return charsets::convert_text(call, true);
}

inline CallResult textdecodebase64(const FunctionCall& call) {
  return charsets::convert_text(call, false);
}

}  // namespace tfpp::detail::functions
