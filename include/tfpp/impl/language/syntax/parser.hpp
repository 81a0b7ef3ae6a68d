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

#include <tfpp/impl/language/syntax/expression_reader.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Parses an expression or a template into a tree, in linear time. The same code runs at compile
/// time for `"..."_tf`.
///
/// Recursion is limited to `max_depth` levels. Chains (`a + b + c`, `a.b.c`, `!!a`,
/// `a ? b : c ? d : e`) are parsed iteratively and can have any length. Reusing a parser avoids
/// almost all allocations.
class Parser final : public ExpressionReader {
 public:
  /// The parser fills `tree`, which must outlive it.
  constexpr explicit Parser(SyntaxTree& tree) noexcept : ExpressionReader(tree) {}

  // The entry points are noinline: inlining the whole parser into its caller slows it by a third.

  /// Reads an expression.
  [[gnu::noinline]] constexpr void read_expression(std::string_view text) {
    builder_.start(text);
    start(text, Lexer::Start::expression);
    const SyntaxIndex root = expression();
    if (!recovering_ && type() != TokenType::end) {
      fail(peek(), "Extra characters after expression",
           "expected the end of the expression; add an operator or remove the extra characters");
    }
    finish(root);
  }

  /// Reads an unquoted template.
  [[gnu::noinline]] constexpr void read_template(std::string_view text) {
    builder_.start(text);
    start(text, Lexer::Start::template_text);
    finish(template_until(TokenType::end, lexer_.token(), false));
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
