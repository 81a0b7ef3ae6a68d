// SPDX-License-Identifier: BSL-1.0
#pragma once

// Tests a `required_version` constraint against the target version.

#include <tfpp/grammar/types.hpp>
#include <tfpp/impl/base/text/version_constraint.hpp>
#include <tfpp/impl/files/schema/version.hpp>

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The patch releases of one minor version (1.11.0, 1.11.1, ...) that satisfy a constraint.
class ReleaseSet {
 public:
  explicit ReleaseSet(grammar::Version version) : version_(version) {}

  /// Keeps only the releases that satisfy the comparison. Constant time.
  void constrain(std::string_view op, const ConstraintVersion& bound) {
    const std::array<std::uint64_t, 2> own{version_.major, version_.minor};
    const auto order = own <=> std::array{bound.numbers[0], bound.numbers[1]};
    if (op == "~>") return constrain_pessimistically(order, bound);
    if (std::is_neq(order)) {
      const bool is_taken =
          op == "!=" || (std::is_gt(order) ? op.front() == '>' : op.front() == '<');
      if (!is_taken) take_none();
      return;
    }
    // Segments after the third put the bound between two releases.
    const std::uint64_t patch = bound.numbers[2];
    if (op == ">") least(patch + 1);
    if (op == ">=") least(bound.has_rest ? patch + 1 : patch);
    if (op == "<=" || (op == "<" && bound.has_rest)) most(patch);
    if (op == "<" && !bound.has_rest) patch == 0 ? take_none() : most(patch - 1);
    if (op == "=") bound.has_rest ? take_none() : (least(patch), most(patch));
    if (op == "!=" && !bound.has_rest) excluded_.push_back(patch);
  }

  /// Returns whether no release is left. O(n log n) in the number of comparisons.
  [[nodiscard]] bool is_empty() {
    if (first_ > last_) return true;
    if (last_ == unlimited) return false;
    std::sort(excluded_.begin(), excluded_.end());
    std::uint64_t next = first_;
    for (const std::uint64_t patch : excluded_)
      if (patch == next) ++next;
    return next > last_;
  }

 private:
  static constexpr std::uint64_t unlimited = std::numeric_limits<std::uint64_t>::max();

  void least(std::uint64_t patch) { first_ = std::max(first_, patch); }
  void most(std::uint64_t patch) { last_ = std::min(last_, patch); }
  void take_none() {
    first_ = 1;
    last_ = 0;
  }

  /// Applies `~>`, which allows only the last given segment to increase.
  void constrain_pessimistically(std::strong_ordering order, const ConstraintVersion& bound) {
    const bool is_more_exact = bound.count > bound.numbers.size();
    const bool is_same = std::is_eq(order) || bound.count == 1 ||
                         (bound.count == 2 && bound.numbers[0] == version_.major);
    if (std::is_lt(order) || is_more_exact || !is_same) return take_none();
    if (std::is_eq(order)) least(bound.numbers[2]);
  }

  grammar::Version version_;
  std::uint64_t first_ = 0;
  std::uint64_t last_ = unlimited;
  std::vector<std::uint64_t> excluded_{};
};

/// The result of testing a minor version against a constraint.
enum class VersionVerdict : std::uint8_t { accepted, rejected, names_prerelease };

inline VersionVerdict judge_version(std::string_view constraint, grammar::Version version) {
  ReleaseSet releases(version);
  while (true) {
    const std::size_t comma = constraint.find(',');
    const text::VersionComparison comparison =
        text::version_comparison(constraint.substr(0, comma));
    const ConstraintVersion bound(comparison.version);
    if (bound.is_prerelease) return VersionVerdict::names_prerelease;
    releases.constrain(comparison.op, bound);
    if (comma == std::string_view::npos) break;
    constraint.remove_prefix(comma + 1);
  }
  return releases.is_empty() ? VersionVerdict::rejected : VersionVerdict::accepted;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
