// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_names.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Lays out C++ expressions. A piece of code is a string whose lines are indented relative to its
/// first.
namespace tfpp {
inline namespace v1 {
namespace detail::cpp {

using Pieces = std::vector<std::string>;

/// Longer pieces are broken into lines. The rest of a line is left for indentation.
inline constexpr std::size_t widest_piece = 76;

/// Deeper values and blocks are not indented level by level, which would take cubic time.
inline constexpr std::size_t deepest_indented = 16;

/// Indents all lines but the first.
inline std::string indented(std::string_view code, std::size_t spaces = 4) {
  std::string out;
  for (std::size_t i = 0; i < code.size(); ++i) {
    out += code[i];
    if (code[i] == '\n' && i + 1 != code.size() && code[i + 1] != '\n') out.append(spaces, ' ');
  }
  return out;
}

inline std::string separated(const Pieces& pieces, std::string_view separator) {
  std::string out;
  for (const std::string& piece : pieces)
    out.append(&piece == pieces.data() ? "" : separator).append(piece);
  return out;
}

/// Returns a list in brackets. A long last item continues the first line, as a lambda would.
inline std::string bracketed(std::string_view open, const Pieces& items, std::string_view close) {
  std::string flat = joined({open, separated(items, ", "), close});
  const std::size_t first_line = (std::min)(flat.find('\n'), flat.size());
  const bool is_call = close != "}";
  const bool hangs =
      items.empty() || (is_call && first_line >= flat.size() - close.size() - items.back().size() &&
                        !items.back().starts_with('"'));
  if (first_line <= widest_piece && (first_line == flat.size() || hangs)) return flat;
  return joined({open, indented('\n' + separated(items, ",\n")), is_call ? "" : ",\n", close});
}

inline std::string called(std::string_view function, const Pieces& arguments) {
  return bracketed(joined({function, "("}), arguments, ")");
}

/// Returns `head` followed by calls that start with a dot.
inline std::string chained(const std::string& head, const Pieces& calls) {
  std::string flat = head + separated(calls, "");
  if (calls.empty() || (flat.size() <= widest_piece && !has_line_break(flat))) return flat;
  return head + indented('\n' + separated(calls, "\n"));
}

/// Returns whether a raw string literal can hold `text` without a warning from the compiler.
inline bool is_printable(std::string_view text) {
  return std::ranges::all_of(
      text, [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\t'; });
}

inline std::string raw_literal(std::string_view text) {
  std::string mark;
  for (int number = 1; text.find(joined({")", mark, "\""})) != std::string_view::npos; ++number)
    mark = joined({"tf", std::to_string(number)});
  return joined({"R\"", mark, "(", text, ")", mark, "\""});
}

/// Returns a string literal, with one line of code for each line of text.
inline std::string literal(std::string_view text) {
  if (text.find('\0') != std::string_view::npos)
    return called("std::string_view", {string_literal(text), std::to_string(text.size())});
  if (!has_line_break(text) && text.find_first_of("\"\\") != std::string_view::npos &&
      is_printable(text))
    return raw_literal(text);
  Pieces lines;
  do {
    const std::string_view line = text.substr(0, (std::min)(text.find('\n'), text.size()) + 1);
    // Compilers warn about the bidirectional controls, which start with this byte.
    lines.push_back(
        string_literal(line, /*keeps_unicode=*/line.find('\xE2') == std::string_view::npos));
    text.remove_prefix(line.size());
  } while (!text.empty());
  return separated(lines, "\n");
}

/// Returns a literal for native syntax, where added indentation does no harm outside heredocs.
inline std::string source_literal(std::string_view source) {
  return has_line_break(source) && is_printable(source) &&
                 source.find("<<") == std::string_view::npos
             ? raw_literal(source)
             : literal(source);
}

/// Returns an integer as such, and any other number in a form that keeps its digits.
inline std::string number_literal(std::string_view digits) {
  const bool is_integer =
      digits.size() < 19 && digits.find_first_of(".eE") == std::string_view::npos && digits != "-0";
  return is_integer ? std::string(digits) : called("number", {literal(digits)});
}

}  // namespace detail::cpp
}  // namespace v1
}  // namespace tfpp
