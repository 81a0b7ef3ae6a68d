// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>

#include <string_view>
#include <utility>

namespace tfpp {
namespace detail {

TFPP_INLINE Expr binary(const ValueView& left, std::string_view op, const ValueView& right,
                        Precedence precedence) {
  Expr result = ExprWriter::start(precedence);
  text::ShortText& out = ExprWriter::text(result);
  append_operand(out, left, precedence);
  out += op;
  append_operand(out, right, static_cast<Precedence>(static_cast<int>(precedence) + 1));
  return result;
}

TFPP_INLINE Expr unary(std::string_view op, const Expr& operand) {
  Expr result = ExprWriter::start(Precedence::unary);
  text::ShortText& out = ExprWriter::text(result);
  out += op;
  append_operand(out, operand, Precedence::unary);
  return result;
}

TFPP_INLINE Expr to_operand(const ValueView& value) {
  text::ShortText plain;
  if (append_uncommented(plain, value, Precedence::conditional) == nullptr) return to_expr(value);
  Expr result = ExprWriter::start(Precedence::primary);
  append_operand(ExprWriter::text(result), value, Precedence::conditional);
  return result;
}

/// Returns whether `.name` or `[key]` can follow `e` directly. A number needs parentheses.
inline bool takes_steps(const ExprView& e) noexcept {
  const bool is_number = !e.text.empty() && e.text.front() >= '-' && e.text.front() <= '9';
  return e.precedence == Precedence::primary && !e.is_template && !is_number;
}

inline void append_before_steps(text::ShortText& out, const ExprView& e) {
  out.add_flags(e.suspects);
  if (takes_steps(e)) {
    out += e.text;
  } else {
    append_native(out, e.text, Precedence::conditional, e.is_template, Precedence::primary);
  }
}

}  // namespace detail

TFPP_INLINE Expr cond(const ValueView& condition, const ValueView& yes, const ValueView& no) {
  Expr result = detail::ExprWriter::start(Precedence::conditional);
  detail::text::ShortText& out = detail::ExprWriter::text(result);
  detail::append_operand(out, condition, Precedence::logical_or);
  out += " ? ";
  detail::append_operand(out, yes, Precedence::conditional);
  out += " : ";
  detail::append_operand(out, no, Precedence::conditional);
  return result;
}

TFPP_INLINE std::string to_native(const ValueView& value) {
  detail::text::ShortText out;
  const auto repeated =
      value.as_stored() != nullptr ? detail::RepeatedKeys::keep : detail::RepeatedKeys::reject;
  detail::NativePrinter(out, Precedence::conditional, repeated).print(value);
  detail::text::scan(out.view());
  return std::string(out.view());
}

TFPP_INLINE Expr to_expr(const ValueView& value) {
  if (const Expr* e = value.as_expr()) return *e;
  detail::text::ShortText out;
  if (const std::string_view* text = value.as_text()) {
    // Store the string as a template, so that it can be spliced into other templates.
    detail::text::scan(*text);
    detail::text::append_template_escaped(out, *text);
    out.add_flags(detail::suspects_in(*text));
    return detail::from_template(std::move(out));
  }
  detail::NativePrinter printer(out, Precedence::conditional);
  printer.print_with_comments(value);
  return detail::from_native(std::move(out), printer.precedence());
}

TFPP_INLINE Expr Expr::attr(std::string_view name) const {
  if (!detail::text::is_identifier(name)) {
    detail::fail(
        {"\"", name, "\" is not an attribute name; use [\"", name, "\"] to look up a map key"});
  }
  Expr result(Precedence::primary);
  if (precedence_ == detail::legacy_splat && !text_.view().starts_with('-') &&
      !text_.view().starts_with('!')) [[unlikely]] {
    result = *this;
  } else {
    detail::append_before_steps(result.text_, view());
  }
  result.text_ += '.';
  result.text_ += name;
  return result;
}

TFPP_INLINE Expr Expr::operator[](const ValueView& key) const {
  if (is_splat_list_)
    detail::fail({"[] after splat(name) would index each element of ", text_.view(),
                  "; write fn::element(list, index) for one element, or splat().attr(name)[index] "
                  "to index each"});
  Expr result(Precedence::primary);
  detail::append_before_steps(result.text_, view());
  result.text_ += '[';
  // In parentheses, the index would no longer be a part of an address, as `import` requires.
  if (detail::append_uncommented(result.text_, key, Precedence::conditional) != nullptr)
    throw Error("an index cannot have a comment; put the comment on the whole expression");
  result.text_ += ']';
  return result;
}

TFPP_INLINE Expr Expr::splat() const {
  Expr result(Precedence::primary);
  detail::append_before_steps(result.text_, view());
  result.text_ += "[*]";
  return result;
}

}  // namespace tfpp
