// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/expr/marks.hpp>
#include <tfpp/impl/document/model/block_place.hpp>

namespace tfpp::detail {

/// Keeps marked names out of files.
inline void check_unmarked(BlockRef block) {
  if (!block.may_hold_text(any_mark)) return;
  // A lambda may print what it has built so far.
  if (open_loops == 0 && block.may_hold_text(loop_mark))
    fail({describe_with_place(block),
          " uses a loop variable outside its loop; use it only in what the lambda returns"});
  if (!block.may_hold_text(scope_mark)) return;
  fail({describe_with_place(block),
        " uses the result of Scope::inner or Scope::outer, but was not added to that scope; add it "
        "there, or use Scope::resolve"});
}

/// Returns false if the search has also shown that nothing in `document` is suspect.
inline bool check_unmarked(const Document& document) {
  const bool has_any = tape_of(document).items().may_hold_marks_or_suspects();
  if (has_any)
    for (const BlockTree::Entry& entry : tree_of(document).entries())
      check_unmarked(block_of(document, entry));
  for (const ItemRef item : header_of(document).items())
    if (item.may_hold_text(scope_mark) || (open_loops == 0 && item.may_hold_text(loop_mark)))
      fail(
          {"a file's own values cannot use Scope::inner, Scope::outer or a loop variable outside "
           "its loop"});
  return has_any;
}

}  // namespace tfpp::detail
