// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/formatting.hpp>
#include <tfpp/ostream.hpp>

#include <concepts>
#include <format>
#include <string_view>
#include <type_traits>

/// @file
/// Lets `std::format` and `std::println` take every result that `<<` prints, with the same text.
/// The headers for loading, checking, testing and running Terraform include this one.
///
///     std::println("{}", check(doc));
///     std::format("{:>8}", diagnostic.severity)  // "   error"
///
/// An `Expr`, a `Value`, a `ValueReader` or a block cannot be formatted, because it would become
/// plain text. Use `tmpl` to put it into a string, or call a reader's `as_string` or `json`.

/// @cond
// NOLINTBEGIN(bugprone-std-namespace-modification): the constraints admit only tfpp's types.
template <tfpp::detail::PrintedResult T>
struct std::formatter<T, char> : std::formatter<std::string_view> {
  auto format(const T& result, auto& context) const {
    tfpp::detail::PrintedText printed;
    printed << result;
    return std::formatter<std::string_view>::format(printed.text, context);
  }
};

// `Diagnostics` and `JsonValue` are also ranges, which the standard library would format.
template <std::ranges::input_range T>
  requires std::same_as<T, std::remove_cvref_t<T>> &&
               (tfpp::detail::PrintedResult<T> || tfpp::detail::ReadValue<T>)
constexpr std::range_format std::format_kind<T> = std::range_format::disabled;
// NOLINTEND(bugprone-std-namespace-modification)
/// @endcond
