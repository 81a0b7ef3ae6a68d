// SPDX-License-Identifier: BSL-1.0
#pragma once

// The template directives `%{ if }` and `%{ for }`.
// See https://developer.hashicorp.com/terraform/language/expressions/strings#directives

#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/impl/document/expr/loop.hpp>

#include <string_view>
#include <type_traits>
#include <utility>

namespace tfpp {

namespace detail {

/// Wraps template source in an `Expr`, so that `Template` inserts it verbatim and keeps the
/// preceding text from escaping it.
inline Expr template_piece(std::string_view text) {
  return detail::from_template(text::ShortText(text));
}

}  // namespace detail

/// Builds a template that renders `yes` if `condition` is true and `no` otherwise. Both branches
/// accept the same values as the arguments of `tmpl`. The result can be nested in another template.
///
///     tmpl("web{}", template_if(var("blue"), "-blue"))
///     // "web%{ if var.blue }-blue%{ endif }"
///     template_if(var("on"), "yes", var("other"))
///     // "%{ if var.on }yes%{ else }${var.other}%{ endif }"
///
/// @throws Error if `yes` or `no` is null, a list or an object, or has a comment.
[[nodiscard]] Expr template_if(const ValueView& condition, const ValueView& yes,
                               const ValueView& no = "");

/// Builds a template that renders a body once for each element of `collection`. As in `for_list`,
/// `lambda` takes `(Expr value)` or `(Expr key, Expr value)`. It returns the body: a string, an
/// expression or a template.
///
///     template_for(var("hosts"), [](Expr host) { return tmpl("{}\n", host); })
///     // "%{ for v in var.hosts }${v}\n%{ endfor }"
///
/// @throws Error if `lambda` returns null, a list, an object or a value with a comment. Exceptions
/// from `lambda` propagate.
template <class Lambda>
[[nodiscard]] Expr template_for(const ValueView& collection, Lambda&& lambda) {
  using Callable = std::remove_reference_t<Lambda>;
  static_assert(
      detail::LoopLambda<Callable>,
      "the lambda passed to template_for must take (Expr value) or (Expr key, Expr value)");
  detail::Loop loop;
  Template content;
  if constexpr (detail::LoopLambda<Callable>) {
    static_assert(detail::ReturnsValue<Callable>,
                  "the lambda passed to template_for must return a string, an Expr or a template");
    if constexpr (detail::ReturnsValue<Callable>) {
      loop.set_collection(collection);
      const auto& result = detail::call_lambda(loop, lambda);
      content.interpolate(result);
    }
  }
  // Append the closing directive temporarily, so that a trailing `%` in the body is escaped.
  constexpr std::string_view end = "%{ endfor }";
  content.interpolate(detail::template_piece(end));
  const Expr text = std::move(content).expr();
  return loop.directive(text.view().text.substr(0, text.view().text.size() - end.size()),
                        text.view().suspects);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/directives.ipp>
#endif
