// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/lexer.hpp>

#include <cstddef>
#include <string_view>

/// Small questions about text in native syntax.
namespace tfpp::detail {

/// The byte range [begin, end) of a text.
struct TextSpan {
  std::size_t begin = 0;
  std::size_t end = 0;

  [[nodiscard]] constexpr std::string_view in(std::string_view text) const noexcept {
    return {text.data() + begin, end - begin};
  }
};

/// Starts a comment that holds a value, which only JSON has. A text comment has a space after `#`.
inline constexpr std::string_view value_comment_marker = "#tfpp:value ";

/// Returns 1 for a token that opens a bracket or template sequence, -1 for one that closes it, and
/// otherwise 0.
constexpr int nesting_change(TokenType type) noexcept {
  using enum TokenType;
  if (type == open_parenthesis || type == open_bracket || type == open_brace ||
      type == interpolation || type == directive)
    return 1;
  return type == close_parenthesis || type == close_bracket || type == close_brace ||
                 type == sequence_end
             ? -1
             : 0;
}

/// Returns whether `source` would start a for expression after an opening bracket or brace.
constexpr bool starts_with_for(std::string_view source) noexcept {
  return source.starts_with("for") && text::identifier_length(source) == 3;
}

constexpr bool has_line_break(std::string_view text) noexcept {
  return text.find('\n') != std::string_view::npos;
}

/// Returns whether an expression may have line breaks or comments, which printing it would lose.
constexpr bool has_layout(std::string_view expression) noexcept {
  return has_line_break(expression) || expression.find("/*") != std::string_view::npos;
}

/// Returns whether `source` has parentheses that `printed`, another spelling of it, lacks.
constexpr bool has_more_parentheses(std::string_view source, std::string_view printed) noexcept {
  std::size_t count = 0;
  for (const char c : source)
    if (c == '(') ++count;
  for (const char c : printed)
    if (c == '(' && count != 0) --count;
  return count != 0;
}

constexpr std::string_view without_outer_space(std::string_view text) noexcept {
  constexpr std::string_view space = " \t\r\n";
  text = text.substr(0, text.find_last_not_of(space) + 1);
  return text.empty() ? text : text.substr(text.find_first_not_of(space));
}

/// Removes the first line from `text` and returns it, without its line feed.
constexpr std::string_view take_line(std::string_view& text) noexcept {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(line.size() == text.size() ? line.size() : line.size() + 1);
  return line;
}

/// Returns whether an interpolation or a directive of a template has a comment.
inline bool has_comment_inside(std::string_view text) {
  if (text.find_first_of("#/", text.find('{')) == std::string_view::npos) return false;
  Lexer lexer(text, Lexer::Start::template_text);
  for (std::size_t done = 0; lexer.next().type != TokenType::end; done = lexer.token().end) {
    const Token& token = lexer.token();
    if (token.type == TokenType::line_comment ||
        text.substr(done, token.begin - done).find('/') != std::string_view::npos)
      return true;
  }
  return false;
}

/// Appends one line of text as a comment.
template <class Text>
void append_comment_line(Text& out, std::string_view line) {
  out.append(std::string_view(line.empty() || line[0] == '#' ? "#" : "# "));
  // A final carriage return would become part of the line ending.
  out.append(line.substr(0, line.find_last_not_of('\r') + 1));
}

/// Returns whether an expression can be the value of an argument without parentheses: its line
/// breaks are inside brackets, and it neither starts with a comment nor ends with one or in a
/// heredoc.
constexpr bool is_self_contained(std::string_view expression) {
  Lexer lexer(expression, Lexer::Start::expression);
  Token last;
  for (int open = 0; lexer.next().type != TokenType::end; last = lexer.token()) {
    const TokenType type = lexer.token().type;
    open += nesting_change(type);
    if (open == 0 && (type == TokenType::line_break || type == TokenType::line_comment ||
                      type == TokenType::open_heredoc))
      return false;
  }
  return last.end == expression.size() && !expression.starts_with('/');
}

/// Returns the first comment in `gap`, or an empty span at the end of the gap. The gap must not
/// contain strings. A line comment excludes its line break.
constexpr TextSpan find_comment(std::string_view text, TextSpan gap) noexcept {
  for (std::size_t at = gap.begin; at < gap.end; ++at) {
    if (text[at] != '#' && text[at] != '/') continue;
    const std::string_view rest = TextSpan{at, gap.end}.in(text);
    if (rest.starts_with("/*")) {
      const std::size_t close = rest.find("*/", 2);
      if (close == std::string_view::npos) break;
      return {at, at + close + 2};
    }
    if (rest[0] == '/' && !rest.starts_with("//")) continue;
    const std::string_view line = rest.substr(0, rest.find('\n'));
    return {at, at + line.size() - (line.ends_with('\r') ? 1 : 0)};
  }
  return {gap.end, gap.end};
}

/// Returns whether an expression contains a comment.
constexpr bool has_comment(std::string_view expression) {
  Lexer lexer(expression, Lexer::Start::expression);
  for (std::size_t done = 0;; done = lexer.token().end) {
    const Token token = lexer.next();
    if (token.type == TokenType::line_comment ||
        find_comment(expression, {done, token.begin}).begin != token.begin)
      return true;
    if (token.type == TokenType::end) return false;
  }
}

}  // namespace tfpp::detail
