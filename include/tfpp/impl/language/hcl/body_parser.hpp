// SPDX-License-Identifier: BSL-1.0
#pragma once

// The hcl layer: the text of a file in native syntax.
//
// In: text. Out: its arguments, blocks and comments with their positions, its syntax errors with
// Terraform's summaries, or the same text as `terraform fmt` lays it out. Expressions are left to
// the syntax layer. This layer knows nothing about documents.
//
// Follows https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md#structural-elements

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/language/syntax/expression_parser.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// An argument without syntax errors. It is valid only during the call that receives it.
struct HclArgument {
  /// Where an expression is, without and with the parentheses or `"${ }"` around it.
  struct Extent {
    TextSpan inner{};
    TextSpan outer{};
  };

  TextSpan name{};
  SyntaxTree tree{};
  /// Indexed by node. Only whole expressions have an extent, such as the elements of a tuple.
  PlainArray<Extent> extents{};
  /// Object keys such as `aws.west`, which are errors wherever Terraform evaluates the object.
  PlainArray<TextSpan> dotted_keys{};

  [[nodiscard]] const Extent& extent(const SyntaxNode& node) const noexcept {
    return extents[node.index()];
  }
};

/// The first line of a block. It is valid only during the call that receives it.
struct HclBlockHead {
  struct Label {
    TextSpan span{};
    SyntaxNode text;
  };

  TextSpan type{};
  LeanVector<Label> labels{};
  std::size_t brace = 0;
};

/// Reads the arguments and blocks of a file, in linear time and with the memory of one argument. It
/// skips an item that has a syntax error and continues with the next one.
///
/// It calls `handler.argument(const HclArgument&)`, `handler.open_block(const HclBlockHead&)` and
/// `handler.close_block(end)`. Every block that opens also closes.
template <class Handler>
class BodyParser final : public ExpressionReader {
 public:
  /// The offsets in a syntax tree have 32 bits, and decoded strings need room after the source.
  static constexpr std::size_t max_size = std::size_t{1} << 30U;

  explicit BodyParser(Handler& handler) : handler_(handler) {}

  /// Returns the syntax errors in source order.
  [[nodiscard]] PlainArray<SyntaxProblem>& problems() noexcept { return tokens().problems(); }

  /// Reads `text`. Afterward, `problems()` holds the syntax errors.
  void read_file(std::string_view text) {
    if (text.size() >= max_size)
      return tokens().add_problem(token_range(0, 0), "File too large",
                                  "a file in native syntax must be smaller than 1 GiB");
    if (text::has_utf16_mark(text) || text.substr(0, 2).find('\0') != std::string_view::npos)
      return tokens().add_problem(token_range(0, 0), "Invalid character encoding",
                                  "this file looks like UTF-16; save it as UTF-8");
    tokens().start(text, Lexer::Start::expression);
    const TokenStream::LineBreaks counted(tokens(), true);
    body(TokenType::end, {});
    tokens().finish();
  }

 private:
  TokenStream& tokens() noexcept { return expressions_.tokens(); }

  SyntaxIndex expression() override {
    const std::size_t begin = tokens().peek().begin;
    const SyntaxIndex node = expressions_.read();
    while (argument_.extents.size() <= node) argument_.extents.push_back({});
    HclArgument::Extent& own = argument_.extents[node];
    own.outer = {begin, tokens().last_end()};
    if (own.inner.end == 0) own.inner = own.outer;
    return node;
  }

  void ambiguous_key(Token key) override { argument_.dotted_keys.push_back({key.begin, key.end}); }

  void body(TokenType closer, Token opener) {
    while (tokens().type() != closer) {
      if (tokens().type() == TokenType::line_break) {
        tokens().read();
      } else if (tokens().type() == TokenType::identifier) {
        item();
      } else {
        return stray_token(closer, opener);
      }
    }
    tokens().read();
  }

  void item() {
    const Token first = tokens().read();
    bool is_whole = false;
    if (tokens().type() == TokenType::equals) {
      is_whole = argument(first) && end_of_argument();
    } else if (at_block_head()) {
      is_whole = block(first);
    } else {
      report_lone_name(first);
    }
    if (!is_whole) skip_item();
  }

  void start_item() {
    expressions_.builder().start_borrowing(tokens().source());
    argument_.extents.clear();
    argument_.dotted_keys.clear();
  }

  [[nodiscard]] bool at_block_head() noexcept {
    return tokens().type() == TokenType::open_quote || tokens().type() == TokenType::open_brace ||
           tokens().type() == TokenType::identifier;
  }
  [[nodiscard]] bool at_line_end() noexcept {
    return tokens().type() == TokenType::line_break || tokens().type() == TokenType::end;
  }

  /// Returns whether anything has gone wrong since there were `known` problems.
  [[nodiscard]] bool has_failed_since(std::size_t known) {
    return tokens().is_recovering() || tokens().problems().size() != known ||
           known == TokenStream::max_problems;
  }

  bool argument(Token first) {
    start_item();
    const std::size_t known = tokens().problems().size();
    tokens().read();
    expressions_.builder().set_root(expression());
    if (has_failed_since(known)) return false;
    argument_.name = {first.begin, first.end};
    handler_.argument(argument_);
    return true;
  }

  bool end_of_argument() {
    if (at_line_end()) return true;
    if (tokens().type() == TokenType::comma)
      return report_first(tokens().peek(), "Unexpected comma after argument",
                          "arguments are separated by line breaks; remove the comma");
    return report_first(tokens().peek(), "Missing newline after argument",
                        "expected the end of the line after the argument's value");
  }

  bool block(Token first) {
    start_item();
    head_.type = {first.begin, first.end};
    head_.labels.clear();
    while (tokens().type() != TokenType::open_brace)
      if (!label()) return false;
    if (!tokens().enter()) return false;
    const Token brace = tokens().read();
    head_.brace = brace.begin;
    handler_.open_block(head_);
    if (at_line_end() || tokens().type() == TokenType::close_brace) {
      body(TokenType::close_brace, brace);
    } else {
      one_line_body(brace);
    }
    tokens().leave();
    handler_.close_block(tokens().last_end());
    return at_line_end() || report_first(tokens().peek(), "Missing newline after block definition",
                                         "expected the end of the line after the closing brace");
  }

  bool label() {
    const Token first = tokens().peek();
    if (first.type == TokenType::identifier) {
      tokens().read();
      head_.labels.push_back({{first.begin, first.end},
                              {argument_.tree, expressions_.builder().add_named(
                                                   SyntaxKind::text, first.begin, first.end)}});
      return true;
    }
    constexpr std::string_view summary = "Invalid block definition";
    if (first.type == TokenType::equals)
      return report(first, summary,
                    "a block has no = before its brace, and an argument has no labels");
    if (first.type == TokenType::line_break)
      return report(first, summary, "expected the block's opening brace on this line");
    if (first.type != TokenType::open_quote)
      return report_first(first, summary, "expected a quoted label or an opening brace");

    const std::size_t known = tokens().problems().size();
    const SyntaxIndex node = expressions_.templates().quoted();
    const TextSpan span{first.begin, tokens().last_end()};
    head_.labels.push_back({span, {argument_.tree, node}});
    if (span.in(tokens().source()).find('{') != std::string_view::npos) reject_sequence(span);
    return !has_failed_since(known);
  }

  void reject_sequence(TextSpan label) {
    Lexer lexer(label.in(tokens().source()), Lexer::Start::expression);
    lexer.next();
    while (lexer.next().type == TokenType::literal) {
    }
    if (nesting_change(lexer.token().type) <= 0) return;
    tokens().add_problem(
        token_range(label.begin + lexer.token().begin, 2), "Invalid string literal",
        "a label cannot contain ${ or %{; to write them literally, use $${ or %%{");
  }

  /// Reads the rest of `type { name = value }`.
  void one_line_body(Token brace) {
    const Token first = tokens().read();
    if (first.type != TokenType::identifier ||
        (tokens().type() != TokenType::equals && !at_block_head())) {
      report_lone_name(first);
    } else if (tokens().type() != TokenType::equals) {
      report(first, "Argument definition required",
             "a block on one line cannot contain a nested block; start a new line");
    } else if (argument(first) && tokens().type() == TokenType::end) {
      report_unclosed(brace);
    } else if (tokens().type() != TokenType::close_brace) {
      report_first(tokens().peek(), "Invalid single-argument block definition",
                   "a block on one line holds one argument and then its closing brace; start a new "
                   "line after the opening brace");
    }
    skip_past(TokenType::close_brace);
  }

  // Errors. The `report` functions return false, so that a caller can return their result.

  bool report(Token at, std::string_view summary, std::string_view detail) {
    // The lexer has already reported an invalid token.
    if (at.type <= TokenType::line_comment) tokens().add_problem(at, summary, detail);
    return false;
  }
  /// Reports an error only if it is the first, because it is often a consequence of an earlier one.
  bool report_first(Token at, std::string_view summary, std::string_view detail) {
    return tokens().problems().empty() && report(at, summary, detail);
  }

  static constexpr std::string_view definition_required = "Argument or block definition required";

  void report_lone_name(Token first) {
    report(first, definition_required,
           "expected an argument (name = value) or a block (name { ... })");
  }
  void report_unclosed(Token brace) {
    report_first(brace, "Unclosed configuration block", "this brace is not closed; add }");
  }

  void stray_token(TokenType closer, Token opener) {
    if (tokens().type() == TokenType::end) return report_unclosed(opener);
    if (tokens().type() == TokenType::open_quote) {
      report_first(tokens().peek(), "Invalid argument name",
                   "the name of an argument must not be quoted");
    } else {
      report_first(tokens().peek(), definition_required,
                   "expected the name of an argument or block");
    }
    skip_past(closer);
  }

  void skip_past(TokenType closer) {
    tokens().recover(closer);
    tokens().resume();
  }

  /// Skips to the next line break outside of brackets.
  void skip_item() {
    tokens().resume();
    for (int open = 0; tokens().type() != TokenType::end &&
                       (open != 0 || tokens().type() != TokenType::line_break);) {
      open += nesting_change(tokens().read().type);
      if (open < 0) open = 0;
    }
  }

  Handler& handler_;
  HclArgument argument_{};
  HclBlockHead head_{};
  ExpressionParser expressions_{argument_.tree, *this};
};

}  // namespace tfpp::detail
