// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <string_view>

/// Canonical forms of version constraints.
namespace tfpp::detail {

/// Combines version constraints. All their comparisons must hold, so order, spacing and repetition
/// are irrelevant. The added strings must outlive this object.
class CanonicalVersion {
 public:
  /// Adds the comparisons of a constraint such as `>= 1.5, < 2.0`.
  void add(std::string_view text) {
    all_comparisons(text, [this](const VersionComparison& each) {
      comparisons_.push_back(each);
      return true;
    });
  }

  /// Appends bytes that identify the set of comparisons. This is a template so that it is compiled
  /// only where it is used.
  template <class Text>
  void append_to(Text& out) {
    sort(comparisons_, [](const auto& a, const auto& b) {
      const int order = a.version.compare(b.version);
      return order != 0 ? order < 0 : a.op < b.op;
    });
    out += 'v';
    const VersionComparison* before = nullptr;
    for (const VersionComparison& comparison : comparisons_) {
      const bool repeats =
          before != nullptr && before->op == comparison.op && before->version == comparison.version;
      before = &comparison;
      if (!repeats) out.append(comparison.op).append(" ").append(comparison.version).append(",");
    }
    out += ';';
  }

 private:
  PlainArray<VersionComparison> comparisons_{};
};

}  // namespace tfpp::detail
