// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Returns the number of code points in `text`.
constexpr std::size_t column_count(std::string_view text) noexcept {
  std::size_t count = 0;
  for (const char c : text) count += (static_cast<unsigned char>(c) & 0xC0U) != 0x80U ? 1U : 0U;
  return count;
}

/// The words of a valid expression on one line, with their columns and the brackets that they form.
/// A quoted string is one word, whatever it interpolates. The last word has the type `end`.
class Outline {
 public:
  /// What a word opens. Parentheses belong to a call, or enclose one expression.
  enum class Group : std::uint8_t { none, index, parentheses, tuple, object, loop };

  struct Word {
    TokenType type = TokenType::end;
    Group group = Group::none;
    /// Whether the group is or contains a `for` expression, or a tuple or object that is not empty.
    bool has_collection = false;
    TextSpan span{};
    /// The columns before the word and after it.
    std::size_t left = 0;
    std::size_t right = 0;
    /// The word that closes the group, or else this word.
    std::size_t close = 0;
  };

  explicit Outline(std::string_view text) : text_(text) {
    Lexer lexer(text, Lexer::Start::expression);
    do {
      const Token token = lexer.next();
      if (token.type == TokenType::open_quote) skip_string(lexer);
      add(token.type, {token.begin, lexer.token().end});
    } while (words_.back().type != TokenType::end);
  }

  [[nodiscard]] const Word& operator[](std::size_t at) const noexcept { return words_[at]; }
  /// Returns the number of words before the last.
  [[nodiscard]] std::size_t size() const noexcept { return words_.size() - 1; }

  /// Returns the word after `at` and the group that it opens.
  [[nodiscard]] std::size_t after(std::size_t at) const noexcept { return words_[at].close + 1; }

  /// Returns the columns that the words [first, last) take.
  [[nodiscard]] std::size_t width(std::size_t first, std::size_t last) const noexcept {
    return first == last ? 0 : words_[last - 1].right - words_[first].left;
  }

  /// Returns the first word of a `type` that is outside all groups, or `last`.
  [[nodiscard]] std::size_t find(TokenType type, std::size_t first,
                                 std::size_t last) const noexcept {
    while (first != last && words_[first].type != type) first = after(first);
    return first;
  }

  /// Returns the colon of the `for` expression that starts with the bracket `open`.
  [[nodiscard]] std::size_t loop_colon(std::size_t open) const noexcept {
    std::size_t at = open + 1;
    for (int conditionals = 0; at != words_[open].close; at = after(at)) {
      if (words_[at].type == TokenType::question) ++conditionals;
      if (words_[at].type == TokenType::colon && conditionals-- == 0) break;
    }
    return at;
  }

  /// Returns the keyword `if` of a `for` expression, or `last`.
  [[nodiscard]] std::size_t loop_condition(std::size_t first, std::size_t last) const noexcept {
    while (first != last && (!is_name(first, "if") || !ends_operand(first - 1)))
      first = after(first);
    return first;
  }

 private:
  static void skip_string(Lexer& lexer) {
    for (int open = 1; open != 0 && lexer.next().type != TokenType::end;) {
      if (lexer.token().type == TokenType::open_quote) ++open;
      if (lexer.token().type == TokenType::close_quote) --open;
    }
  }

  void add(TokenType type, TextSpan span) {
    const std::size_t at = words_.size();
    const Word last = at == 0 ? Word() : words_.back();
    const std::size_t left = last.right + (span.begin - last.span.end);
    words_.push_back({.type = type,
                      .span = span,
                      .left = left,
                      .right = left + column_count(span.in(text_)),
                      .close = at});
    if ((last.group == Group::tuple || last.group == Group::object) && is_name(at, "for"))
      words_[at - 1].group = Group::loop;
    if (nesting_change(type) > 0) {
      words_[at].group = group_of(at);
      open_.push_back(at);
    } else if (nesting_change(type) < 0 && !open_.empty()) {
      close_group(at);
    }
  }

  void close_group(std::size_t at) {
    Word& open = words_[open_.back()];
    open.close = at;
    if (open.group != Group::parentheses)
      open.has_collection = open.group != Group::index && at != open_.back() + 1;
    open_.pop_back();
    if (open.has_collection && !open_.empty()) words_[open_.back()].has_collection = true;
  }

  [[nodiscard]] Group group_of(std::size_t at) const noexcept {
    if (words_[at].type == TokenType::open_parenthesis) return Group::parentheses;
    if (words_[at].type == TokenType::open_brace) return Group::object;
    return at != 0 && ends_operand(at - 1) && !starts_loop_collection(at) ? Group::index
                                                                          : Group::tuple;
  }

  /// Returns whether the word `at` directly follows `for x in` or `for x, y in`.
  [[nodiscard]] bool starts_loop_collection(std::size_t at) const noexcept {
    if (open_.empty()) return false;
    const std::size_t open = open_[open_.size() - 1];
    return words_[open].group == Group::loop && at > open + 3 &&
           at == open + (words_[open + 3].type == TokenType::comma ? 6 : 4);
  }

  /// Keywords count too, because they are valid names.
  [[nodiscard]] bool ends_operand(std::size_t at) const noexcept {
    using enum TokenType;
    const TokenType type = words_[at].type;
    if (type == star) return at != 0 && words_[at - 1].type == dot;
    return type == identifier || type == number || type == open_quote || type == ellipsis ||
           nesting_change(type) < 0;
  }

  [[nodiscard]] bool is_name(std::size_t at, std::string_view name) const noexcept {
    return words_[at].span.in(text_) == name;
  }

  std::string_view text_;
  PlainArray<Word> words_{};
  /// The groups that are not closed yet.
  PlainArray<std::size_t> open_{};
};

}  // namespace tfpp::detail
