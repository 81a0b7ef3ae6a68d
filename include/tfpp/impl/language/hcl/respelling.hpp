// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A handler for `BodyParser` that replaces the outdated spellings that `terraform fmt` replaces:
/// unquoted labels, `"${x}"` around a whole value, and the types of Terraform 0.11.
class Respelling {
 public:
  explicit Respelling(std::string_view text) noexcept : text_(text), out_(text) {}

  void open_block(const HclBlockHead& head) {
    if (depth_++ == 0) top_ = grammar::find_block(grammar::module_file, head.type.in(text_));
    if (head.labels.empty()) return;
    std::string labels;
    for (const HclBlockHead::Label& label : head.labels)
      text::append_quoted(labels, label.text.text());
    out_.replace(head.type.end, head.labels.back().span.end, labels);
  }
  void close_block(std::size_t /*end*/) noexcept { --depth_; }

  void argument(const HclArgument& argument) {
    const SyntaxNode root = argument.tree.root();
    const TextSpan span = argument.extent(root).outer;
    const bool is_type =
        depth_ == 1 && top_ == grammar::variable_block &&
        grammar::reading_of(*top_, argument.name.in(text_)) == grammar::Reading::type_expression;
    if (is_type) {
      out_.replace(span.begin, span.end, modern_type(span.in(text_)));
    } else if (span.in(text_).starts_with("\"${")) {
      unwrap(span);
    }
  }

  /// Returns the whole text with its replacements.
  [[nodiscard]] std::string take() && {
    return std::move(out_).result().value_or(std::string(text_));
  }

 private:
  void unwrap(TextSpan span) {
    const std::string_view value = span.in(text_);
    Lexer lexer(value, Lexer::Start::expression);
    lexer.next();
    TextSpan inner{lexer.next().end, 0};
    for (int open = 1; (open += nesting_change(lexer.next().type)) != 0;) {
    }
    inner.end = lexer.token().begin;
    if (lexer.token().end + 1 != value.size()) return;

    std::string_view expression = without_outer_space(inner.in(value));
    bool is_tall = false;
    Token last;
    for (lexer.start(expression, Lexer::Start::expression); lexer.next().type != TokenType::end;
         last = lexer.token())
      is_tall = is_tall || lexer.token().type == TokenType::line_break;
    if (ends_in_line_comment(expression, last.end)) {
      // The line break is part of the comment.
      const auto begin = static_cast<std::size_t>(expression.data() - value.data());
      expression = value.substr(begin, value.find('\n', begin + expression.size()) + 1 - begin);
    }
    const bool needs_parentheses =
        is_tall && !(expression.starts_with('(') && expression.ends_with(')'));
    const std::string result =
        needs_parentheses ? joined({"(", expression, ")"}) : std::string(expression);
    // In these rare cases, `terraform fmt` breaks the file.
    if (!stays_one_value(result, text_.substr(span.end)) || last.type == TokenType::literal) return;
    out_.replace(span.begin, span.end, result);
  }

  /// @param at the end of the last token
  static bool ends_in_line_comment(std::string_view expression, std::size_t at) noexcept {
    for (TextSpan comment; at != expression.size(); at = comment.end) {
      comment = find_comment(expression, {at, expression.size()});
      if (comment.begin != comment.end && !comment.in(expression).starts_with("/*")) return true;
    }
    return false;
  }

  /// Returns whether nothing in `value` ends its argument early, if `rest` follows it.
  static bool stays_one_value(std::string_view value, std::string_view rest) {
    Lexer lexer(value, Lexer::Start::expression);
    for (int open = 0; lexer.next().type != TokenType::end;) {
      const TokenType type = lexer.token().type;
      open += nesting_change(type);
      if (open != 0) continue;
      if (type == TokenType::line_break || type == TokenType::open_heredoc) return false;
      if (type == TokenType::line_comment)
        return lexer.token().end == value.size() && without_outer_space(take_line(rest)).empty();
    }
    return true;
  }

  std::string_view text_;
  text::ReplacedSpans out_;
  std::size_t depth_ = 0;
  /// The row of the enclosing top-level block, or null.
  const grammar::BlockType* top_ = nullptr;
};

}  // namespace tfpp::detail
