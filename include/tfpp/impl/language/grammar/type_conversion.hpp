// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/type_kind.hpp>

#include <cstddef>
#include <string_view>

/// Which kinds of values Terraform converts to which, and which strings are numbers or bools.
///
///     kind_converts(TypeKind::tuple, TypeKind::set);  // true
///     text_converts("1e3", TypeKind::number);         // true
///     converts_to_bool("yes");                        // false
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion
namespace tfpp::detail {

/// Returns whether some values of the kind `from` convert to the kind `to`. Whether a given value
/// does also depends on its text or its elements.
[[nodiscard]] constexpr bool kind_converts(grammar::TypeKind from, grammar::TypeKind to) noexcept {
  if (from == to || from == grammar::TypeKind::any || to == grammar::TypeKind::any) return true;
  // Numbers and bools do not convert to each other.
  if (grammar::is_primitive(from) && grammar::is_primitive(to))
    return from == grammar::TypeKind::string || to == grammar::TypeKind::string;
  if (to == grammar::TypeKind::list || to == grammar::TypeKind::set)
    return grammar::is_sequence(from);
  return grammar::has_keys(from) && grammar::has_keys(to);
}

/// Returns whether Terraform converts a string to `true`, as it does `"true"` and `"1"`.
[[nodiscard]] constexpr bool converts_to_true(std::string_view text) noexcept {
  return text == "true" || text == "1";
}
/// Returns whether Terraform converts a string to `false`, as it does `"false"` and `"0"`.
[[nodiscard]] constexpr bool converts_to_false(std::string_view text) noexcept {
  return text == "false" || text == "0";
}
/// Returns whether Terraform accepts a string where it expects a bool.
[[nodiscard]] constexpr bool converts_to_bool(std::string_view text) noexcept {
  return converts_to_true(text) || converts_to_false(text);
}

/// Returns whether Terraform can convert the string `text` to a number. Accepts decimal notation
/// and `inf`, but not hexadecimal notation.
[[nodiscard]] constexpr bool converts_to_number(std::string_view text) noexcept {
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  if (text == "inf" || text == "Inf") return true;
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t start = at;
    while (at < text.size() && text[at] >= '0' && text[at] <= '9') ++at;
    return at - start;
  };
  std::size_t mantissa = digits();
  if (at < text.size() && text[at] == '.') {
    ++at;
    mantissa += digits();
  }
  if (mantissa == 0) return false;
  constexpr std::string_view exponents = "eEpP";
  if (at < text.size() && exponents.contains(text[at])) {
    ++at;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) ++at;
    if (digits() == 0) return false;
  }
  return at == text.size();
}

/// Returns whether Terraform converts the string `text` to the kind `to`.
[[nodiscard]] constexpr bool text_converts(std::string_view text, grammar::TypeKind to) noexcept {
  if (to == grammar::TypeKind::number) return converts_to_number(text);
  if (to == grammar::TypeKind::boolean) return converts_to_bool(text);
  return kind_converts(grammar::TypeKind::string, to);
}

}  // namespace tfpp::detail
