// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/files/schema/version.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE ConstraintVersion::ConstraintVersion(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  while (true) {
    const std::uint64_t number = take_number(text);
    if (count < numbers.size()) {
      numbers[count] = number;
    } else {
      has_rest = has_rest || number != 0;
    }
    ++count;
    if (!text.starts_with('.')) break;
    text.remove_prefix(1);
  }
  is_prerelease = !text.empty() && text.front() != '+';
}

TFPP_INLINE std::uint64_t ConstraintVersion::take_number(std::string_view& text) noexcept {
  // Larger than any real version number, but small enough not to overflow.
  constexpr std::uint64_t most = 1'000'000'000'000;
  std::uint64_t number = 0;
  while (!text.empty() && text.front() >= '0' && text.front() <= '9') {
    number = std::min(most, number * 10 + static_cast<std::uint64_t>(text.front() - '0'));
    text.remove_prefix(1);
  }
  return number;
}

TFPP_INLINE bool satisfies(const ConstraintVersion& version,
                           const text::VersionComparison& comparison) {
  const ConstraintVersion bound(comparison.version);
  const std::string_view op = comparison.op;
  if (version.numbers == bound.numbers) return op != "!=" && op != "<" && op != ">";
  if (version.numbers < bound.numbers) return op == "!=" || op.front() == '<';
  if (op != "~>") return op == "!=" || op.front() == '>';
  return version.numbers[0] == bound.numbers[0] &&
         (bound.count < 3 || version.numbers[1] == bound.numbers[1]);
}

TFPP_INLINE bool satisfies(std::string_view version, std::string_view constraint) {
  const ConstraintVersion own(version);
  while (true) {
    const std::size_t comma = constraint.find(',');
    if (!satisfies(own, text::version_comparison(constraint.substr(0, comma)))) return false;
    if (comma == std::string_view::npos) return true;
    constraint.remove_prefix(comma + 1);
  }
}

TFPP_INLINE std::string_view provider_constraint_error(std::string_view constraint) {
  constexpr std::size_t npos = std::string_view::npos;
  while (true) {
    const std::size_t comma = constraint.find(',');
    const std::string_view whole = text::trim_whitespace(constraint.substr(0, comma));
    const auto [op, number] = text::version_comparison(whole);
    const std::string_view digits = number.substr(0, number.find_first_of("-+"));
    if (number.starts_with('v')) return "Remove the \"v\" before the version.";
    if (digits.find_first_not_of("0123456789.") != npos || number.find('~') != npos)
      return "Expected a version such as 1.2.0 or 1.2.0-beta.";
    if (std::count(digits.begin(), digits.end(), '.') > 2)
      return "A version has at most three numbers.";
    if (whole.size() > op.size() + 1 + number.size() || whole.find_first_of("\t\n\f\r") != npos)
      return "Put at most one space after the operator.";
    if (comma == npos) return {};
    constraint.remove_prefix(comma + 1);
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
