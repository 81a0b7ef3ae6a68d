// SPDX-License-Identifier: BSL-1.0
#pragma once

// The syntax layer: Terraform's native expression syntax.
//
//     source --Lexer--> tokens --Parser--> SyntaxTree --SyntaxPrinter--> canonical source
//
// It takes the source of one expression, template or type constraint, and produces a tree and a
// list of syntax errors with Terraform's summaries and positions. It knows nothing about JSON or
// documents, and it neither resolves references nor evaluates anything.
//
// See https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/syntax/expression_parser.hpp>

#include <string_view>

namespace tfpp::detail {

/// Parses an expression or a template into a tree, in linear time. The same code runs at compile
/// time for `"..."_tf`.
///
/// Recursion is limited to `TokenStream::max_depth` levels. Chains (`a + b + c`, `a.b.c`, `!!a`,
/// `a ? b : c ? d : e`) are parsed iteratively and can have any length. Reusing a parser avoids
/// almost all allocations.
class Parser final : public ExpressionReader {
 public:
  /// The parser fills `tree`, which must outlive it.
  constexpr explicit Parser(SyntaxTree& tree) noexcept : expressions_(tree, *this) {}

  /// Returns the syntax errors in source order.
  [[nodiscard]] constexpr PlainArray<SyntaxProblem>& problems() noexcept {
    return expressions_.tokens().problems();
  }

  // The entry points are noinline: inlining the whole parser into its caller slows it by a third.

  /// Reads an expression.
  TFPP_NOINLINE constexpr void read_expression(std::string_view text) {
    TokenStream& tokens = start(text, Lexer::Start::expression);
    expressions_.builder().set_root(expressions_.read());
    if (!tokens.is_recovering() && tokens.type() != TokenType::end) {
      tokens.fail(
          tokens.peek(), "Extra characters after expression",
          "expected the end of the expression; add an operator or remove the extra characters");
    }
    tokens.finish();
  }

  /// Reads an unquoted template.
  TFPP_NOINLINE constexpr void read_template(std::string_view text) {
    TokenStream& tokens = start(text, Lexer::Start::template_text);
    expressions_.builder().set_root(
        expressions_.templates().template_until(TokenType::end, tokens.token(), false));
    tokens.finish();
  }

 private:
  constexpr TokenStream& start(std::string_view text, Lexer::Start mode) {
    expressions_.builder().start(text);
    expressions_.tokens().start(text, mode);
    return expressions_.tokens();
  }

  constexpr SyntaxIndex expression() override { return expressions_.read(); }
  constexpr void ambiguous_key(Token key) override {
    expressions_.tokens().note(key, ambiguous_key_summary, ambiguous_key_detail);
  }

  ExpressionParser expressions_;
};

}  // namespace tfpp::detail
