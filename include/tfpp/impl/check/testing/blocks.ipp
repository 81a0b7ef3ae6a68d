// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/block_search.hpp>
#include <tfpp/impl/check/testing/module_tree.hpp>
#include <tfpp/testing/blocks.hpp>

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A search in a subject and, for a directory, in the modules that it calls.
class SubjectSearch {
 public:
  SubjectSearch(const testing::Subject& subject, const testing::Selector& selector,
                std::vector<testing::Expectation> expected)
      : search_(subject, selector, std::move(expected)) {
    if (subject.directory() == nullptr || !subject.problem().empty() || !selector.enters_modules())
      return;
    const ModuleTree& modules = modules_.emplace(*subject.directory());
    search_.include(modules.find(selector));
    search_.leave_out(modules.left_out());
  }

  const BlockSearch* operator->() const noexcept { return &search_; }

 private:
  std::optional<ModuleTree> modules_{};
  BlockSearch search_;
};

TFPP_INLINE testing::Verdict some_block(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->some();
}
TFPP_INLINE testing::Verdict no_block(const testing::Subject& subject,
                                      const testing::Selector& selector,
                                      std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->none();
}
TFPP_INLINE testing::Verdict all_blocks(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->all();
}
TFPP_INLINE testing::Verdict count_blocks(const testing::Subject& subject, std::size_t count,
                                          const testing::Selector& selector,
                                          std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->count(count);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
