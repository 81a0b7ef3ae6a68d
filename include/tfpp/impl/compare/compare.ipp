// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/block_comparison.hpp>
#include <tfpp/impl/compare/document_comparison.hpp>
#include <tfpp/impl/compare/misspelling.hpp>

#include <cstddef>
#include <cstdint>

/// Defines the functions declared in <tfpp/compare.hpp>.
namespace tfpp::detail {

TFPP_INLINE Document with_misspelled_blocks(const Document& original, const Document& conformed) {
  Document out = conformed;
  Tape& tape = DocumentAccess::tape(out);
  std::uint32_t next = 0;
  tree_of(original).for_each([](std::size_t /*comment*/) {},
                             [&](std::uint32_t entry) {
                               const BlockRef block = block_of(original, entry);
                               const std::uint32_t own = next++;
                               if (!is_misspelled(block, block_of(out, own))) return;
                               const std::size_t at = tape.size();
                               tape.append(block);
                               DocumentAccess::tree(out).move_block(own, at);
                             });
  return out;
}

TFPP_INLINE bool equal_documents(const Document& a, const Document& b, bool with_comments) {
  NoListener silent;
  return DocumentComparison<NoListener>(with_comments, silent).documents(a, b);
}

TFPP_INLINE bool equal_bodies(const BodyStore& a, const BodyStore& b, bool with_comments) {
  if (a.is_block() != b.is_block()) return false;
  return (!a.is_block() || same_labels(a.node(), b.node())) && equal_items(a, b, with_comments);
}

TFPP_INLINE bool equal_items(const BodyStore& a, const BodyStore& b, bool with_comments) {
  NoListener silent;
  BodyComparison<NoListener> bodies(with_comments, silent);
  if (a.is_block() && b.is_block()) {
    // A standalone block grows in place, so only a copy has all items inside its node.
    const auto closed = [](const BodyStore& block, Tape& copy) {
      const std::size_t start = TapeBuilder(copy).open_like(block.node());
      copy.append(block.items());
      return TapeBuilder(copy).close_block(start);
    };
    Tape copy_of_a;
    Tape copy_of_b;
    return BlockComparison::compare(bodies, closed(a, copy_of_a), closed(b, copy_of_b));
  }
  BodyParts x(with_comments);
  BodyParts y(with_comments);
  x.add_items(a.items(), a.row());
  y.add_items(b.items(), b.row());
  return bodies.bodies(x, y, a.row());
}

TFPP_INLINE bool equal_values(const StoredValue& a, const StoredValue& b) {
  NoListener silent;
  return ValueComparison<NoListener>(silent).values(node_of(a), node_of(b),
                                                    grammar::Reading::expression);
}

}  // namespace tfpp::detail
