// SPDX-License-Identifier: BSL-1.0
#pragma once

// Parses expressions and templates from strings at run time.
// See https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md

#include <tfpp/expr/expr.hpp>
#include <tfpp/syntax/parser.hpp>
#include <tfpp/syntax/printer.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

/// The result of `parse_expression` or `parse_template`: a syntax tree and any syntax errors.
///
///     const ParsedSyntax parsed = parse_expression("1 +");
///     if (!parsed.ok()) std::cerr << parsed.problems().front().summary;
class ParsedSyntax {
 public:
  /// Combines a `tree` with the `problems` found while parsing it.
  ParsedSyntax(SyntaxTree tree, std::vector<SyntaxProblem> problems)
      : tree_(std::move(tree)), problems_(std::move(problems)) {}

  /// Returns whether the source has no syntax errors.
  [[nodiscard]] bool ok() const noexcept { return problems_.empty(); }
  /// Returns up to 20 syntax errors, in source order.
  [[nodiscard]] const std::vector<SyntaxProblem>& problems() const noexcept { return problems_; }
  /// Returns the tree. If there are errors, it contains as much as could be parsed.
  [[nodiscard]] const SyntaxTree& tree() const& noexcept { return tree_; }
  [[nodiscard]] SyntaxTree tree() && noexcept { return std::move(tree_); }

 private:
  SyntaxTree tree_;
  std::vector<SyntaxProblem> problems_;
};

namespace detail {

/// Rejects source that is too long for the 32-bit offsets in a `SyntaxTree`.
inline void check_syntax_size(std::string_view text) {
  if (text.size() >= 0x40000000U) throw Error("an expression must be shorter than 1 GiB");
}

inline ParsedSyntax parse(std::string_view text, Lexer::Start start) {
  check_syntax_size(text);
  SyntaxTree tree;
  Parser parser(tree);
  if (start == Lexer::Start::expression) {
    parser.read_expression(text);
  } else {
    parser.read_template(text);
  }
  return {std::move(tree), std::move(parser.problems())};
}

/// Quotes the part of `text` around offset `at`, so that a long source does not flood a message.
inline std::string excerpt(std::string_view text, std::size_t at) {
  constexpr std::size_t context_size = 60;
  const auto inside_character = [&](std::size_t i) {
    return (static_cast<unsigned char>(text[i]) & 0xC0U) == 0x80U;
  };
  std::size_t begin = at > context_size ? at - context_size : 0;
  std::size_t end = text.size() - at > context_size ? at + context_size : text.size();
  while (begin > 0 && inside_character(begin)) --begin;
  while (end < text.size() && inside_character(end)) ++end;
  std::string out(begin == 0 ? "`" : "`...");
  out.append(text.substr(begin, end - begin));
  return out.append(end == text.size() ? "`" : "...`");
}

[[noreturn]] inline void fail_syntax(std::string_view what, std::string_view text,
                                     const std::vector<SyntaxProblem>& problems) {
  std::string message;
  message.append(what).append(" ").append(text::printable(excerpt(text, problems.front().offset)));
  for (const SyntaxProblem& problem : problems) {
    message.append(problems.size() == 1 ? ", " : "\n  ");
    message.append("line ").append(std::to_string(problem.line));
    message.append(", column ").append(std::to_string(problem.column)).append(": ");
    message.append(problem.summary).append(": ").append(text::printable(problem.detail));
  }
  throw Error(message);
}

/// Converts an error-free tree to an `Expr` in canonical form.
inline Expr to_expr(const SyntaxTree& tree, bool is_template) {
  text::ShortText out;
  SyntaxPrinter<text::ShortText> printer(out, tree);
  if (is_template) {
    printer.print_template();
    return Expr::from_template(std::move(out));
  }
  printer.print();
  return Expr::from_native(std::move(out), precedence_of(tree.root()));
}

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
[[nodiscard]] inline Expr expr(std::string_view native) {
  const ParsedSyntax parsed = parse_expression(native);
  if (!parsed.ok()) detail::fail_syntax("expression", native, parsed.problems());
  return detail::to_expr(parsed.tree(), false);
}

/// Creates an expression from a template, interpreting interpolations and directives as Terraform
/// does in a JSON string.
///
///     .set("name", template_expr("web-${ var.env }"))   // "name": "web-${var.env}"
///
/// @throws Error with the line, column and reason of each syntax error.
[[nodiscard]] inline Expr template_expr(std::string_view text) {
  const ParsedSyntax parsed = parse_template(text);
  if (!parsed.ok()) detail::fail_syntax("template", text, parsed.problems());
  return detail::to_expr(parsed.tree(), true);
}

}  // namespace v1
}  // namespace tfpp
