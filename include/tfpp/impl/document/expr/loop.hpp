// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/expr.hpp>
#include <tfpp/impl/document/expr/marks.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>

#include <cstddef>
#include <string_view>
#include <type_traits>
#include <utility>

/// Shared implementation of `for` expressions and `for` directives: passes the loop variables to a
/// C++ lambda and chooses names for them that do not capture other names.
namespace tfpp::detail {

/// Returns whether `text` uses `name` as a free or bound variable, as opposed to an attribute name,
/// an object key or a function name.
bool names_variable(std::string_view text, Lexer::Start start, std::string_view name);

/// A loop under construction. The lambdas receive placeholders for the loop variables, because
/// unused names can be chosen only after the whole body is known.
///
/// Inner loops get higher numbers than outer loops. Nesting is tracked per thread, so a loop and
/// everything in it must be built on the same thread.
class Loop {
 public:
  Loop();
  Loop(const Loop&) = delete;
  Loop& operator=(const Loop&) = delete;
  ~Loop();

  Expr key();
  [[nodiscard]] Expr value() const {
    return from_native(text::ShortText(value_), Precedence::primary);
  }

  void set_collection(const ValueView& collection) { print(collection_, collection); }
  void set_result(const ValueView& result) { print(result_, result); }
  void set_result_key(const ValueView& key) { print(result_key_, key); }
  void set_condition(const ValueView& condition) { print(condition_, condition); }
  void set_groups() { groups_ = true; }

  /// Returns the loop as `[for v in xs : v.id if v != null]`.
  [[nodiscard]] Expr tuple();

  /// Returns the loop as `{ for k, v in xs : k => v... if v != null }`.
  [[nodiscard]] Expr object();

  /// Returns the loop as `%{ for v in xs }${v}%{ endfor }`. `content` is template source that must
  /// not end in a way that escapes the closing directive.
  [[nodiscard]] Expr directive(std::string_view content, Suspects suspects);

 private:
  static void print(text::ShortText& out, const ValueView& value);

  void append_head(text::ShortText& out, Lexer::Start start);

  void append_condition(text::ShortText& out) const;

  /// Returns a name that the loop body does not use: `v`, `v2`, `v3` and so on.
  [[nodiscard]] text::ShortText free_name(char letter, Lexer::Start start) const;

  /// Appends `text`, replacing the placeholders with the chosen names.
  void append_renamed(text::ShortText& out, std::string_view text) const;

  std::size_t number_;
  bool has_key_ = false;
  bool groups_ = false;
  /// `key_` and `value_` are the placeholders; `key_name_` and `value_name_` replace them.
  text::ShortText key_{};
  text::ShortText value_{};
  text::ShortText key_name_{};
  text::ShortText value_name_{};
  text::ShortText collection_{};
  text::ShortText result_key_{};
  text::ShortText result_{};
  text::ShortText condition_{};
};

template <class Lambda>
concept TakesValue = requires(Lambda& lambda, Expr e) { lambda(std::move(e)); };
template <class Lambda>
concept TakesKeyAndValue = requires(Lambda& lambda, Expr e) { lambda(std::move(e), std::move(e)); };
template <class Lambda>
concept LoopLambda = TakesValue<Lambda> || TakesKeyAndValue<Lambda>;

template <class Lambda>
decltype(auto) call_lambda(Loop& loop, Lambda& lambda) {
  if constexpr (TakesValue<Lambda>) {
    return lambda(loop.value());
  } else {
    return lambda(loop.key(), loop.value());
  }
}

template <class Lambda>
using LambdaResult =
    std::remove_cvref_t<decltype(call_lambda(std::declval<Loop&>(), std::declval<Lambda&>()))>;

template <class Lambda>
concept ReturnsValue =
    !std::is_void_v<LambdaResult<Lambda>> && Viewable<LambdaResult<Lambda>, true>;

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/loop.ipp>
#endif
