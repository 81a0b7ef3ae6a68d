// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <cstdint>
#include <string_view>

/// Decides which versions a constraint allows.
/// @see https://developer.hashicorp.com/terraform/language/expressions/version-constraints
namespace tfpp::detail {

/// Compares major, minor and patch, and returns a negative, zero or positive number.
int compare_versions(const ParsedVersion& a, const ParsedVersion& b) noexcept;

/// Returns whether a provider's version satisfies a constraint such as `~> 5.0, != 5.2.0`.
/// Prerelease suffixes are ignored.
bool satisfies(std::string_view version, std::string_view constraint);

/// Terraform evaluates the constraints on itself and on providers with different libraries.
enum class Constrained : std::uint8_t { terraform, provider };

/// Returns whether any version can satisfy a constraint. Takes O(n log n) time.
bool is_satisfiable(std::string_view constraint, Constrained subject);

/// Terraform parses the constraints of providers more strictly than the others. Returns what it
/// rejects in a constraint that is otherwise valid, or an empty string.
std::string_view provider_constraint_error(std::string_view constraint);

enum class VersionVerdict : std::uint8_t { accepted, rejected, names_prerelease };

/// Tests a `required_version` constraint. It accepts a minor version if any of its patch releases
/// satisfies it. Takes O(n log n) time in the number of comparisons.
VersionVerdict judge_version(std::string_view constraint, grammar::Version version);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/syntax/version_matching.ipp>
#endif
