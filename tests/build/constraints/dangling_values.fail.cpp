// SPDX-License-Identifier: BSL-1.0
// Clang warns about a view that outlives its source, and only about that.
#include <tfpp/tfpp.hpp>

#include <string>
#include <string_view>

using namespace tfpp;

std::string name();

Value right(std::string& text) {
  const ValueView number = 1.5;
  const ValueView literal = "a";
  const ValueView pointer = text.data();
  const ValueView part = std::string_view(text).substr(1);
  return List{number, literal, pointer, part, {{name(), var("a").view().text}}};
}

void f() {
#if defined(CASE_braces)
  // expect-first-error: will be destroyed
  const ValueView v = {{"Name", name()}};
#elif defined(CASE_text)
  // expect-first-error: will be destroyed
  const ValueView v = std::string("text");
#elif defined(CASE_expression)
  // expect-first-error: will be destroyed
  const ValueView v = var("a");
#elif defined(CASE_expression_text)
  // expect-first-error: will be destroyed
  const ExprView v = var("a").view();
#elif defined(CASE_value_text)
  // expect-first-error: will be destroyed
  const std::string_view v = Value(1).text();
#elif defined(CASE_type_text)
  // expect-first-error: will be destroyed
  const std::string_view v = type("any").text();
#elif defined(CASE_syntax_node)
  // expect-first-error: will be destroyed
  const SyntaxNode v = syntax(var("a")).root();
#endif
}
