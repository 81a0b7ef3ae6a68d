// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/rewrite/changed_names.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The source of an expression, with the places of its nodes, commas and comments.
class ExpressionText {
 public:
  /// A member of an object, an element of a tuple, or an argument of a call.
  struct Element {
    /// The key, or else the value.
    SyntaxNode first;
    SyntaxNode value;
    /// Its text, with any parentheses.
    TextSpan span;
    /// Where its comma ends, or `span.end` if it has none.
    std::size_t end;
  };

  /// What stands between the brackets of an object, a tuple or a call.
  struct Elements {
    TextSpan inside{};
    std::vector<Element> all{};

    /// Returns the gap before the element `index`, or for the last index, the closing bracket.
    [[nodiscard]] TextSpan gap(std::size_t index) const {
      return {index == 0 ? inside.begin : all[index - 1].end,
              index == all.size() ? inside.end : all[index].span.begin};
    }
  };

  /// A heredoc needs the line break that this adds.
  explicit ExpressionText(std::string_view text)
      : source_(joined({text, "\n"})), parsed_(parse_expression(source_)) {
    if (!parsed_.ok()) return;
    for (const TextSpan span : find_comments(source_, Lexer::Start::expression))
      comments_.push_back(find_comment(source_, span));
  }

  [[nodiscard]] bool ok() const noexcept { return parsed_.ok(); }
  [[nodiscard]] std::string_view source() const noexcept { return source_; }
  [[nodiscard]] const SyntaxTree& tree() const noexcept { return parsed_.tree(); }

  static TextSpan span_of(const SyntaxNode& node) {
    return {node.begin_offset(), node.end_offset()};
  }
  [[nodiscard]] std::string_view source_of(const SyntaxNode& node) const {
    return span_of(node).in(source_);
  }

  /// Returns a node on one line, and without comments.
  [[nodiscard]] std::string printed(const SyntaxNode& node) const {
    text::ShortText out;
    SyntaxPrinter<text::ShortText>(out, tree()).print(node);
    return std::string(out.view());
  }
  /// Returns a string without its quotes, and with its line breaks.
  [[nodiscard]] std::string printed_template(const SyntaxNode& node) const {
    text::ShortText out;
    SyntaxPrinter<text::ShortText>(out, tree()).print_template(node);
    return std::string(out.view());
  }

  // Lines.

  [[nodiscard]] std::size_t line_begin(std::size_t at) const noexcept {
    return source().substr(0, at).rfind('\n') + 1;
  }
  /// Returns the start of the line after the one whose text ends at `end`.
  [[nodiscard]] std::size_t next_line(std::size_t end) const noexcept {
    return source_.find('\n', end - 1) + 1;
  }
  /// Returns false on the first line, because the name of the argument starts that.
  [[nodiscard]] bool starts_line(std::size_t at) const noexcept {
    const std::size_t before = source().substr(0, at).find_last_not_of(" \t");
    return before != std::string_view::npos && source_[before] == '\n';
  }

  // Comments.

  /// The comments between two tokens.
  struct Comments {
    /// Those on the line of the first token.
    std::vector<TextSpan> trailing{};
    std::vector<TextSpan> above{};
  };

  [[nodiscard]] Comments comments_in(TextSpan gap) const {
    Comments out;
    for (auto at = std::ranges::lower_bound(comments_, gap.begin, {}, &TextSpan::begin);
         at != comments_.end() && at->begin < gap.end; ++at) {
      const bool is_trailing = out.above.empty() && !starts_line(at->begin);
      (is_trailing ? out.trailing : out.above).push_back(*at);
    }
    return out;
  }

  /// Returns the lines of comments without their markers, each with a line break.
  [[nodiscard]] std::string text_of(const std::vector<TextSpan>& comments) const {
    std::string all;
    std::string lines;
    for (const TextSpan comment : comments) {
      read_comment_text(lines, source_, comment);
      all.append(without_outer_space(lines)) += '\n';
    }
    return all;
  }

  [[nodiscard]] const std::vector<TextSpan>& comments() const noexcept { return comments_; }

  /// Describes the comments with their neighbors. Two spellings of one expression have the same
  /// result if each comment belongs to the same node in both.
  [[nodiscard]] std::string placed_comments() const {
    if (comments_.empty()) return {};
    std::vector<std::size_t> begins;
    std::vector<std::size_t> ends;
    std::vector<SyntaxNode> strings;
    for (const SyntaxNode& node : nodes_of(tree())) {
      begins.push_back(node.begin_offset());
      ends.push_back(node.end_offset());
      if (node.kind() == SyntaxKind::text) strings.push_back(node);
    }
    std::ranges::sort(begins);
    std::ranges::sort(ends);
    std::string out;
    std::string previous;
    for (const TextSpan comment : comments_) {
      std::string place = joined({std::to_string(count_up_to(begins, comment.begin)), " ",
                                  std::to_string(count_up_to(ends, comment.begin)),
                                  starts_line(comment.begin) ? " above " : " after "});
      // Members can have changed places in an object that is equal all the same.
      const auto next =
          std::ranges::lower_bound(strings, comment.begin, {}, &SyntaxNode::begin_offset);
      if (next != strings.end()) place.append(next->text().substr(0, longest_neighbor));
      if (place != previous) out.append(place) += '\0';
      previous = place;
      out += text_of({comment});
    }
    return out;
  }

  // Elements.

  [[nodiscard]] Elements elements_of(const SyntaxNode& container) {
    if (words_.empty()) read_words();
    std::size_t at = first_word_from(container.begin_offset());
    if (container.kind() == SyntaxKind::call) {
      while (words_[at].type != TokenType::identifier) ++at;
    }
    while (words_[at].type != opening_bracket_of(container)) ++at;
    Elements out{{words_[at].span.end, words_[words_[at].last].span.begin}};
    ++at;
    for (auto child = container.begin(); child != container.end(); ++child) {
      const SyntaxNode first = *child;
      if (container.kind() == SyntaxKind::object) ++child;
      const SyntaxNode value = *child;
      TextSpan span{words_[at].span.begin, 0};
      for (; span.end < value.end_offset() && words_[at].span.begin < out.inside.end; ++at) {
        at = words_[at].last;
        span.end = words_[at].span.end;
      }
      std::size_t end = span.end;
      if (words_[at].type == TokenType::comma) end = words_[at++].span.end;
      out.all.push_back({first, value, span, end});
    }
    return out;
  }

 private:
  static constexpr std::size_t longest_neighbor = 64;

  /// A token other than a line break or a comment.
  struct Word {
    TokenType type;
    TextSpan span;
    /// The index of the word that closes it, or its own.
    std::size_t last;
  };

  static std::ptrdiff_t count_up_to(const std::vector<std::size_t>& offsets, std::size_t at) {
    return std::ranges::upper_bound(offsets, at) - offsets.begin();
  }

  static TokenType opening_bracket_of(const SyntaxNode& container) noexcept {
    if (container.kind() == SyntaxKind::call) return TokenType::open_parenthesis;
    return container.kind() == SyntaxKind::tuple ? TokenType::open_bracket : TokenType::open_brace;
  }

  void read_words() {
    using enum TokenType;
    std::vector<std::size_t> open;
    for (Lexer lexer(source_, Lexer::Start::expression); lexer.next().type != end;) {
      const Token& token = lexer.token();
      if (token.type == line_break || token.type == line_comment) continue;
      const int change = nesting_change(token.type);
      if (change > 0 || token.type == open_quote || token.type == open_heredoc) {
        open.push_back(words_.size());
      } else if (change < 0 || token.type == close_quote || token.type == close_heredoc) {
        words_[open.back()].last = words_.size();
        open.pop_back();
      }
      words_.push_back({token.type, {token.begin, token.end}, words_.size()});
    }
  }

  [[nodiscard]] std::size_t first_word_from(std::size_t offset) const {
    const auto begin_of = [](const Word& word) { return word.span.begin; };
    return static_cast<std::size_t>(std::ranges::lower_bound(words_, offset, {}, begin_of) -
                                    words_.begin());
  }

  std::string source_;
  ParsedSyntax parsed_;
  std::vector<TextSpan> comments_{};
  std::vector<Word> words_{};
};

/// One change of an expression's source.
struct ExpressionEdit {
  enum class Kind : std::uint8_t {
    in_place,
    /// The lines around it are aligned again.
    realigning,
    /// It adds or removes whole lines, which may have blank ones around them.
    lines,
  };

  TextSpan span{};
  std::string text{};
  Kind kind = Kind::in_place;
};
using ExpressionEdits = std::vector<ExpressionEdit>;

}  // namespace tfpp::detail
