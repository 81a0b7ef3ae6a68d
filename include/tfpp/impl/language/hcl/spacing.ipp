// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/grapheme_cluster.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>

namespace tfpp::detail {

TFPP_INLINE void Spacing::format(std::string_view text, std::string& out, const LineStyle& style) {
  start(text, style);
  while (read_group()) append_group(out, /*keeps_indentation=*/false);
}

TFPP_INLINE void Spacing::realign(std::string_view text, std::string& out,
                                  const PlainArray<std::size_t>& offsets) {
  start(text, {});
  out += text.substr(0, done_);
  const std::size_t* next = offsets.begin();
  for (std::size_t begin = done_; read_group(); begin = done_) {
    while (next != offsets.end() && *next < begin) ++next;
    // The line that ends a group is formatted only if it has changed itself.
    const Line last = lines_.back();
    const std::size_t* later = next;
    while (later != offsets.end() && *later <= last.begin) ++later;
    const bool includes_last = last.is_aligned() || (later != offsets.end() && *later < done_);
    const std::size_t end = includes_last ? done_ : last.begin;
    if (next != offsets.end() && *next <= end) {
      if (!includes_last) lines_.pop_back();
      append_group(out, /*keeps_indentation=*/true);
      begin = end;
    }
    out += TextSpan{begin, done_}.in(text);
  }
}

TFPP_INLINE void Spacing::start(std::string_view text, const LineStyle& style) {
  text_ = text;
  style_ = style;
  lexer_.start(text, Lexer::Start::expression);
  done_ = text::byte_order_mark_length(text);
  open_.clear();
}

TFPP_INLINE bool Spacing::read_group() {
  words_.clear();
  lines_.clear();
  while (done_ != text_.size() && (lines_.empty() || lines_.back().is_aligned())) read_line();
  align(&Line::equals);
  align(&Line::comment);
  return !lines_.empty();
}

TFPP_INLINE void Spacing::read_line() {
  Line line{.begin = done_, .first = words_.size()};
  Token token;
  do {
    token = lexer_.next();
    for (TextSpan comment;
         (comment = find_comment(text_, {done_, token.begin})).begin != token.begin;
         done_ = comment.end)
      add(line, TokenType::line_comment, comment);
    if (token.type != TokenType::end) add(line, token.type, {token.begin, token.end});
    final_spaces_ = token.type == TokenType::end ? token.begin - done_ : 0;
    done_ = token.end;
  } while (token.type != TokenType::end && token.type != TokenType::line_break &&
           token.type != TokenType::line_comment);
  line.last = words_.size();
  if (line.last - line.first > 1 && words_.back().type == TokenType::line_comment)
    line.comment = line.last - 1;
  std::size_t equals = line.first + 1;
  while (equals < line.last && words_[equals].type != TokenType::equals) ++equals;
  // A value that continues on the next line is not aligned.
  if (equals < line.last && opened_by(equals, TokenType::end) == 0) line.equals = equals;
  line.level = level_after(
      opened_by(line.first, line.equals == none ? TokenType::open_heredoc : TokenType::end));
  lines_.push_back(line);
}

TFPP_INLINE void Spacing::add(const Line& line, TokenType type, TextSpan span) {
  const std::size_t count = words_.size() - line.first;
  const TokenType earlier = count < 2 ? TokenType::end : words_[words_.size() - 2].type;
  words_.push_back({type, span, count != 0 && needs_space(earlier, words_.back(), type) ? 1U : 0U});
}

TFPP_INLINE int Spacing::opened_by(std::size_t first, TokenType stop) const noexcept {
  int sum = 0;
  for (; first != words_.size() && words_[first].type != stop; ++first)
    sum += nesting_change(words_[first].type);
  return sum;
}

TFPP_INLINE std::size_t Spacing::level_after(int opened) {
  for (; opened < 0 && !open_.empty(); ++opened)
    if (--open_.back() == 0) open_.pop_back();
  const std::size_t level = open_.size();
  if (opened > 0) open_.push_back(opened);
  return level;
}

TFPP_INLINE bool Spacing::needs_space(TokenType earlier, const Word& word,
                                      TokenType next) const noexcept {
  using enum TokenType;
  const TokenType type = word.type;
  if (next == line_break || next == comma || next == ellipsis || next == dot || type == dot)
    return false;
  if (next == literal || next == close_quote || next == close_heredoc || type == literal ||
      type == open_quote || type == open_heredoc)
    return false;
  switch (type) {
    case comma:
      return true;
    case exclamation:
      return false;
    case double_colon:
      return next != identifier;
    case minus:
      return !precedes_operand(earlier);
    case open_brace:
      return next != close_brace;
    case interpolation:
    case directive:
      return next == open_brace;
    case open_bracket:
    case open_parenthesis:
      return false;
    case identifier:
      if (next == open_parenthesis || next == double_colon) return false;
      if (earlier == identifier && word.span.in(text_) == "in") return true;
      break;
    default:
      break;
  }
  if (next == open_bracket)
    return type != identifier && type != number && nesting_change(type) == 0;
  if (next == sequence_end) return type == close_brace;
  return next != interpolation && next != directive && next != close_bracket &&
         next != close_parenthesis;
}

TFPP_INLINE bool Spacing::precedes_operand(TokenType type) noexcept {
  using enum TokenType;
  return (type >= plus && type <= exclamation) || type == end || type == open_parenthesis ||
         type == open_bracket || type == open_brace || type == equals || type == colon ||
         type == comma || type == question;
}

TFPP_INLINE void Spacing::align(std::size_t Line::* cell) {
  for (std::size_t first = 0, last = 0; first < lines_.size(); first = ++last) {
    std::size_t widest = 0;
    for (; last != lines_.size() && lines_[last].*cell != none; ++last) {
      const std::size_t own = words_[lines_[last].*cell].spaces =
          width(lines_[last], lines_[last].*cell);
      if (widest < own) widest = own;
    }
    for (; first != last; ++first) {
      std::size_t& spaces = words_[lines_[first].*cell].spaces;
      spaces = widest - spaces + 1;
    }
  }
}

TFPP_INLINE std::size_t Spacing::width(const Line& line, std::size_t end) const noexcept {
  std::size_t columns = line.level * style_.indent.size();
  for (std::size_t i = line.first; i != end; ++i) {
    const std::string_view word = words_[i].span.in(text_);
    columns += words_[i].spaces;
    for (std::size_t at = 0; at < word.size(); at += text::cluster_size(word, at)) ++columns;
  }
  return columns;
}

TFPP_INLINE void Spacing::append_group(std::string& out, bool keeps_indentation) const {
  for (const Line& line : lines_) {
    if (line.first == line.last) break;
    if (keeps_indentation) {
      out += TextSpan{line.begin, words_[line.first].span.begin}.in(text_);
    } else if (words_[line.first].type != TokenType::line_break) {
      out += style_.margin;
      for (std::size_t level = 0; level < line.level; ++level) out += style_.indent;
    }
    for (std::size_t i = line.first; i != line.last; ++i)
      out.append(words_[i].spaces, ' ').append(words_[i].span.in(text_));
    if (style_.adds_carriage_returns && out.ends_with('\n') && !out.ends_with("\r\n"))
      out.insert(out.size() - 1, 1, '\r');
  }
  if (!keeps_indentation) out.append(final_spaces_, ' ');
}

}  // namespace tfpp::detail
