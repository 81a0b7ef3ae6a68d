// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <vector>

namespace tfpp::detail {

TFPP_INLINE int compare_versions(const ParsedVersion& a, const ParsedVersion& b) noexcept {
  for (std::size_t i = 0; i < 3; ++i)
    if (a.numbers[i] != b.numbers[i]) return a.numbers[i] < b.numbers[i] ? -1 : 1;
  return 0;
}

/// Returns whether `version` satisfies one comparison, judging by major, minor and patch.
inline bool satisfies(const ParsedVersion& version, std::string_view op, const ParsedVersion& bound,
                      Constrained subject) noexcept {
  const int order = compare_versions(version, bound);
  if (order == 0) return op != "!=" && op != "<" && op != ">";
  if (order < 0) return op == "!=" || op.front() == '<';
  if (op != "~>") return op == "!=" || op.front() == '>';
  // Only the last given number may increase, but never the major version of a provider.
  const bool keeps_major = bound.count > 1 || subject == Constrained::provider;
  return (!keeps_major || version.numbers[0] == bound.numbers[0]) &&
         (bound.count < 3 || version.numbers[1] == bound.numbers[1]);
}

TFPP_INLINE bool satisfies(std::string_view version, std::string_view constraint) {
  const ParsedVersion own = parse_version(version);
  return all_comparisons(constraint, [&](const VersionComparison& each) {
    return satisfies(own, each.op, parse_version(each.version), Constrained::provider);
  });
}

TFPP_INLINE bool is_satisfiable(std::string_view constraint, Constrained subject) {
  // If any version fits, so does the lowest that no lower bound and no `!=` excludes.
  ParsedVersion lowest;
  std::vector<ParsedVersion> excluded;
  all_comparisons(constraint, [&](const VersionComparison& each) {
    ParsedVersion bound = parse_version(each.version);
    if (each.op == ">") ++bound.numbers[2];
    if (each.op == "!=") {
      excluded.push_back(bound);
    } else if (!each.op.starts_with('<') && compare_versions(bound, lowest) > 0) {
      lowest = bound;
    }
    return true;
  });
  std::ranges::sort(excluded, [](const ParsedVersion& a, const ParsedVersion& b) {
    return compare_versions(a, b) < 0;
  });
  for (const ParsedVersion& version : excluded)
    if (compare_versions(version, lowest) == 0) ++lowest.numbers[2];
  return all_comparisons(constraint, [&](const VersionComparison& each) {
    return satisfies(lowest, each.op, parse_version(each.version), subject);
  });
}

inline std::string_view provider_comparison_error(const VersionComparison& comparison) noexcept {
  const ParsedVersion bound = parse_version(comparison.version);
  if (comparison.version.starts_with('v')) return "Remove the \"v\" before the version.";
  if ((bound.is_prerelease() && bound.suffix.front() != '-') || bound.suffix.contains('~'))
    return "Expected a version such as 1.2.0 or 1.2.0-beta.";
  if (bound.count > 3) return "A version has at most three numbers.";
  if (!comparison.spacing.empty() && comparison.spacing != " ")
    return "Put at most one space after the operator.";
  return {};
}

TFPP_INLINE std::string_view provider_constraint_error(std::string_view constraint) {
  std::string_view error;
  all_comparisons(constraint, [&](const VersionComparison& each) {
    error = provider_comparison_error(each);
    return error.empty();
  });
  return error;
}

/// The patch releases of one minor version of Terraform (1.11.0, 1.11.1, ...) that satisfy a
/// constraint.
class ReleaseSet {
 public:
  explicit ReleaseSet(grammar::Version version) : minor_{{version.major, version.minor}} {}

  /// Keeps only the releases that satisfy the comparison. Constant time.
  void constrain(std::string_view op, const ParsedVersion& bound) {
    if (bound.numbers[0] != minor_.numbers[0] || bound.numbers[1] != minor_.numbers[1]) {
      if (!satisfies(minor_, op, bound, Constrained::terraform)) take_none();
      return;
    }
    // Numbers after the third put the bound between two releases.
    const std::uint64_t patch = bound.numbers[2];
    if (op == ">") least(patch + 1);
    if (op == ">=") least(bound.has_rest ? patch + 1 : patch);
    if (op == "~>") bound.count > 3 ? take_none() : least(patch);
    if (op == "<=" || (op == "<" && bound.has_rest)) most(patch);
    if (op == "<" && !bound.has_rest) patch == 0 ? take_none() : most(patch - 1);
    if (op == "=") bound.has_rest ? take_none() : (least(patch), most(patch));
    if (op == "!=" && !bound.has_rest) excluded_.push_back(patch);
  }

  /// Returns whether no release is left.
  [[nodiscard]] bool is_empty() {
    if (first_ > last_) return true;
    if (last_ == unlimited) return false;
    std::ranges::sort(excluded_);
    std::uint64_t next = first_;
    for (const std::uint64_t patch : excluded_)
      if (patch == next) ++next;
    return next > last_;
  }

 private:
  static constexpr std::uint64_t unlimited = (std::numeric_limits<std::uint64_t>::max)();

  void least(std::uint64_t patch) { first_ = (std::max)(first_, patch); }
  void most(std::uint64_t patch) { last_ = (std::min)(last_, patch); }
  void take_none() {
    first_ = 1;
    last_ = 0;
  }

  ParsedVersion minor_;
  std::uint64_t first_ = 0;
  std::uint64_t last_ = unlimited;
  std::vector<std::uint64_t> excluded_{};
};

TFPP_INLINE VersionVerdict judge_version(std::string_view constraint, grammar::Version version) {
  ReleaseSet releases(version);
  const bool names_releases = all_comparisons(constraint, [&](const VersionComparison& each) {
    const ParsedVersion bound = parse_version(each.version);
    releases.constrain(each.op, bound);
    return !bound.is_prerelease();
  });
  if (!names_releases) return VersionVerdict::names_prerelease;
  return releases.is_empty() ? VersionVerdict::rejected : VersionVerdict::accepted;
}

}  // namespace tfpp::detail
