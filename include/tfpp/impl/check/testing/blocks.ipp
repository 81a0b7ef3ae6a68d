// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/block_search.hpp>
#include <tfpp/impl/check/testing/misspelled_type.hpp>
#include <tfpp/impl/check/testing/module_tree.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>
#include <tfpp/testing/blocks.hpp>

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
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

/// Returns `verdict`, unless it passed only because the selector's type seems to be misspelled.
inline testing::Verdict confirm_absence(testing::Verdict verdict, const testing::Subject& subject,
                                        const testing::Selector& selector) {
  if (!verdict || !selector.enters_modules()) return verdict;
  const std::string wanted = selector.wanted();
  std::optional<NamedType> named;
  for (const SchemaKind kind : schema_kinds) {
    if (row_of(kind).block != nullptr && row_of(kind).block->name == selector.block_type())
      named = NamedType::from(kind, std::string_view(wanted).substr(0, wanted.find('.')));
  }
  if (!named) return verdict;
  const testing::Selector any = testing::blocks(selector.block_type());
  const SubjectSearch everything(subject, any, {});
  std::vector<std::string_view> present;
  present.reserve(everything->candidates().size());
  for (const Candidate& block : everything->candidates())
    present.push_back(type_in_address(block.address));
  return named->confirm(std::move(verdict), present, supplied_schemas(subject.document()));
}

TFPP_INLINE testing::Verdict some_block(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->some();
}
TFPP_INLINE testing::Verdict no_block(const testing::Subject& subject,
                                      const testing::Selector& selector,
                                      std::initializer_list<testing::Expectation> expected) {
  return confirm_absence(SubjectSearch(subject, selector, expected)->none(), subject, selector);
}
TFPP_INLINE testing::Verdict all_blocks(const testing::Subject& subject,
                                        const testing::Selector& selector,
                                        std::initializer_list<testing::Expectation> expected) {
  return SubjectSearch(subject, selector, expected)->all();
}
TFPP_INLINE testing::Verdict count_blocks(const testing::Subject& subject, std::size_t count,
                                          const testing::Selector& selector,
                                          std::initializer_list<testing::Expectation> expected) {
  testing::Verdict verdict = SubjectSearch(subject, selector, expected)->count(count);
  if (count != 0) return verdict;
  return confirm_absence(std::move(verdict), subject, selector);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
