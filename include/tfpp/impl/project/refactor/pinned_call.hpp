// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a module call names one version of its source: an exact `version`, or a `ref`
/// that is a commit or has a version number in it. Any other `ref` may be a branch.
inline bool is_pinned_call(std::string_view source, std::string_view version) {
  constexpr auto missing = std::string_view::npos;
  if (!version.empty()) return version.find_first_of("<>~!$") == missing;
  constexpr std::string_view option = "ref=";
  const std::size_t start = source.find(option, source.find('?'));
  if (start == missing || source.find('$') != missing) return false;
  source.remove_prefix(start + option.size());
  const std::string_view ref = source.substr(0, source.find('&'));
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  for (std::size_t i = 1; i + 1 < ref.size(); ++i)
    if (ref[i] == '.' && is_digit(ref[i - 1]) && is_digit(ref[i + 1])) return true;
  constexpr std::size_t shortest_commit = 7;
  return ref.size() >= shortest_commit && ref.find_first_not_of("0123456789abcdef") == missing;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
