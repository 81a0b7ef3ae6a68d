// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>

/// Checks whether two parts of a document would be written identically. This is stricter than
/// equality, because order and the spelling of numbers matter.
namespace tfpp::detail {

/// Returns whether two ranges have the same length, and `same` holds for each pair of nodes.
template <class Ref>
bool all_same(NodeRange<Ref> a, NodeRange<Ref> b, bool (&same)(Ref, Ref)) {
  auto other = b.begin();
  for (const Ref node : a)
    if (other == b.end() || !same(node, *other++)) return false;
  return other == b.end();
}

/// Returns whether two values or keys are spelled the same. Takes linear time.
inline bool spells_same(ValueRef a, ValueRef b) {
  if (!a.has_form_of(b)) return false;
  if (a.is_null()) return true;
  if (a.tag() == Tag::boolean) return a.is_true() == b.is_true();
  if (!a.is_compound()) return a.text() == b.text();
  return a.is_copy_of(b) || all_same(a.parts(), b.parts(), spells_same);
}

/// Returns whether two arguments, comments or blocks are spelled the same. Takes linear time.
inline bool spells_same_item(ItemRef a, ItemRef b) {
  if (a.tag() != b.tag()) return false;
  if (a.is_copy_of(b)) return true;
  if (const ArgumentRef argument = a.as_argument())
    return a.name() == b.name() && spells_same(argument.value(), b.as_argument().value());
  if (const BlockRef block = a.as_block())
    return same_labels(block, b.as_block()) &&
           all_same(block.items(), b.as_block().items(), spells_same_item);
  const CommentRef x = a.as_comment();
  const CommentRef y = b.as_comment();
  if (x.attachment() != y.attachment()) return false;
  if (x.value() && y.value()) return spells_same(x.value(), y.value());
  return !x.value() && !y.value() && x.text() == y.text();
}

}  // namespace tfpp::detail
