// SPDX-License-Identifier: BSL-1.0
// Tests a provider's version against a constraint.
#pragma once

#include <tfpp/impl/base/text/version_constraint.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The numeric segments of a version in a constraint.
struct ConstraintVersion {
  /// Major, minor and patch. Omitted segments are 0.
  std::array<std::uint64_t, 3> numbers{};
  /// The number of segments, including any after the third.
  std::size_t count = 0;
  /// Whether any segment after the third is nonzero.
  bool has_rest = false;
  bool is_prerelease = false;

  explicit ConstraintVersion(std::string_view text);

 private:
  static std::uint64_t take_number(std::string_view& text) noexcept;
};

/// Returns whether a version satisfies one comparison. Prerelease suffixes are ignored.
bool satisfies(const ConstraintVersion& version, const text::VersionComparison& comparison);

/// Returns whether a provider's version satisfies a constraint such as `~> 5.0, != 5.2.0`.
/// @see https://developer.hashicorp.com/terraform/language/expressions/version-constraints
bool satisfies(std::string_view version, std::string_view constraint);

/// Terraform parses the constraints of providers more strictly than the others. Returns what it
/// rejects in a constraint that is otherwise valid, or an empty string.
std::string_view provider_constraint_error(std::string_view constraint);

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/files/schema/version.ipp>
#endif
