// SPDX-License-Identifier: BSL-1.0
#pragma once

// The syntax of version constraints.
// See https://developer.hashicorp.com/terraform/language/expressions/version-constraints

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail::text {

constexpr std::string_view trim_whitespace(std::string_view text) noexcept {
  constexpr std::string_view whitespace = " \t\n\f\r";
  const std::size_t first = text.find_first_not_of(whitespace);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(whitespace) - first + 1);
}

constexpr bool is_digit(char c) noexcept { return c >= '0' && c <= '9'; }

constexpr bool is_version_letter(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '~';
}

/// Returns the length of the dot-separated alphanumeric words at the start of `text`, or 0 if any
/// word is empty.
constexpr std::size_t words_length(std::string_view text) noexcept {
  std::size_t at = 0;
  while (true) {
    const std::size_t word = at;
    while (at < text.size() && (is_digit(text[at]) || is_version_letter(text[at]))) ++at;
    if (at == word) return 0;
    if (at == text.size() || text[at] != '.') return at;
    ++at;
  }
}

/// Returns whether `text` is a version, such as `1`, `1.2.3`, `v1.2.0-beta.1+build` or `1.2beta`.
constexpr bool is_version(std::string_view text) noexcept {
  if (text.starts_with('v')) text.remove_prefix(1);
  std::size_t at = 0;
  while (true) {
    const std::size_t number = at;
    while (at < text.size() && is_digit(text[at])) ++at;
    // Terraform stores each number in 64 bits.
    constexpr std::size_t most_digits = 19;
    if (at == number || (at - number > most_digits && text[number] != '0')) return false;
    if (at == text.size() || text[at] != '.') break;
    ++at;
  }
  text.remove_prefix(at);
  if (!text.empty() && is_version_letter(text.front())) {
    const std::size_t length = words_length(text);
    if (length == 0) return false;
    text.remove_prefix(length);
  }
  if (text.empty()) return true;
  return text.front() == '+' && text.size() > 1 && words_length(text.substr(1)) == text.size() - 1;
}

/// One comparison of a version constraint.
struct VersionComparison {
  std::string_view op{};
  std::string_view version{};
};

/// Splits a comparison such as `>= 1.5` into operator and version. The operator defaults to `=`.
constexpr VersionComparison version_comparison(std::string_view text) noexcept {
  text = trim_whitespace(text);
  for (const std::string_view op : {"!=", ">=", "<=", "~>", "=", ">", "<"}) {
    if (text.starts_with(op)) return {op, trim_whitespace(text.substr(op.size()))};
  }
  return {"=", text};
}

/// Returns whether `text` is a version constraint: a comma-separated list of comparisons, such as
/// `>= 1.5, < 2.0` or `~> 5.0`.
constexpr bool is_version_constraint(std::string_view text) noexcept {
  while (true) {
    const std::size_t comma = text.find(',');
    if (!is_version(version_comparison(text.substr(0, comma)).version)) return false;
    if (comma == std::string_view::npos) return true;
    text.remove_prefix(comma + 1);
  }
}

}  // namespace detail::text
}  // namespace v1
}  // namespace tfpp
