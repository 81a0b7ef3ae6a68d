// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/testing/block_search.hpp>
#include <tfpp/testing/blocks.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE testing::Verdict some_block(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::vector<testing::Expectation> expected) {
  return BlockSearch(subject, selector, std::move(expected)).some();
}
TFPP_INLINE testing::Verdict no_block(const testing::Subject& subject,
                                      const testing::Selector& selector,
                                      std::vector<testing::Expectation> expected) {
  return BlockSearch(subject, selector, std::move(expected)).none();
}
TFPP_INLINE testing::Verdict all_blocks(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::vector<testing::Expectation> expected) {
  return BlockSearch(subject, selector, std::move(expected)).all();
}
TFPP_INLINE testing::Verdict count_blocks(const testing::Subject& subject, std::size_t count,
                                          const testing::Selector& selector,
                                          std::vector<testing::Expectation> expected) {
  return BlockSearch(subject, selector, std::move(expected)).count(count);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
