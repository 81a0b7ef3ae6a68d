// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/tools/convert/cpp_layout.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Builds C++ expressions. A piece of code is a string with marks where lines may break.
namespace tfpp::detail::cpp {

using Pieces = std::vector<std::string>;

/// A shorter literal is never split, nor moved away from its function.
inline constexpr std::size_t short_text = 40;

inline std::string separated(const Pieces& pieces, std::string_view separator) {
  std::string out;
  for (const std::string& piece : pieces)
    out.append(&piece == pieces.data() ? "" : separator).append(piece);
  return out;
}

inline std::string group_of(std::string_view code, Mark opening = open_group) {
  return char{opening} + std::string(code) + char{close_group};
}

/// Returns the code with a mark that lets it start on the current line. Text gets its own line.
inline std::string hanging(const std::string& code) {
  return code.starts_with(char{open_text}) ? code : char{hang} + code;
}

/// Returns `head`, a space and `rest`, which moves to the next line if it must.
inline std::string followed(std::string_view head, const std::string& rest) {
  return std::string(head) + group_of(char{space_or_break} + hanging(rest));
}

/// Returns a list in brackets. The last argument of a call may continue the first line.
inline std::string bracketed(std::string_view open, Pieces items, std::string_view close) {
  if (items.empty() ||
      (items.size() == 1 && items[0].size() <= short_text && !has_line_break(items[0])))
    return joined({open, separated(items, ""), close});
  if (close != "}") items.back() = hanging(items.back());
  return joined({open,
                 group_of(char{break_point} + separated(items, std::string{',', space_or_break})),
                 close});
}

inline std::string called(std::string_view function, Pieces arguments) {
  return bracketed(joined({function, "("}), std::move(arguments), ")");
}

/// Returns a call whose first argument is a name, which stays on the line of the function.
inline std::string called_with_name(std::string_view function, std::string_view name,
                                    const std::string& value) {
  return followed(joined({function, "(", name, ","}), value) + ')';
}

/// Returns a member of a braced object.
inline std::string entry_of(std::string_view key, const std::string& value) {
  return followed(joined({"{", key, ","}), value) + '}';
}

/// Returns whether `code` has a break of its own, outside all groups.
inline bool is_chain(std::string_view code) {
  int depth = 0;
  return std::ranges::any_of(code, [&](char c) {
    depth += c == open_group || c == open_text ? 1 : c == close_group ? -1 : 0;
    return depth == 0 && (c == '\n' || c == break_point);
  });
}

/// Returns `head` followed by calls that start with a dot.
inline std::string chained(const std::string& head, const Pieces& calls) {
  if (calls.empty()) return head;
  const std::string point(1, break_point);
  const bool hangs = calls.size() == 1 && head.size() < 12 && !is_chain(calls[0]);
  return group_of(head + point + (hangs ? hanging(calls[0]) : separated(calls, point)));
}

/// Returns whether a raw string literal can hold `text` without a warning from the compiler.
inline bool is_printable(std::string_view text) {
  return std::ranges::all_of(
      text, [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\t'; });
}

inline std::string raw_literal(std::string_view text) {
  std::string mark;
  for (int number = 1; text.contains(joined({")", mark, "\""})); ++number)
    mark = joined({"tf", std::to_string(number)});
  return joined({"R\"", mark, "(", text, ")", mark, "\""});
}

/// Returns the literal for one line of text, which may be split between words, and in long
/// words other than URLs.
inline std::string line_literal(std::string_view text, bool is_raw) {
  bool keeps_unicode = true;
  for (std::size_t i = 0; i < text.size(); ++i)
    keeps_unicode = keeps_unicode && !starts_with_direction_mark(text.substr(i));
  if (text.size() <= short_text)
    return is_raw ? raw_literal(text) : string_literal(text, keeps_unicode);
  std::string out;
  while (!text.empty()) {
    std::size_t size = (std::min)(text.find_first_not_of(" \n", text.find(' ')), text.size());
    const bool is_url = text.substr(0, size).contains("://");
    if (size > 60 && !is_url)
      size = (std::min)(text.find_first_of("/,:-_&", 8), std::size_t{40}) + 1;
    while (size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0) == 0x80) ++size;
    // A split must not hide a trigraph from the escapes.
    while (size < text.size() && text[size] == '?') ++size;
    const std::string word = string_literal(text.substr(0, size), keeps_unicode);
    if (!out.empty()) out += char{is_raw ? split_raw_text : split_text};
    out += is_raw ? text.substr(0, size) : std::string_view(word).substr(1, word.size() - 2);
    text.remove_prefix(size);
  }
  return is_raw ? joined({"R\"(", out, ")\""}) : joined({"\"", out, "\""});
}

/// Returns a string literal, with at least one line of code for each line of text.
inline std::string literal(std::string_view text) {
  if (text.contains('\0'))
    return called("std::string_view", {string_literal(text), std::to_string(text.size())});
  const bool is_short = text.size() <= short_text && !has_line_break(text);
  const bool is_raw = !has_line_break(text) && is_printable(text) &&
                      text.find_first_of("\"\\") != std::string_view::npos &&
                      (is_short || !text.contains(")\""));
  Pieces lines;
  do {
    const std::string_view line = text.substr(0, (std::min)(text.find('\n'), text.size()) + 1);
    lines.push_back(line_literal(line, is_raw));
    text.remove_prefix(line.size());
  } while (!text.empty());
  return is_short ? lines[0] : group_of(separated(lines, "\n"), open_text);
}

/// Returns a literal for native syntax, where added indentation does no harm outside heredocs.
inline std::string source_literal(std::string_view source) {
  std::size_t longest = 0;
  for (const std::string_view line : text::lines_of(source))
    longest = (std::max)(longest, text::without_newline(line).size());
  return has_line_break(source) && is_printable(source) && longest <= 72 && !source.contains("<<")
             ? group_of(raw_literal(source), open_text)
             : literal(source);
}

/// Returns an integer as such, and any other number in a form that keeps its digits.
inline std::string number_literal(std::string_view digits) {
  const bool is_integer =
      digits.size() < 19 && digits.find_first_of(".eE") == std::string_view::npos && digits != "-0";
  return is_integer ? std::string(digits) : called("number", {literal(digits)});
}

}  // namespace tfpp::detail::cpp
