// SPDX-License-Identifier: BSL-1.0
#pragma once

// The `_tf` literal: native syntax that is checked at compile time.

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {

namespace detail {

/// A string that can be a template argument, so that compilers print it in their errors.
template <std::size_t Size>
struct FixedText {
  char characters[Size]{};

  consteval FixedText(const char (&text)[Size]) {  // NOLINT(google-explicit-constructor)
    for (std::size_t i = 0; i < Size; ++i) characters[i] = text[i];
  }
  consteval explicit FixedText(std::string_view text) {
    for (std::size_t i = 0; i < text.size(); ++i) characters[i] = text[i];
  }
  [[nodiscard]] constexpr std::string_view view() const noexcept { return {characters, Size - 1}; }
};

/// Returns the first syntax error in `native`, or an empty problem if `native` is valid.
constexpr SyntaxProblem first_problem(std::string_view native) {
  SyntaxTree tree;
  Parser parser(tree);
  parser.read_expression(native);
  return parser.problems().empty() ? SyntaxProblem{} : parser.problems().front();
}

/// Deliberately undefined: using it makes the compiler print the error and its position.
template <FixedText Summary, FixedText Reason, std::size_t Line, std::size_t Column>
struct SyntaxErrorInExpression;

}  // namespace detail

inline namespace literals {

/// Creates an expression from native syntax like `expr`, but checks the syntax at compile time.
///
///     "length(var.zones)*2"_tf   // length(var.zones) * 2
///
/// Invalid syntax does not compile. The compiler's error contains the reason, line and column. For
/// `"var.a + "_tf`, it names `SyntaxErrorInExpression<{"Missing expression"}, {"..."}, 1, 9>`.
///
/// The compiler limits nesting to about 60 levels (see `-fconstexpr-depth`).
/// @see https://developer.hashicorp.com/terraform/language/expressions
template <detail::FixedText Native>
[[nodiscard]] Expr operator""_tf() {
  constexpr SyntaxProblem problem = detail::first_problem(Native.view());
  if constexpr (problem.summary.empty()) {
    return expr(Native.view());
  } else {
    return detail::SyntaxErrorInExpression<
        detail::FixedText<problem.summary.size() + 1>(problem.summary),
        detail::FixedText<problem.detail.size() + 1>(problem.detail), problem.line,
        problem.column>();
  }
}

}  // namespace literals
}  // namespace tfpp
