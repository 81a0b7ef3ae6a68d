// SPDX-License-Identifier: BSL-1.0
#pragma once

// Implements operators, conditionals and traversal steps, and converts values to expressions.

#include <tfpp/expr/native_printer.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Builds a binary operation. Terraform's binary operators are left-associative, so an operand of
/// equal precedence needs parentheses only on the right.
inline Expr binary(const ValueView& left, std::string_view op, const ValueView& right,
                   Precedence precedence) {
  Expr result = ExprWriter::start(precedence);
  text::ShortText& out = ExprWriter::text(result);
  append_operand(out, left, precedence);
  out += op;
  append_operand(out, right, static_cast<Precedence>(static_cast<int>(precedence) + 1));
  return result;
}

inline Expr unary(std::string_view op, const Expr& operand) {
  Expr result = ExprWriter::start(Precedence::unary);
  text::ShortText& out = ExprWriter::text(result);
  out += op;
  append_operand(out, operand, Precedence::unary);
  return result;
}

/// Returns whether `.name` or `[key]` can follow `e` directly. A number needs parentheses.
inline bool takes_steps(const ExprView& e) noexcept {
  const bool is_number = !e.text.empty() && e.text.front() >= '0' && e.text.front() <= '9';
  return e.precedence == Precedence::primary && !e.is_template && !is_number;
}

inline void append_before_steps(text::ShortText& out, const ExprView& e) {
  if (takes_steps(e)) {
    out += e.text;
  } else {
    append_native(out, e.text, Precedence::conditional, e.is_template, Precedence::primary);
  }
}

}  // namespace detail

/// Builds the conditional `condition ? yes : no`. Terraform converts both results to a common type.
///
///     cond(var("env") == "prod", 3, 1)   // var.env == "prod" ? 3 : 1
///
/// @throws Error if an operand is NaN or infinite.
/// @see https://developer.hashicorp.com/terraform/language/expressions/conditionals
[[nodiscard]] inline Expr cond(const ValueView& condition, const ValueView& yes,
                               const ValueView& no) {
  Expr result = detail::ExprWriter::start(Precedence::conditional);
  detail::text::ShortText& out = detail::ExprWriter::text(result);
  detail::append_operand(out, condition, Precedence::logical_or);
  out += " ? ";
  detail::append_operand(out, yes, Precedence::conditional);
  out += " : ";
  detail::append_operand(out, no, Precedence::conditional);
  return result;
}

/// Returns `value` in native syntax, on one line. Use it to pass variable values in the environment
/// or on the command line.
///
///     to_native(List{"a", {{"b", 1}}})   // ["a", { b = 1 }]
///
/// Terraform parses `TF_VAR_x` and `-var x=...` as native syntax if the variable's type is a list,
/// map, set, object, tuple or `any`. If the type is `string`, `number`, `bool` or unspecified, it
/// takes the string literally, so pass it without quotes.
/// @throws Error if `value` contains invalid UTF-8, NaN or infinity.
/// @see https://developer.hashicorp.com/terraform/language/values/variables
[[nodiscard]] inline std::string to_native(const ValueView& value) {
  detail::text::ShortText out;
  detail::append_operand(out, value, Precedence::conditional);
  detail::text::scan(out.view());
  return std::string(out.view());
}

/// Converts any value to an expression, so that it supports operators and traversal steps.
///
///     to_expr(List{"a", "b"})[count::index]   // ["a", "b"][count.index]
///
/// @throws Error if `value` is a string that is not valid UTF-8, or contains NaN or infinity.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
[[nodiscard]] inline Expr to_expr(const ValueView& value) {
  if (const Expr* e = value.as_expr()) return *e;
  detail::text::ShortText out;
  if (const std::string_view* text = value.as_text()) {
    // Store the string as a template, so that it can be spliced into other templates.
    detail::text::scan(*text);
    detail::text::append_template_escaped(out, *text);
    return Expr::from_template(std::move(out));
  }
  detail::NativePrinter printer(out, Precedence::conditional);
  printer.print(value);
  return Expr::from_native(std::move(out), printer.precedence());
}

inline Expr Expr::attr(std::string_view name) const {
  if (!detail::text::is_identifier(name)) {
    detail::fail(
        {"\"", name, "\" is not an attribute name; use [\"", name, "\"] to look up a map key"});
  }
  Expr result(Precedence::primary);
  detail::append_before_steps(result.text_, view());
  result.text_ += '.';
  result.text_ += name;
  return result;
}

inline Expr Expr::operator[](const ValueView& key) const {
  Expr result(Precedence::primary);
  detail::append_before_steps(result.text_, view());
  result.text_ += '[';
  detail::append_operand(result.text_, key, Precedence::conditional);
  result.text_ += ']';
  return result;
}

inline Expr Expr::splat() const {
  Expr result(Precedence::primary);
  detail::append_before_steps(result.text_, view());
  result.text_ += "[*]";
  return result;
}

}  // namespace v1
}  // namespace tfpp
