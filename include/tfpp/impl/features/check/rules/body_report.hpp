// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/impl/features/check/module/report.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace tfpp::detail {

/// How much Terraform checks in a body. It depends on the enclosing `dynamic` blocks.
enum class BodyCoverage : std::uint8_t {
  all,
  /// Only names are checked, because a `for_each` is unknown.
  names,
  /// A `for_each` is empty.
  nothing,
};

/// Collects the problems in the body of a resource or provider. It reports a problem in generated
/// blocks only once, and as a warning if Terraform does not reach it.
class BodyReport {
 public:
  explicit BodyReport(CheckProblems& problems) : problems_(problems) {}

  /// Reports an unknown or missing name.
  void name_error(Finding finding, const DocumentPart& part) {
    add({std::move(finding), part}, BodyCoverage::names);
  }
  /// Reports an invalid value.
  void value_error(CheckProblem problem) { add(std::move(problem), BodyCoverage::all); }
  void value_error(Finding finding, const DocumentPart& part) {
    value_error({std::move(finding), part});
  }
  void warning(Finding finding, const DocumentPart& part) {
    finding.severity = Severity::warning;
    value_error(std::move(finding), part);
  }

  [[nodiscard]] BodyCoverage coverage() const noexcept { return coverage_; }

  /// Calls `f` with a coverage that is no greater than `coverage`.
  template <class F>
  void with_coverage(BodyCoverage coverage, const F& f) {
    const BodyCoverage outer = std::exchange(coverage_, (std::max)(coverage_, coverage));
    f();
    coverage_ = outer;
  }

 private:
  void add(CheckProblem problem, BodyCoverage needed) {
    if (problem.severity == Severity::error && coverage_ > needed) {
      problem.severity = Severity::warning;
      problem.detail += " This is an error as soon as the dynamic block generates a block.";
    }
    if (!problems_.is_full() &&
        seen_.emplace(problem.part.node, problem.part.offset, problem.detail).second)
      problems_.add(std::move(problem));
  }

  CheckProblems& problems_;
  BodyCoverage coverage_ = BodyCoverage::all;
  std::set<std::tuple<NodeRef, std::size_t, std::string>> seen_{};
};

/// Returns the error if the schema does not allow this many blocks of one type.
/// @param owner describes the body that has them
inline std::optional<Finding> block_count_problem(std::string_view owner, SchemaItem schema,
                                                  std::size_t count) {
  const bool is_short = count < schema.min_items();
  if (schema.nesting() == NestingMode::map ||
      (!is_short && (schema.max_items() == 0 || count <= schema.max_items())))
    return std::nullopt;
  const std::size_t limit = is_short ? schema.min_items() : schema.max_items();
  const std::string summary =
      schema.type().is_collection()
          ? joined({is_short ? "Insufficient " : "Too many ", schema.name(), " blocks"})
          : joined({is_short ? "Missing " : "Duplicate ", schema.name(), " block"});
  return Finding(
      rules::block_count, summary,
      joined({owner, is_short ? " requires at least " : " allows only ", std::to_string(limit),
              " \"", schema.name(), limit == 1 ? "\" block" : "\" blocks", ", but has ",
              std::to_string(count), "."}));
}

}  // namespace tfpp::detail
