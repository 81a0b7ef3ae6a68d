// SPDX-License-Identifier: BSL-1.0
#pragma once

// The hcl layer: the text of a file in native syntax.
//
// In: text. Out: its arguments, blocks and comments with their positions, its syntax errors with
// Terraform's summaries, or the same text as `terraform fmt` lays it out. Expressions are left to
// the syntax layer. This layer knows nothing about documents.
//
// Follows https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md#structural-elements

#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/language/syntax/expression_reader.hpp>

#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
  std::vector<Label> labels{};
  std::size_t brace = 0;
};

/// Reads the arguments and blocks of a file, in linear time and with the memory of one argument. It
/// skips an item that has a syntax error and continues with the next one.
///
/// It calls `handler.argument(const HclArgument&)`, `handler.open_block(const HclBlockHead&)` and
/// `handler.close_block(end)`. Every block that opens also closes.
template <class Handler>
class BodyParser final : private HclArgument, public ExpressionReader {
 public:
  /// The offsets in a syntax tree have 32 bits, and decoded strings need room after the source.
  static constexpr std::size_t max_size = std::size_t{1} << 30U;

  explicit BodyParser(Handler& handler) : ExpressionReader(tree), handler_(handler) {}

  /// Reads `text`. Afterward, `problems()` holds the syntax errors.
  void read_file(std::string_view text) {
    if (text.size() >= max_size)
      return add_problem(range(0, 0), "File too large",
                         "a file in native syntax must be smaller than 1 GiB");
    if (text::encoding_of(text) != text::Encoding::utf8)
      return add_problem(range(0, 0), "Invalid character encoding",
                         "this file is in UTF-16; save it as UTF-8");
    start(text, Lexer::Start::expression);
    const LineBreaks counted(*this, true);
    body(TokenType::end, {});
    finish(no_node);
  }

 private:
  SyntaxIndex expression() override {
    const std::size_t begin = peek().begin;
    const SyntaxIndex node = ExpressionReader::expression();
    while (extents.size() <= node) extents.push_back({});
    Extent& own = extents[node];
    own.outer = {begin, last_end_};
    if (own.inner.end == 0) own.inner = own.outer;
    return node;
  }

  void ambiguous_key(Token key) override { dotted_keys.push_back({key.begin, key.end}); }

  void body(TokenType closer, Token opener) {
    while (type() != closer) {
      if (type() == TokenType::line_break) {
        read();
      } else if (type() == TokenType::identifier) {
        item();
      } else {
        return stray_token(closer, opener);
      }
    }
    read();
  }

  void item() {
    const Token first = read();
    bool is_whole = false;
    if (type() == TokenType::equals) {
      is_whole = argument(first) && end_of_argument();
    } else if (at_block_head()) {
      is_whole = block(first);
    } else {
      report_lone_name(first);
    }
    if (!is_whole) skip_item();
  }

  void start_item() {
    builder_.start_borrowing(source_);
    extents.clear();
    dotted_keys.clear();
  }

  [[nodiscard]] bool at_block_head() const noexcept {
    return type() == TokenType::open_quote || type() == TokenType::open_brace ||
           type() == TokenType::identifier;
  }
  [[nodiscard]] bool at_line_end() const noexcept {
    return type() == TokenType::line_break || type() == TokenType::end;
  }

  /// Returns whether anything has gone wrong since there were `known` problems.
  [[nodiscard]] bool has_failed_since(std::size_t known) {
    return recovering_ || problems().size() != known || known == max_problems;
  }

  bool argument(Token first) {
    start_item();
    const std::size_t known = problems().size();
    read();
    builder_.set_root(expression());
    if (has_failed_since(known)) return false;
    name = {first.begin, first.end};
    handler_.argument(static_cast<const HclArgument&>(*this));
    return true;
  }

  bool end_of_argument() {
    if (at_line_end()) return true;
    if (type() == TokenType::comma)
      return report_first(peek(), "Unexpected comma after argument",
                          "arguments are separated by line breaks; remove the comma");
    return report_first(peek(), "Missing newline after argument",
                        "expected the end of the line after the argument's value");
  }

  bool block(Token first) {
    start_item();
    head_.type = {first.begin, first.end};
    head_.labels.clear();
    while (type() != TokenType::open_brace)
      if (!label()) return false;
    if (depth_ == max_depth) return fail_depth() == no_node;
    const Token brace = read();
    head_.brace = brace.begin;
    handler_.open_block(head_);
    ++depth_;
    if (at_line_end() || type() == TokenType::close_brace) {
      body(TokenType::close_brace, brace);
    } else {
      one_line_body(brace);
    }
    --depth_;
    handler_.close_block(last_end_);
    return at_line_end() || report_first(peek(), "Missing newline after block definition",
                                         "expected the end of the line after the closing brace");
  }

  bool label() {
    const Token first = peek();
    if (first.type == TokenType::identifier) {
      read();
      head_.labels.push_back(
          {{first.begin, first.end},
           {tree, builder_.add_named(SyntaxKind::text, first.begin, first.end)}});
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

    const std::size_t known = problems().size();
    const SyntaxIndex node = quoted();
    const TextSpan span{first.begin, last_end_};
    head_.labels.push_back({span, {tree, node}});
    if (span.in(source_).find('{') != std::string_view::npos) reject_sequence(span);
    return !has_failed_since(known);
  }

  void reject_sequence(TextSpan label) {
    Lexer lexer(label.in(source_), Lexer::Start::expression);
    lexer.next();
    while (lexer.next().type == TokenType::literal) {
    }
    if (nesting_change(lexer.token().type) <= 0) return;
    add_problem(range(label.begin + lexer.token().begin, 2), "Invalid string literal",
                "a label cannot contain ${ or %{; to write them literally, use $${ or %%{");
  }

  /// Reads the rest of `type { name = value }`.
  void one_line_body(Token brace) {
    const Token first = read();
    if (first.type != TokenType::identifier || (type() != TokenType::equals && !at_block_head())) {
      report_lone_name(first);
    } else if (type() != TokenType::equals) {
      report(first, "Argument definition required",
             "a block on one line cannot contain a nested block; start a new line");
    } else if (argument(first) && type() == TokenType::end) {
      report_unclosed(brace);
    } else if (type() != TokenType::close_brace) {
      report_first(peek(), "Invalid single-argument block definition",
                   "a block on one line holds one argument and then its closing brace; start a new "
                   "line after the opening brace");
    }
    skip_past(TokenType::close_brace);
  }

  // Errors. The `report` functions return false, so that a caller can return their result.

  bool report(Token at, std::string_view summary, std::string_view detail) {
    // The lexer has already reported an invalid token.
    if (at.type <= TokenType::line_comment) add_problem(at, summary, detail);
    return false;
  }
  /// Reports an error only if it is the first, because it is often a consequence of an earlier one.
  bool report_first(Token at, std::string_view summary, std::string_view detail) {
    return problems().empty() && report(at, summary, detail);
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
    if (type() == TokenType::end) return report_unclosed(opener);
    if (type() == TokenType::open_quote) {
      report_first(peek(), "Invalid argument name", "the name of an argument must not be quoted");
    } else {
      report_first(peek(), definition_required, "expected the name of an argument or block");
    }
    skip_past(closer);
  }

  void skip_past(TokenType closer) {
    recover(closer);
    recovering_ = false;
  }

  /// Skips to the next line break outside of brackets.
  void skip_item() {
    recovering_ = false;
    for (int open = 0;
         type() != TokenType::end && (open != 0 || type() != TokenType::line_break);) {
      open += nesting_change(read().type);
      if (open < 0) open = 0;
    }
  }

  Handler& handler_;
  HclBlockHead head_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
