// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE ParsedSyntax parse(std::string_view text, Lexer::Start start) {
  check_syntax_size(text);
  SyntaxTree tree;
  Parser parser(tree);
  if (start == Lexer::Start::expression) {
    parser.read_expression(text);
  } else {
    parser.read_template(text);
  }
  return {std::move(tree), {parser.problems().begin(), parser.problems().end()}};
}

TFPP_INLINE std::string excerpt(std::string_view text, std::size_t at) {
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

TFPP_INLINE void fail_syntax(std::string_view what, std::string_view text,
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

TFPP_INLINE Expr to_expr(const SyntaxTree& tree, bool is_template) {
  text::ShortText out;
  SyntaxPrinter<text::ShortText> printer(out, tree);
  if (is_template) {
    printer.print_template();
    return detail::from_template(std::move(out));
  }
  printer.print();
  return detail::from_native(std::move(out), operand_precedence(tree.root()));
}

inline Expr with_suspected_each(Expr e) {
  if (e.view().text.contains("each.")) ExprWriter::text(e).add_flags(Suspect::iterator);
  return e;
}

}  // namespace detail

TFPP_INLINE Expr expr(std::string_view native) {
  const ParsedSyntax parsed = parse_expression(native);
  if (!parsed.ok()) detail::fail_syntax("expression", native, parsed.problems());
  return detail::with_suspected_each(detail::to_expr(parsed.tree(), false));
}

TFPP_INLINE Expr template_expr(std::string_view text) {
  const ParsedSyntax parsed = parse_template(text);
  if (!parsed.ok()) detail::fail_syntax("template", text, parsed.problems());
  return detail::with_suspected_each(detail::to_expr(parsed.tree(), true));
}

TFPP_INLINE ParsedSyntax::ParsedSyntax(SyntaxTree tree, std::vector<SyntaxProblem> problems)
    : tree_(std::move(tree)), problems_(std::move(problems)) {}

}  // namespace tfpp
