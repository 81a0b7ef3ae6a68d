// SPDX-License-Identifier: BSL-1.0
#pragma once

// `for` expressions, built from C++ lambdas.
// See https://developer.hashicorp.com/terraform/language/expressions/for

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/document/expr/loop.hpp>

#include <concepts>
#include <cstddef>
#include <type_traits>
#include <utility>

namespace tfpp {

/// The result of a `for_map` lambda. Created by `entry`.
struct MapEntry {
  Expr key;
  Expr value;
};

/// Pairs the key and the value that one iteration of `for_map` produces.
///
///     for_map(var("xs"), [](Expr v) { return entry(v, true); })
///     // { for v in var.xs : v => true }
///
/// @throws Error if `to_expr` rejects `key` or `value`.
[[nodiscard]] inline MapEntry entry(const ValueView& key, const ValueView& value) {
  return {detail::to_operand(key), detail::to_operand(value)};
}

/// A filter for `for_list` and `for_map`. Created by `where`.
template <class Predicate>
struct Where {
  Predicate predicate;
};

/// Adds an `if` clause to `for_list` or `for_map`. `predicate` must take `(Expr value)` or
/// `(Expr key, Expr value)` and return the condition; otherwise the loop does not compile.
///
///     for_list(var("xs"), [](Expr v) { return v.attr("id"); },
///              where([](Expr v) { return v != nullptr; }))
///     // [for v in var.xs : v.id if v != null]
template <class Predicate>
[[nodiscard]] Where<std::decay_t<Predicate>> where(Predicate&& predicate) {
  return {std::forward<Predicate>(predicate)};
}

namespace detail {
struct Grouped {};
}  // namespace detail

/// An option for `for_map` that groups values with the same key into a list. Without it, Terraform
/// rejects duplicate keys.
///
///     for_map(var("users"), [](Expr k, Expr v) { return entry(v.attr("role"), k); }, grouped)
///     // { for k, v in var.users : v.role => k... }
inline constexpr detail::Grouped grouped{};

namespace detail {

template <class Option>
inline constexpr bool is_where = false;
template <class Predicate>
inline constexpr bool is_where<Where<Predicate>> = true;
template <class Option>
inline constexpr bool is_grouped = std::same_as<Option, Grouped>;

template <class Option>
void apply_option(Loop& loop, Option& option) {
  if constexpr (is_where<Option>) {
    using Lambda = decltype(option.predicate);
    static_assert(LoopLambda<Lambda>,
                  "the lambda passed to where must take (Expr value) or (Expr key, Expr value)");
    if constexpr (LoopLambda<Lambda>) {
      static_assert(ReturnsValue<Lambda>,
                    "the lambda passed to where must return a condition: an Expr");
      if constexpr (ReturnsValue<Lambda>) {
        const auto& condition = call_lambda(loop, option.predicate);
        loop.set_condition(condition);
      }
    }
  } else {
    loop.set_groups();
  }
}

template <class... Options>
consteval bool check_list_options() {
  constexpr bool known = (is_where<Options> && ...);
  static_assert(known, "the only option of for_list is where(...)");
  static_assert(sizeof...(Options) <= 1 || !known, "where(...) can be given only once");
  return known && sizeof...(Options) <= 1;
}

template <class... Options>
consteval bool check_map_options() {
  constexpr bool known = ((is_where<Options> || is_grouped<Options>) && ...);
  constexpr bool one_where = (std::size_t{is_where<Options>} + ... + 0U) <= 1;
  constexpr bool one_grouped = (std::size_t{is_grouped<Options>} + ... + 0U) <= 1;
  static_assert(known, "the options of for_map are where(...) and grouped");
  static_assert(one_where, "where(...) can be given only once");
  static_assert(one_grouped, "grouped can be given only once");
  return known && one_where && one_grouped;
}

template <class Lambda>
consteval bool check_list_lambda() {
  constexpr bool is_callable = LoopLambda<Lambda>;
  static_assert(is_callable,
                "the lambda passed to for_list must take (Expr value) or (Expr key, Expr value)");
  if constexpr (is_callable) {
    static_assert(ReturnsValue<Lambda>,
                  "the lambda passed to for_list must return a value, such as an Expr, a string, a "
                  "number, an Object, a List or a block");
    return ReturnsValue<Lambda>;
  }
  return false;
}

template <class Lambda>
consteval bool check_map_lambda() {
  constexpr bool is_callable = LoopLambda<Lambda>;
  static_assert(is_callable,
                "the lambda passed to for_map must take (Expr value) or (Expr key, Expr value)");
  if constexpr (is_callable) {
    constexpr bool returns_entry = std::same_as<LambdaResult<Lambda>, MapEntry>;
    static_assert(returns_entry, "the lambda passed to for_map must return entry(key, value)");
    return returns_entry;
  }
  return false;
}

}  // namespace detail

/// Builds a `for` expression that transforms `collection` into a list.
///
///     for_list(var("xs"), [](Expr value) { return value.attr("id"); })
///     // [for v in var.xs : v.id]
///
/// `lambda` takes `(Expr value)` or `(Expr key, Expr value)`, where the key of a list element is
/// its index, and returns anything that converts to a value. It is called exactly once, before
/// `for_list` returns. The only option is `where(...)`.
///
/// The loop variables get names that do not clash with anything in the loop: `k` and `v`, then `k2`
/// and `v2` in a nested loop, and so on. Do not use them outside the lambda.
///
/// An unsuitable lambda or option does not compile. Exceptions from the lambdas propagate.
/// @param options at most one `where(...)`, which filters the elements
template <class Lambda, class... Options>
[[nodiscard]] Expr for_list(const ValueView& collection, Lambda&& lambda, Options... options) {
  constexpr bool fits = detail::check_list_lambda<std::remove_reference_t<Lambda>>();
  constexpr bool options_fit = detail::check_list_options<Options...>();
  detail::Loop loop;
  if constexpr (fits && options_fit) {
    loop.set_collection(collection);
    const auto& result = detail::call_lambda(loop, lambda);
    loop.set_result(result);
    (detail::apply_option(loop, options), ...);
  }
  return loop.tuple();
}

/// Builds a `for` expression that transforms `collection` into an object. Works like `for_list`,
/// except that `lambda` returns `entry(key, value)`. The `options` are `where(...)` and `grouped`,
/// in any order.
///
///     for_map(var("xs"), [](Expr k, Expr v) { return entry(k, v.attr("id")); })
///     // { for k, v in var.xs : k => v.id }
///
/// An unsuitable lambda or option does not compile. Exceptions from the lambdas propagate.
template <class Lambda, class... Options>
[[nodiscard]] Expr for_map(const ValueView& collection, Lambda&& lambda, Options... options) {
  constexpr bool fits = detail::check_map_lambda<std::remove_reference_t<Lambda>>();
  constexpr bool options_fit = detail::check_map_options<Options...>();
  detail::Loop loop;
  if constexpr (fits && options_fit) {
    loop.set_collection(collection);
    const MapEntry& member = detail::call_lambda(loop, lambda);
    loop.set_result_key(member.key);
    loop.set_result(member.value);
    (detail::apply_option(loop, options), ...);
  }
  return loop.object();
}

}  // namespace tfpp
