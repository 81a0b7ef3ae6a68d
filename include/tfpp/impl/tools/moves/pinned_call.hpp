// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <algorithm>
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

/// Returns the source of a remote module without its query, and without the dotted version numbers
/// before its subdirectory. So `vpc-1.2.zip` and `vpc-1.3.zip` are one module, but `//pg14` and
/// `//pg15` are two.
inline std::string without_version(std::string_view source) {
  source = source.substr(0, source.find('?'));
  std::string out;
  while (!source.empty() && (!source.starts_with("//") || out.ends_with(':'))) {
    const std::size_t size = (std::min)(source.find_first_not_of("0123456789."), source.size());
    const std::string_view part = source.substr(0, (std::max)(size, 1UZ));
    if (part.find('.', 1) >= part.size() - 1) out += part;
    source.remove_prefix(part.size());
  }
  return out += source;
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
