// SPDX-License-Identifier: BSL-1.0
#pragma once

// The syntax of versions and version constraints. Their meaning is in version_matching.hpp.
// See https://developer.hashicorp.com/terraform/language/expressions/version-constraints

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

constexpr std::string_view trim_whitespace(std::string_view text) noexcept {
  constexpr std::string_view whitespace = " \t\n\f\r";
  const std::size_t first = text.find_first_not_of(whitespace);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(whitespace) - first + 1);
}

constexpr bool is_version_digit(char c) noexcept { return c >= '0' && c <= '9'; }

constexpr bool is_version_letter(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '~';
}

/// Returns the length of the dot-separated alphanumeric words at the start of `text`, or 0 if any
/// word is empty.
constexpr std::size_t version_words_length(std::string_view text) noexcept {
  std::size_t at = 0;
  while (true) {
    const std::size_t word = at;
    while (at < text.size() && (is_version_digit(text[at]) || is_version_letter(text[at]))) ++at;
    if (at == word) return 0;
    if (at == text.size() || text[at] != '.') return at;
    ++at;
  }
}

/// A version, split into its numbers and the rest.
struct ParsedVersion {
  /// Major, minor and patch. Omitted numbers are 0.
  std::uint64_t numbers[3]{};
  /// How many numbers there are, including any after the third.
  std::size_t count = 0;
  /// Whether any number after the third is nonzero.
  bool has_rest = false;
  bool has_invalid_number = false;
  /// What follows the numbers, such as `-beta.1+build`.
  std::string_view suffix{};

  [[nodiscard]] constexpr bool is_prerelease() const noexcept {
    return !suffix.empty() && suffix.front() != '+';
  }
};

/// Splits a version. `text` need not be valid.
constexpr ParsedVersion parse_version(std::string_view text) noexcept {
  // Terraform stores each number in 64 bits.
  constexpr std::size_t most_digits = 19;
  // Larger than any valid number, but small enough not to overflow.
  constexpr std::uint64_t most = std::uint64_t{1} << 63U;
  ParsedVersion out;
  for (std::size_t at = text.starts_with('v') ? 1 : 0;; ++at) {
    const std::size_t first = at;
    std::uint64_t number = 0;
    for (; at < text.size() && is_version_digit(text[at]); ++at) {
      number = number > most / 10 ? most : number * 10 + static_cast<std::uint64_t>(text[at] - '0');
    }
    if (at == first || (at - first > most_digits && text[first] != '0'))
      out.has_invalid_number = true;
    if (out.count < 3) out.numbers[out.count] = number;
    if (++out.count > 3 && number != 0) out.has_rest = true;
    if (at == text.size() || text[at] != '.') {
      out.suffix = text.substr(at);
      return out;
    }
  }
}

/// Returns whether `text` is a version, such as `1`, `1.2.3`, `v1.2.0-beta.1+build` or `1.2beta`.
constexpr bool is_version(std::string_view text) noexcept {
  const ParsedVersion version = parse_version(text);
  if (version.has_invalid_number) return false;
  const std::string_view build = version.suffix.substr(version_words_length(version.suffix));
  return build.empty() || (build.front() == '+' && build.size() > 1 &&
                           version_words_length(build.substr(1)) == build.size() - 1);
}

/// One comparison of a version constraint.
struct VersionComparison {
  std::string_view op{};
  /// The whitespace after the operator.
  std::string_view spacing{};
  std::string_view version{};
};

/// Splits a comparison such as `>= 1.5` into operator and version. The operator defaults to `=`.
constexpr VersionComparison parse_comparison(std::string_view text) noexcept {
  text = trim_whitespace(text);
  for (const std::string_view op : {"!=", ">=", "<=", "~>", "=", ">", "<"}) {
    if (!text.starts_with(op)) continue;
    text.remove_prefix(op.size());
    const std::string_view version = trim_whitespace(text);
    return {op, text.substr(0, text.size() - version.size()), version};
  }
  return {"=", {}, text};
}

/// Calls `test(VersionComparison)` for the comma-separated comparisons of a constraint until it
/// returns false. Returns whether it never did.
template <class Test>
constexpr bool all_comparisons(std::string_view constraint, const Test& test) {
  while (true) {
    const std::size_t comma = constraint.find(',');
    if (!test(parse_comparison(constraint.substr(0, comma)))) return false;
    if (comma == std::string_view::npos) return true;
    constraint.remove_prefix(comma + 1);
  }
}

/// Returns whether `text` is a version constraint, such as `>= 1.5, < 2.0` or `~> 5.0`.
constexpr bool is_version_constraint(std::string_view text) noexcept {
  return all_comparisons(text,
                         [](const VersionComparison& each) { return is_version(each.version); });
}

}  // namespace tfpp::detail
