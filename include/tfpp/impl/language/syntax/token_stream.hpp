// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Returns a pseudo-token that marks a source range for an error.
constexpr Token token_range(std::size_t begin, std::size_t size) noexcept {
  return {TokenType::end, false, begin, begin + size};
}

/// The parser's position in the source: one token of lookahead, the nesting depth, the errors so
/// far, and the recovery from them. It builds no tree.
class TokenStream {
 public:
  /// The maximum nesting depth of brackets, templates and conditionals. Prevents stack overflow.
  static constexpr std::size_t max_depth = 256;
  static constexpr std::size_t max_problems = 20;

  /// Returns the syntax errors in source order.
  [[nodiscard]] constexpr PlainArray<SyntaxProblem>& problems() noexcept { return problems_; }

  constexpr void start(std::string_view input, Lexer::Start mode) {
    source_ = input;
    lexer_.start(input, mode);

    line_breaks_count_ = recovering_ = false;
    last_end_ = depth_ = last_failure_ = 0;
    problems_.clear();
    fetch();
  }

  // ---- Tokens

  /// Returns the type of the token that `peek` returns.
  [[nodiscard]] constexpr TokenType type() const noexcept {
    return has_line_break_ && line_breaks_count_ ? TokenType::line_break : lexer_.token().type;
  }

  /// Returns the next token, which is a line break only where line breaks are significant.
  [[nodiscard]] constexpr const Token& peek() const noexcept {
    return has_line_break_ && line_breaks_count_ ? line_break_ : lexer_.token();
  }

  /// Returns the next token that is not a line break.
  [[nodiscard]] constexpr const Token& token() const noexcept { return lexer_.token(); }

  constexpr Token read() {
    const Token next = peek();
    if (has_line_break_ && line_breaks_count_) {
      has_line_break_ = false;
    } else {
      fetch();
    }
    last_end_ = next.end;
    return next;
  }

  [[nodiscard]] constexpr bool at_word(std::string_view word) const noexcept {
    return type() == TokenType::identifier && lexer_.text(lexer_.token()) == word;
  }

  /// See `Lexer::skip_plain_string`.
  constexpr bool skip_plain_string() noexcept { return lexer_.skip_plain_string(); }

  [[nodiscard]] constexpr std::string_view source() const noexcept { return source_; }
  [[nodiscard]] constexpr std::string_view text(const Token& of) const noexcept {
    return {source_.data() + of.begin, of.end - of.begin};
  }
  /// Returns the offset just after the last token that was read.
  [[nodiscard]] constexpr std::size_t last_end() const noexcept { return last_end_; }

  /// Enters a nested construct. Fails and returns false if it is nested too deeply.
  [[nodiscard]] constexpr bool enter() {
    if (depth_ == max_depth) return fail_depth();
    ++depth_;
    return true;
  }
  constexpr void leave() noexcept { --depth_; }

  /// A scope guard that sets whether line breaks are significant, as they are between the items of
  /// an object constructor.
  class LineBreaks {
   public:
    constexpr LineBreaks(TokenStream& tokens, bool count) noexcept
        : tokens_(tokens), before_(tokens.line_breaks_count_) {
      tokens.line_breaks_count_ = count;
    }
    LineBreaks(const LineBreaks&) = delete;
    LineBreaks& operator=(const LineBreaks&) = delete;
    constexpr ~LineBreaks() { tokens_.line_breaks_count_ = before_; }

   private:
    TokenStream& tokens_;
    bool before_;
  };

  // ---- Errors

  // Tokens are passed by value. Taking a token's address forces it into memory, and copying it from
  // there right after writing it stalls on store forwarding.

  /// Reports an error that does not prevent parsing from continuing.
  constexpr void note(Token range, std::string_view summary, std::string_view detail) {
    // An error located before the last failure is a side effect of that failure. For example, a
    // bracket looks unclosed if recovery consumed its closing bracket.
    if (!recovering_ && range.begin >= last_failure_) add_problem(range, summary, detail);
  }

  /// Reports an error and suppresses further errors until `recover` finds a closing bracket.
  /// Returns `range`.
  TFPP_COLD constexpr Token fail(Token range, std::string_view summary, std::string_view detail) {
    // Invalid tokens were already reported when they were fetched.
    if (range.type <= TokenType::line_comment) note(range, summary, detail);
    if (!recovering_) last_failure_ = range.begin;
    recovering_ = true;
    return range;
  }

  /// Returns whether an error has occurred that the parser has not yet skipped.
  [[nodiscard]] constexpr bool is_recovering() const noexcept { return recovering_; }
  /// Ends the recovery, for a caller that skips the erroneous tokens itself.
  constexpr void resume() noexcept { recovering_ = false; }

  [[nodiscard]] constexpr bool has_problem_after(std::size_t offset) const noexcept {
    for (const SyntaxProblem& problem : problems_) {
      if (problem.offset > offset) return true;
    }
    return false;
  }

  TFPP_COLD constexpr void add_problem(Token range, std::string_view summary,
                                       std::string_view detail) {
    if (problems_.size() == max_problems) return;
    problems_.push_back({range.begin, 1, 1, range.end - range.begin, summary, detail});
  }

  /// Skips past the bracket that closes the current construct.
  constexpr void recover(TokenType closer) {
    recovering_ = true;
    std::size_t open = 0;
    while (lexer_.token().type != TokenType::end) {
      const TokenType type = lexer_.token().type;
      last_end_ = lexer_.token().end;
      fetch();
      if (opens(type, closer)) {
        ++open;
      } else if (type == closer && open-- == 0) {
        recovering_ = false;
        return;
      }
    }
  }

  /// Consumes the expected closing bracket, or reports an error and recovers.
  constexpr void close(TokenType closer, std::string_view summary, std::string_view detail) {
    if (!recovering_ && type() == closer) {
      read();
      return;
    }
    fail(peek(), summary, detail);
    recover(closer);
  }

  /// Reports the invalid tokens after an error, then sorts the errors and finds their lines.
  constexpr void finish() {
    if (problems_.empty()) return;
    while (lexer_.token().type != TokenType::end) fetch();
    sort_and_locate(problems_, source_);
  }

 private:
  constexpr void fetch() {
    has_line_break_ = false;
    if (lexer_.next().type >= TokenType::line_break) fetch_further();
  }

  /// The slow path of `fetch`: skips line breaks and reports invalid tokens.
  TFPP_NOINLINE constexpr void fetch_further() {
    do {
      if (lexer_.token().type > TokenType::line_comment) return report_stray_token();
      if (!has_line_break_) {
        has_line_break_ = true;
        line_break_ = lexer_.token();
        line_break_.type = TokenType::line_break;
      }
    } while (lexer_.next().type >= TokenType::line_break);
  }

  constexpr bool fail_depth() {
    static_assert(max_depth == 256);
    const std::size_t before = problems_.size();
    fail(peek(), "Expression nested too deeply",
         "brackets, templates and conditionals cannot be nested more than 256 levels deep");
    if (problems_.size() > before) problems_.back().is_too_deep = true;
    return false;
  }

  constexpr void report_stray_token() {
    switch (lexer_.token().type) {
      case TokenType::bitwise:
        return add_problem(
            lexer_.token(), "Unsupported operator",
            "bitwise operators are not supported; the logical operators are &&, || and !");
      case TokenType::quote_character:
        return add_problem(lexer_.token(), "Invalid character",
                           "strings must be enclosed in double quotes");
      case TokenType::semicolon:
        return add_problem(lexer_.token(), "Invalid character",
                           "separate items with commas, not semicolons");
      case TokenType::quoted_line_break:
        return add_problem(lexer_.token(), "Invalid multi-line string",
                           "a quoted string cannot contain a line break; write \\n");
      case TokenType::bad_encoding:
        return add_problem(lexer_.token(), "Invalid character encoding",
                           "the input is not valid UTF-8");
      default:
        return add_problem(lexer_.token(), "Invalid character",
                           "this character is not valid in an expression");
    }
  }

  static constexpr bool opens(TokenType type, TokenType closer) noexcept {
    if (closer == TokenType::sequence_end)
      return type == TokenType::interpolation || type == TokenType::directive;
    return static_cast<int>(type) + 1 == static_cast<int>(closer);
  }

  std::string_view source_{};
  Lexer lexer_{};
  std::size_t last_end_ = 0;
  std::size_t depth_ = 0;
  /// The first line break between the previous token and the current token.
  Token line_break_{};
  bool has_line_break_ = false;
  bool line_breaks_count_ = false;
  bool recovering_ = false;
  std::size_t last_failure_ = 0;
  PlainArray<SyntaxProblem> problems_{};
};

}  // namespace tfpp::detail
