// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/compare/document_comparison.hpp>
#include <tfpp/compare/secret_changes.hpp>
#include <tfpp/diff.hpp>

/// Defines the function declared in <tfpp/diff.hpp>.
namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE Difference difference_between(const Document& before, const Document& after,
                                          bool with_comments) {
  DifferenceRecorder recorder;
  DocumentComparison<DifferenceRecorder>(with_comments, recorder).documents(before, after);
  return Difference(without_secrets(recorder.take(), before, after));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
