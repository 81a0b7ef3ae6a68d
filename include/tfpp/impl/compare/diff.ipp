// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>

/// Defines the functions declared in <tfpp/diff.hpp>.
namespace tfpp {
namespace detail {

TFPP_INLINE Difference difference_of(ReportedChanges found) {
  Difference difference(std::move(found.changes));
  difference.report_ = report_lines(found.report);
  return difference;
}

TFPP_INLINE Difference difference_between(const Document& before, const Document& after,
                                          bool with_comments) {
  return difference_of(screened_changes(before, after, {.with_comments = with_comments}));
}

}  // namespace detail

TFPP_INLINE Difference::Difference(std::vector<Change> changes) : changes_(std::move(changes)) {}

TFPP_INLINE std::string Difference::text() const {
  if (empty()) return "no changes\n";
  return report_.empty() ? detail::report_lines({detail::report_on(changes_)}) : report_;
}

}  // namespace tfpp
