// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/body_parts.hpp>

/// Finds where native syntax has an argument although the schema defines a block, or the reverse.
namespace tfpp::detail {

/// Returns whether conforming `block` to its schema, which gave `conformed`, corrected such a
/// mistake. Takes O(n log n) time and recurses once per level of nesting.
inline bool is_misspelled(BlockRef block, BlockRef conformed) {
  BodyParts before(/*with_comments=*/false);
  BodyParts after(/*with_comments=*/false);
  before.add_block(block);
  after.add_block(conformed);
  before.sort();
  after.sort();
  const BodyPart* match = after.parts().begin();
  const BodyPart* const end = after.parts().end();
  for (const BodyPart& part : before.parts()) {
    while (match != end && match->name < part.name) ++match;
    const bool is_kept = match != end && match->name == part.name;
    const bool is_value = is_kept && match->kind == BodyPart::Kind::value;
    if (part.is_data && !is_value) return true;
    const BlockRef nested = part.at.as_block();
    if (!is_kept || !nested) continue;
    // JSON tolerates the mistake, and a block that was built may be meant for JSON.
    if (is_value && match->is_data && !nested.is_built()) return true;
    const BodyPart& own = *match++;
    if (own.kind == part.kind && is_misspelled(nested, own.at.as_block())) return true;
  }
  return false;
}

}  // namespace tfpp::detail
