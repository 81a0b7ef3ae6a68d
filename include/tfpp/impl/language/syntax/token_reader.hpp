// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/lexer.hpp>
#include <tfpp/syntax/tree.hpp>

#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

inline constexpr std::string_view ambiguous_key_summary = "Ambiguous attribute key";
inline constexpr std::string_view ambiguous_key_detail =
    "put this key in parentheses if it is a reference, or in quotes if it is a literal name";

/// The base of the parser: one token of lookahead, error reporting and error recovery. Each derived
/// class reads one group of constructs and calls `expression` for nested expressions.
class TokenReader {
 public:
  /// The maximum nesting depth of brackets, templates and conditionals. Prevents stack overflow.
  static constexpr std::size_t max_depth = 256;
  static constexpr std::size_t max_problems = 20;

  TokenReader(const TokenReader&) = delete;
  TokenReader& operator=(const TokenReader&) = delete;

  /// Returns the syntax errors in source order.
  [[nodiscard]] constexpr std::vector<SyntaxProblem>& problems() noexcept { return problems_; }

 protected:
  constexpr explicit TokenReader(SyntaxTree& tree) noexcept : builder_(tree) {}
  constexpr ~TokenReader() = default;

  /// Reads any expression.
  constexpr virtual SyntaxIndex expression() = 0;

  /// Handles an object key such as `a.b`, which Terraform rejects when it evaluates the object.
  constexpr virtual void ambiguous_key(Token key) {
    note(key, ambiguous_key_summary, ambiguous_key_detail);
  }

  constexpr void start(std::string_view text, Lexer::Start mode) {
    source_ = text;
    lexer_.start(text, mode);

    line_breaks_count_ = recovering_ = false;
    last_end_ = depth_ = last_failure_ = 0;
    problems_.clear();
    fetch();
  }

  // ---- Tokens

  [[nodiscard]] constexpr TokenType type() const noexcept {
    return at_line_break() ? TokenType::line_break : lexer_.token().type;
  }

  [[nodiscard]] constexpr const Token& peek() const noexcept {
    return at_line_break() ? line_break_ : lexer_.token();
  }

  constexpr Token read() {
    const Token token = peek();
    if (at_line_break()) {
      has_line_break_ = false;
    } else {
      fetch();
    }
    last_end_ = token.end;
    return token;
  }

  [[nodiscard]] constexpr bool at_word(std::string_view word) const noexcept {
    return type() == TokenType::identifier && lexer_.text(lexer_.token()) == word;
  }

  /// A scope guard that sets whether line breaks are significant, as they are between the items of
  /// an object constructor.
  class LineBreaks {
   public:
    constexpr LineBreaks(TokenReader& reader, bool count) noexcept
        : reader_(reader), before_(reader.line_breaks_count_) {
      reader.line_breaks_count_ = count;
    }
    LineBreaks(const LineBreaks&) = delete;
    LineBreaks& operator=(const LineBreaks&) = delete;
    constexpr ~LineBreaks() { reader_.line_breaks_count_ = before_; }

   private:
    TokenReader& reader_;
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
  [[gnu::cold]] constexpr SyntaxIndex fail(Token range, std::string_view summary,
                                           std::string_view detail) {
    // Invalid tokens were already reported when they were fetched.
    if (range.type <= TokenType::line_comment) note(range, summary, detail);
    if (!recovering_) last_failure_ = range.begin;
    recovering_ = true;
    return builder_.add(SyntaxKind::null, range.begin, range.end);
  }

  constexpr SyntaxIndex fail_depth() {
    static_assert(max_depth == 256);
    const auto token = peek();
    const std::size_t before = problems_.size();
    const SyntaxIndex failed =
        fail(token, "Expression nested too deeply",
             "brackets, templates and conditionals cannot be nested more than 256 levels deep");
    if (problems_.size() > before) problems_.back().is_too_deep = true;
    return failed;
  }

  [[nodiscard]] constexpr bool has_problem_after(std::size_t offset) const noexcept {
    for (const SyntaxProblem& problem : problems_) {
      if (problem.offset > offset) return true;
    }
    return false;
  }

  /// Returns a pseudo-token that marks a source range for an error.
  static constexpr Token range(std::size_t begin, std::size_t size) noexcept {
    return {TokenType::end, false, begin, begin + size};
  }

  [[gnu::cold]] constexpr void add_problem(Token range, std::string_view summary,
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

  constexpr void finish(SyntaxIndex root) {
    builder_.set_root(root);
    if (problems_.empty()) return;
    while (lexer_.token().type != TokenType::end) fetch();
    sort_and_locate(problems_, source_);
  }

  // ---- Constructs shared by the derived classes

  constexpr SyntaxIndex number(Token token) {
    const std::string_view digits = lexer_.text(token);
    std::size_t at = 0;
    const auto skip_digits = [&] {
      while (at < digits.size() && digits[at] >= '0' && digits[at] <= '9') ++at;
    };
    skip_digits();
    if (at < digits.size() && digits[at] == '.') {
      ++at;
      skip_digits();
    }
    if (at < digits.size() && (digits[at] == 'e' || digits[at] == 'E')) {
      ++at;
      if (digits[at] == '+' || digits[at] == '-') ++at;
      skip_digits();
    }
    if (at != digits.size())
      note(token, "Invalid number literal",
           "a number can have at most one decimal point and one exponent");
    return builder_.add_named(SyntaxKind::number, token.begin, token.end);
  }

  /// Reads `value in` or `key, value in`.
  constexpr void for_names(ChildList& parts, std::string_view summary) {
    for (bool more = true; more;) {
      if (type() != TokenType::identifier) {
        fail(peek(), summary, "expected the name of a loop variable");
        return;
      }
      const Token name = read();
      parts.add(builder_, builder_.add_named(SyntaxKind::name, name.begin, name.end));
      more = type() == TokenType::comma && builder_[parts.first()].next == no_node;
      if (more) read();
    }
    if (!at_word("in")) {
      fail(peek(), summary, "expected `in` after the loop variables");
      return;
    }
    read();
  }

  std::string_view source_{};
  Lexer lexer_{};
  SyntaxBuilder builder_;
  bool recovering_ = false;
  std::size_t last_end_ = 0;
  std::size_t depth_ = 0;

 private:
  constexpr void fetch() {
    has_line_break_ = false;
    if (lexer_.next().type >= TokenType::line_break) fetch_further();
  }

  /// The slow path of `fetch`: skips line breaks and reports invalid tokens.
  [[gnu::noinline]] constexpr void fetch_further() {
    do {
      if (lexer_.token().type > TokenType::line_comment) return report_stray_token();
      if (!has_line_break_) {
        has_line_break_ = true;
        line_break_ = lexer_.token();
        line_break_.type = TokenType::line_break;
      }
    } while (lexer_.next().type >= TokenType::line_break);
  }

  [[nodiscard]] constexpr bool at_line_break() const noexcept {
    return has_line_break_ && line_breaks_count_;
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

  /// The first line break between the previous token and the current token.
  Token line_break_{};
  bool has_line_break_ = false;
  bool line_breaks_count_ = false;
  std::size_t last_failure_ = 0;
  std::vector<SyntaxProblem> problems_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
