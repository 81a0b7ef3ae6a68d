// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/blocks.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/subject_search.hpp>

namespace tfpp::detail {

TFPP_INLINE testing::Verdict judge_blocks(const testing::Subject& subject,
                                          const testing::Selector& selector, Quantifier quantifier,
                                          std::size_t count,
                                          std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector).judge(quantifier, count, expected).announced();
}

}  // namespace tfpp::detail
