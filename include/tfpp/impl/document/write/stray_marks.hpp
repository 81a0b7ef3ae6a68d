// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/expr/marks.hpp>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Keeps marked names out of files. A binary that shares no symbol with this one has its own flag,
/// so its blocks are always searched.
inline void check_unmarked(BlockRef block, bool may_have_marks = TFPP_ATOMIC_LOAD(has_marks)) {
  if ((!may_have_marks && !block.is_foreign()) || !block.may_hold_text(any_mark)) return;
  // A lambda may print what it has built so far.
  if (open_loops == 0 && block.may_hold_text(loop_mark))
    fail({describe_with_place(block),
          " uses a loop variable outside its loop; use it only in what the lambda returns"});
  if (!block.may_hold_text(scope_mark)) return;
  fail({describe_with_place(block),
        " uses the result of Scope::inner or Scope::outer, but was not added to that scope; add it "
        "there, or use Scope::resolve"});
}
inline void check_unmarked(const Document& document) {
  const bool may_have_marks = TFPP_ATOMIC_LOAD(has_marks);
  for (const BlockTree::Entry& entry : document.tree().entries()) {
    if (const BlockRef block = block_of(document, entry); may_have_marks || block.is_foreign())
      check_unmarked(block, true);
  }
  for (const ItemRef item : document.header().items())
    if (item.may_hold_text(scope_mark) || (open_loops == 0 && item.may_hold_text(loop_mark)))
      fail(
          {"a file's own values cannot use Scope::inner, Scope::outer or a loop variable outside "
           "its loop"});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
