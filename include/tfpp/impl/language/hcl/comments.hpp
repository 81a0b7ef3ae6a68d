// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Comments on consecutive lines, or one comment at the end of a line.
struct CommentGroup {
  TextSpan span{};
  /// Whether code precedes it on its line.
  bool is_trailing = false;
  /// Whether a blank line comes between it and the next code.
  bool is_detached = false;
};

/// Returns the number of line breaks in `text`, counting no further than two.
constexpr int line_breaks_in(std::string_view text) noexcept {
  const std::size_t first = text.find('\n');
  return first == std::string_view::npos ? 0 : has_line_break(text.substr(first + 1)) ? 2 : 1;
}

/// Appends the groups of comments in the gap between two tokens.
inline void find_comment_groups(std::string_view text, TextSpan gap,
                                PlainArray<CommentGroup>& groups) {
  std::size_t attached = groups.size();
  bool is_trailing = gap.begin != 0;
  bool may_continue = false;
  for (bool is_first = true;; is_first = false) {
    const TextSpan comment = find_comment(text, gap);
    if (is_first && comment.begin == gap.end) return;
    const std::string_view between = TextSpan{gap.begin, comment.begin}.in(text);
    const int breaks = line_breaks_in(between);
    while (breaks == 2 && attached != groups.size()) groups[attached++].is_detached = true;
    if (comment.begin == gap.end) return;
    is_trailing = is_trailing && breaks == 0;
    const bool is_text = !comment.in(text).starts_with(value_comment_marker);
    if (may_continue && is_text && breaks < 2 && without_outer_space(between).empty()) {
      groups.back().span.end = comment.end;
    } else {
      groups.push_back({comment, is_trailing});
    }
    may_continue = is_text && !is_trailing;
    gap.begin = comment.end;
  }
}

/// Finds the comments in gaps that are passed in source order. Most gaps end before the next
/// character that could start a comment, and cost one comparison.
class CommentFinder {
 public:
  explicit CommentFinder(std::string_view text) noexcept
      : text_(text), hash_(text.find('#')), slash_(text.find('/')) {}

  [[nodiscard]] bool may_find_before(std::size_t end) const noexcept {
    return hash_ < end || slash_ < end;
  }

  void find(TextSpan gap, PlainArray<CommentGroup>& groups) {
    if (!may_find_before(gap.end)) return;
    if (hash_ < gap.begin) hash_ = text_.find('#', gap.begin);
    if (slash_ < gap.begin) slash_ = text_.find('/', gap.begin);
    if (gap.begin < gap.end && may_find_before(gap.end)) find_comment_groups(text_, gap, groups);
  }

 private:
  std::string_view text_;
  std::size_t hash_;
  std::size_t slash_;
};

/// Returns the comments in the text of an expression or template.
inline PlainArray<TextSpan> find_comments(std::string_view source, Lexer::Start start) {
  PlainArray<TextSpan> spans;
  if (!has_line_break(source) && source.find("/*") == std::string_view::npos) return spans;
  Lexer lexer(source, start);
  for (std::size_t done = 0;; done = lexer.token().end) {
    const Token token = lexer.next();
    for (TextSpan found; (found = find_comment(source, {done, token.begin})).begin != token.begin;
         done = found.end)
      spans.push_back(found);
    if (token.type == TokenType::line_comment) spans.push_back({token.begin, token.end});
    if (token.type == TokenType::end) return spans;
  }
}

/// Returns where the content of each `${` and `%{` begins.
inline PlainArray<std::size_t> sequence_starts(std::string_view source, Lexer::Start start) {
  PlainArray<std::size_t> starts;
  for (Lexer lexer(source, start); lexer.next().type != TokenType::end;) {
    const Token& token = lexer.token();
    if (token.type == TokenType::interpolation || token.type == TokenType::directive)
      starts.push_back(token.end);
  }
  return starts;
}

/// Copies each comment of `source`, a quoted string or a heredoc, to the start of the matching `${`
/// or `%{` in `printed`, which is the same template without comments. Returns the result.
inline std::string with_comments_of(std::string_view source, std::string_view printed) {
  const PlainArray<TextSpan> comments = find_comments(source, Lexer::Start::expression);
  if (comments.empty()) return std::string(printed);
  const PlainArray<std::size_t> from = sequence_starts(source, Lexer::Start::expression);
  const PlainArray<std::size_t> to = sequence_starts(printed, Lexer::Start::template_text);
  std::string out;
  std::size_t done = 0;
  const TextSpan* comment = comments.begin();
  for (std::size_t i = 0; i < to.size(); ++i) {
    out += printed.substr(done, to[i] - done);
    done = to[i];
    // The printer merges constant parts, so the last sequence takes all that remain.
    const bool is_last = i + 1 == to.size() || i + 1 >= from.size();
    for (; comment != comments.end() && (is_last || comment->begin < from[i + 1]); ++comment)
      out += comment->in(source);
  }
  return out.append(printed.substr(done));
}

/// Returns `comment`, a line that may start with `#`, with the marker of the comment `model`.
inline std::string with_marker_of(std::string_view model, std::string_view comment) {
  if (!model.starts_with("//") || !comment.starts_with('#') ||
      comment.starts_with(value_comment_marker))
    return std::string(comment);
  std::string out(comment.starts_with("##") ? "// " : "//");
  return out.append(comment.substr(1));
}

/// Appends the lines between `/*` and `*/`, without their indentation and leading stars.
inline void append_block_comment_lines(std::string& out, std::string_view inner) {
  if (inner.starts_with('*')) inner.remove_prefix(1);
  inner = without_outer_space(inner);
  do {
    std::string_view line = without_outer_space(take_line(inner));
    if (line == "*" || line.starts_with("* ")) line.remove_prefix(line.size() == 1 ? 1 : 2);
    out.append(line) += '\n';
  } while (!inner.empty());
}

/// Sets `out` to the lines of a group of comments, without their markers.
inline void read_comment_text(std::string& out, std::string_view text, TextSpan group) {
  out.clear();
  while (group.begin != group.end) {
    const TextSpan span = find_comment(text, group);
    group.begin = span.end;
    std::string_view comment = span.in(text);
    if (comment.starts_with("/*")) {
      append_block_comment_lines(out, comment.substr(2, comment.size() - 4));
    } else if (!comment.empty()) {
      comment.remove_prefix(comment[0] == '#' ? 1 : 2);
      comment = comment.substr(0, comment.find_last_not_of('\r') + 1);
      out.append(comment.substr(comment.starts_with(' ') ? 1 : 0)) += '\n';
    }
  }
  out.pop_back();
}

}  // namespace tfpp::detail
