// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/load/json/lexer.hpp>
#include <tfpp/impl/load/json/number.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Messages for JSON syntax errors. Each says what is wrong and how to fix it.
namespace tfpp::detail {

inline constexpr std::string_view no_comments =
    "JSON has no comments. Move the comment into a property named \"//\", or remove it.";

/// Formats a code point, such as `U+00A0` or `U+1F600`.
inline std::string code_point_name(std::uint32_t code) {
  constexpr char digits[] = "0123456789ABCDEF";
  std::string out = "U+";
  for (unsigned shift = 24; shift != 0;) {
    shift -= 4;
    if (shift < 16 || code >> shift != 0) out += digits[code >> shift & 15U];
  }
  return out;
}

/// Quotes source text for a message. Truncates long text and replaces unprintable bytes.
inline std::string quoted_word(std::string_view word) {
  std::string out = "\"";
  for (std::size_t at = 0; at < word.size();) {
    if (at > 40) {
      out += "...";
      break;
    }
    const text::CodePoint code = text::decode_utf8(word, at);
    const std::size_t size = code.length == 0 ? 1 : code.length;
    if (code.length == 0 || code.value < 0x20 || code.value == 0x7F)
      out += "\xEF\xBF\xBD";
    else
      out += word.substr(at, size);
    at += size;
  }
  return out += '"';
}

/// Explains a byte that cannot start a token. Returns an empty string if it needs no explanation.
inline std::string remedy_for_stray(std::string_view text, std::size_t at) {
  const std::string_view rest = text.substr(at);
  if (rest.starts_with(text::byte_order_mark))
    return "Found a byte order mark; save the file as UTF-8 without one.";
  if (rest.starts_with("\xFE\xFF") || rest.starts_with("\xFF\xFE") || rest.front() == '\0')
    return "This looks like UTF-16; save the file as UTF-8 without a byte order mark.";
  if (rest.starts_with("//") || rest.starts_with("/*") || rest.front() == '#')
    return std::string(no_comments);
  if (rest.front() == '\'' || rest.front() == '`')
    return "JSON strings must be in double quotes: \"...\".";
  const text::CodePoint code = text::decode_utf8(text, at);
  if (code.length == 0) return "These bytes are not UTF-8; save the file as UTF-8.";
  const std::uint32_t value = code.value;
  if (value >= 0x2018 && value <= 0x201F)
    return joined({"This is the typographic quote ", code_point_name(value),
                   "; use plain double quotes, \"...\"."});
  const bool is_space = value == 0xB || value == 0xC || value == 0x85 || value == 0xA0 ||
                        value == 0x1680 || (value >= 0x2000 && value <= 0x200F) ||
                        value == 0x2028 || value == 0x2029 || value == 0x202F || value == 0x205F ||
                        value == 0x2060 || value == 0x3000;
  if (is_space)
    return joined(
        {"This is ", code_point_name(value),
         ", which looks like a space but is not JSON whitespace; use an ordinary space."});
  if (value < 0x20 || value >= 0x7F)
    return joined({"This is ", code_point_name(value),
                   ", which is allowed only inside a string in double quotes."});
  return {};
}

/// Like the overload above, for a lexeme. Only an invalid one needs an explanation.
inline std::string remedy_for_stray(std::string_view text, const Lexeme& found) {
  return found.type == LexemeType::invalid ? remedy_for_stray(text, found.begin) : std::string();
}

/// Describes a lexeme, to complete the phrase "but found ...".
inline std::string describe(std::string_view text, const Lexeme& lexeme) {
  const std::string_view word = text.substr(lexeme.begin, lexeme.end - lexeme.begin);
  switch (lexeme.type) {
    case LexemeType::end:
      return "the end of the text";
    case LexemeType::string:
      return joined(
          {"the string ", quoted_word(word.substr(
                              1, word.size() - (word.size() > 1 && word.ends_with('"') ? 2 : 1)))});
    default:
      return quoted_word(
          lexeme.type == LexemeType::invalid
              ? text.substr(lexeme.begin,
                            std::max<std::size_t>(1, text::decode_utf8(text, lexeme.begin).length))
              : word);
  }
}

/// Explains a lexeme that appears instead of a comma or a closing bracket.
inline std::string remedy_for_missing_comma(std::string_view text, const Lexeme& found,
                                            std::string_view between, std::string_view closer) {
  std::string stray = remedy_for_stray(text, found);
  if (stray == no_comments) return stray;
  std::string out = joined({"Expected a comma between ", between, ", or ", closer,
                            " after the last one, but found ", describe(text, found), "."});
  if (!stray.empty()) out += joined({" ", stray});
  return out;
}

inline std::string remedy_for_start(std::string_view text, const Lexeme& found, bool is_name) {
  if (std::string stray = remedy_for_stray(text, found); !stray.empty()) return stray;
  if (is_name)
    return joined(
        {"Expected a property name in double quotes, but found ", describe(text, found), "."});
  return joined(
      {"Expected a value (an object, an array, a string in double quotes, a number, true, "
       "false or null), but found ",
       describe(text, found), "."});
}

inline std::string remedy_for_string(std::string_view word, const StringSpelling& spelling) {
  switch (spelling.error) {
    case StringError::unknown_escape:
      return joined({"JSON has no escape ", quoted_word(word.substr(spelling.at - 1, 2)),
                     ". Valid escapes are \\\" \\\\ \\/ \\b \\f \\n \\r \\t and \\uXXXX. Write a "
                     "literal backslash twice."});
    case StringError::short_unicode_escape:
      return "Expected four hexadecimal digits after \\u, as in \\u00e9. Write a literal backslash "
             "twice.";
    case StringError::text_after_quote:
      return "Terraform misses the closing quote of this string, because the preceding character "
             "combines with it or is not UTF-8. Write that character as a \\u escape, and save the "
             "file as UTF-8.";
    default:
      return "The string has no closing quote on its line. Inside a string, write a line break as "
             "\\n, a tab as \\t, and a quote as \\\".";
  }
}

inline std::string remedy_for_number(std::string_view word, NumberError error) {
  if (error == NumberError::exponent)
    return "The exponent is outside the range that Terraform supports.";
  const auto advise = [&](std::string_view advice) {
    return joined({quoted_word(word), " is not a valid JSON number; ", advice});
  };
  const std::string_view digits = word.starts_with('-') ? word.substr(1) : word;
  if (word.starts_with('+')) return advise("remove the plus sign.");
  if (digits.size() > 1 && digits[0] == '0' && digits[1] >= '0' && digits[1] <= '9')
    return advise("remove the leading zeros, or put it in double quotes if they matter.");
  if (digits.starts_with('.')) return advise("add a digit before the decimal point.");
  if (digits.ends_with('.') || digits.find(".e") != std::string_view::npos ||
      digits.find(".E") != std::string_view::npos)
    return advise("add a digit after the decimal point.");
  return advise("write it like -12.5e3, or put it in double quotes to make it a string.");
}

inline std::string remedy_for_keyword(std::string_view word, bool is_name) {
  if (is_name)
    return joined({"A property name must be in double quotes: ", quoted_word(word), "."});
  if (word == "undefined" || word == "NaN" || word == "Infinity")
    return joined({quoted_word(word), " is JavaScript, not JSON. The closest JSON value is null."});
  SimilarNames similar(word);
  for (const std::string_view keyword : {"false", "true", "null"}) similar.consider(keyword);
  if (!similar.best().empty())
    return joined(
        {quoted_word(word), " is not a JSON keyword. Did you mean ", similar.best(), "?"});
  return joined(
      {quoted_word(word),
       " is not a JSON keyword (true, false or null). Strings must be in double quotes."});
}

}  // namespace tfpp::detail
