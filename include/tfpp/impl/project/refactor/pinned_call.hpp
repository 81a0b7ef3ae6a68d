// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether a Git `ref` is written like the tag of a release: it has a version of three
/// numbers, as `vpc-1.2.3` does, or is like `v1.2`. Branches have names such as `release-1.2`.
inline bool is_release_tag(std::string_view ref) {
  std::string shape;  // `ref` with a `0` for each number
  for (const char c : ref) {
    const bool is_digit = c >= '0' && c <= '9';
    if (!is_digit || !shape.ends_with('0')) shape += is_digit ? '0' : c;
  }
  return shape == "v0.0" || shape.contains("0.0.0");
}

/// Returns whether a module call names one version of its source: an exact `version`, or a `ref`
/// that is a commit or the tag of a release. Any other `ref` may be a branch.
inline bool is_pinned_call(std::string_view source, std::string_view version) {
  constexpr auto missing = std::string_view::npos;
  if (!version.empty()) return version.find_first_of("<>~!$") == missing;
  constexpr std::string_view option = "ref=";
  const std::size_t start = source.find(option, source.find('?'));
  if (start == missing || source.find('$') != missing) return false;
  source.remove_prefix(start + option.size());
  const std::string_view ref = source.substr(0, source.find('&'));
  if (is_release_tag(ref)) return true;
  constexpr std::size_t shortest_commit = 7;
  return ref.size() >= shortest_commit && ref.find_first_not_of("0123456789abcdef") == missing;
}

}  // namespace tfpp::detail
