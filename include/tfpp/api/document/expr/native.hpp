// SPDX-License-Identifier: BSL-1.0
#pragma once

// Parses expressions and templates from strings at run time.
// See https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md

#include <tfpp/api/document/expr/expr.hpp>
#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// The result of `parse_expression` or `parse_template`: a syntax tree and any syntax errors.
///
///     const ParsedSyntax parsed = parse_expression("1 +");
///     if (!parsed.ok()) std::cerr << parsed.problems().front().summary;
class ParsedSyntax {
 public:
  /// Combines a `tree` with the `problems` found while parsing it.
  ParsedSyntax(SyntaxTree tree, std::vector<SyntaxProblem> problems);

  /// Returns whether the source has no syntax errors.
  [[nodiscard]] bool ok() const noexcept { return problems_.empty(); }
  /// Returns up to 20 syntax errors, in source order.
  [[nodiscard]] const std::vector<SyntaxProblem>& problems() const noexcept TFPP_LIFETIMEBOUND {
    return problems_;
  }
  /// Returns the tree. If there are errors, it contains as much as could be parsed.
  [[nodiscard]] const SyntaxTree& tree() const& noexcept TFPP_LIFETIMEBOUND { return tree_; }
  [[nodiscard]] SyntaxTree tree() && noexcept { return std::move(tree_); }

 private:
  SyntaxTree tree_;
  std::vector<SyntaxProblem> problems_;
};

namespace detail {

inline void check_syntax_size(std::string_view text) {
  if (text.size() >= 0x40000000U) throw Error("an expression must be shorter than 1 GiB");
}

ParsedSyntax parse(std::string_view text, Lexer::Start start);

/// Quotes the part of `text` around offset `at`, so that a long source does not flood a message.
std::string excerpt(std::string_view text, std::size_t at);

[[noreturn]] void fail_syntax(std::string_view what, std::string_view text,
                              const std::vector<SyntaxProblem>& problems);

/// Converts an error-free tree to an `Expr` in canonical form.
Expr to_expr(const SyntaxTree& tree, bool is_template);

}  // namespace detail

/// Parses native syntax, as it appears between `${` and `}`, in linear time. Syntax errors are
/// returned, not thrown.
///
///     parse_expression("var.a + 1").ok()                 // true
///     parse_expression("var.a +").problems()[0].column   // 8
///
/// @throws Error if `native` is 1 GiB or longer.
[[nodiscard]] inline ParsedSyntax parse_expression(std::string_view native) {
  return detail::parse(native, detail::Lexer::Start::expression);
}

/// Parses a template, as it appears in a JSON string, in linear time. Syntax errors are returned,
/// not thrown.
///
///     parse_template("web-${var.env}").ok()   // true
///     parse_template("web-${var.env").ok()    // false
///
/// @throws Error if `text` is 1 GiB or longer.
[[nodiscard]] inline ParsedSyntax parse_template(std::string_view text) {
  return detail::parse(text, detail::Lexer::Start::template_text);
}

/// Creates an expression from native syntax, without the enclosing `${ }`. The result is in
/// canonical form: on one line and without comments.
///
///     .set("total", expr("length(var.zones)*2"))   // "total": "${length(var.zones) * 2}"
///
/// @throws Error with the line, column and reason of each syntax error.
[[nodiscard]] Expr expr(std::string_view native);

/// Creates an expression from a template, interpreting interpolations and directives as Terraform
/// does in a JSON string.
///
///     .set("name", template_expr("web-${ var.env }"))   // "name": "web-${var.env}"
///
/// @throws Error with the line, column and reason of each syntax error.
[[nodiscard]] Expr template_expr(std::string_view text);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/native.ipp>
#endif
