// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/evaluate/linked/yaml.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/yaml_timestamp.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Decides what a scalar of YAML means in Terraform, which mixes the rules of YAML 1.1 and 1.2.
namespace tfpp::detail::functions::yaml_scalars {

inline constexpr std::size_t npos = std::string_view::npos;
inline constexpr std::string_view standard_tags = "tag:yaml.org,2002:";

/// Returns `str` for the tag `!!str`, an empty view for no tag, and `!` for a tag of the user.
inline std::string_view tag_name(const YamlEvent& node) {
  const std::string_view tag = node.tag;
  if (tag.empty()) return tag;
  const bool is_standard = tag.starts_with(standard_tags) && tag != standard_tags;
  return is_standard ? tag.substr(standard_tags.size()) : "!";
}

inline CallResult as_result(const Numbers::Result& number) {
  return number ? known(EvaluatedValue::number(*number)) : without_number();
}

inline CallResult parsed_number(std::string_view digits) {
  return as_result(EvaluatedNumber::parse(digits));
}

/// Reads an integer of 64 bits that has the prefix `0b`, `0o` or `0x`.
inline CallResult prefixed_integer(std::string_view word) {
  const bool is_negative = word.starts_with('-');
  const bool has_sign = is_negative || word.starts_with('+');
  if (has_sign) word.remove_prefix(1);
  constexpr unsigned bases[] = {2, 8, 16};
  const std::size_t prefix =
      word.size() > 2 && word[0] == '0' ? std::string_view("boxBOX").find(word[1]) : npos;
  if (prefix == npos) return fail("expected a number");
  const unsigned base = bases[prefix % 3];
  const std::uint64_t limit =
      has_sign ? std::uint64_t{INT64_MAX} + (is_negative ? 1U : 0U) : UINT64_MAX;
  std::uint64_t value = 0;
  std::string digits;
  for (const char c : word.substr(2)) {
    const unsigned digit = text::hex_digit_value(c);
    if (digit >= base || value > (limit - digit) / base)
      return fail("expected an integer that fits into 64 bits");
    value = value * base + digit;
    digits += static_cast<char>(digit);
  }
  return as_result(Numbers::from_digits(digits, static_cast<int>(base), is_negative));
}

/// Reads a scalar that must be a number.
inline CallResult tagged_number(std::string_view word) {
  std::string digits;
  for (const char c : word)
    if (c != '_') digits += c;
  return converts_to_number(digits) ? parsed_number(digits) : prefixed_integer(digits);
}

/// Returns whether a scalar is a number even without a tag.
inline bool looks_like_number(std::string_view word) {
  if (word.size() > 2 && word.starts_with("0o"))
    return word.find_first_not_of("01234567", 2) == npos;
  if (word.size() > 2 && word.starts_with("0x"))
    return word.find_first_not_of("0123456789abcdefABCDEF", 2) == npos;
  // Only after a leading point does Terraform also read a binary exponent.
  return converts_to_number(word) && (word.starts_with('.') || word.find_first_of("pPn") == npos);
}

/// Returns whether older versions may read a scalar as an integer, although newer ones do not.
inline bool is_loose_integer(std::string_view word) {
  return word.find_first_of("+-0123456789") == 0 &&
         word.find_first_not_of("0123456789abcdefABCDEFxo_", 1) == npos &&
         !looks_like_number(word) && (word.contains('_') || word.find_first_of("+-") == 0);
}

/// Returns what an unquoted scalar means by its spelling, which wins over most tags.
inline std::optional<CallResult> by_spelling(std::string_view word, std::string_view tag) {
  if (word.empty() || grammar::has_word("~ null Null NULL", word))
    return known(EvaluatedValue::null());
  if (grammar::has_word("y Y yes Yes YES true True TRUE on On ON", word)) return known_bool(true);
  if (grammar::has_word("n N no No NO false False FALSE off Off OFF", word))
    return known_bool(false);
  if (grammar::has_word(".inf .Inf .INF +.inf +.Inf +.INF", word)) return parsed_number("+Inf");
  if (grammar::has_word("-.inf -.Inf -.INF", word)) return parsed_number("-Inf");
  if (tag.empty() && grammar::has_word(".nan .NaN .NAN", word))
    return fail("a number cannot be NaN");
  if (looks_like_number(word)) return tagged_number(word);
  return std::nullopt;
}

inline CallResult resolve(const YamlEvent& scalar) {
  const std::string_view word = scalar.text;
  const std::string_view tag = tag_name(scalar);
  if (!tag.empty() && !grammar::has_word("str bool int float null timestamp binary", tag))
    return fail("the tag is not supported");
  if (tag == "binary" && !text::from_base64(word)) return fail("expected Base64");
  if (tag == "str" || tag == "binary") return known_string(word);
  if (scalar.style == YamlEvent::Style::quoted) {
    // Quotes win over the tag, but only for a text that starts like a number or keyword.
    constexpr std::string_view starts = "+-.0123456789yYnNtTfFoO~";
    if (word.empty() || starts.contains(word.front())) return known_string(word);
  } else if (const std::optional<CallResult> result = by_spelling(word, tag)) {
    return *result;
  }
  if (tag == "null") return known(EvaluatedValue::null());
  if (tag == "bool") return fail("expected true or false");
  if (tag == "int" || tag == "float") return tagged_number(word);
  if (const std::optional<std::string> time = yaml_timestamp(word)) return known_string(*time);
  return tag.empty() ? known_string(word) : fail("expected a timestamp");
}

}  // namespace tfpp::detail::functions::yaml_scalars
