// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

/// Finds the old block or element that each new one most resembles, for a report.
namespace tfpp::detail {

/// Adds the words of a block or a value. A nested block has the same words as its object in JSON.
inline void add_words(WordHashes& words, std::string_view name, NodeRef node) {
  if (const BlockRef block = node.as_block()) {
    for (const ArgumentRef argument : block.items().arguments())
      add_words(words, argument.name(), argument.value());
    for (const BlockRef nested : block.items().blocks()) add_words(words, nested.type(), nested);
    return;
  }
  const ValueRef value = node.as_value();
  for (const ValueRef element : value.elements()) add_words(words, name, element);
  for (const auto [key, member] : value.members())
    if (key.text() != comment_property) add_words(words, key.text(), member);
  if (value.tag() == Tag::boolean) {
    words.add(name, value.is_true() ? "true" : "false");
  } else if (!value.is_compound() && !value.is_null()) {
    words.add(name, value.text());
  }
}

/// If more siblings have moved, a report only says that their order differs.
inline constexpr std::size_t most_single_moves = 3;

/// The indexes of a sibling in the two versions of a sequence. One of them may be `unmatched`.
struct SiblingIndexes {
  std::uint32_t before = unmatched;
  std::uint32_t after = unmatched;
  bool has_moved = false;
};

/// Pairs siblings by likeness, and lists them in their new order. A removed sibling appears where
/// it was.
inline PlainArray<SiblingIndexes> paired_siblings(const Siblings& siblings) {
  const Pairs pairs = pair_by_likeness(siblings);
  std::vector<bool> is_kept = Alignment::taken(siblings.old_count, pairs.in_order);
  for (const std::uint32_t old : pairs.moved)
    if (old != unmatched) is_kept[old] = true;
  PlainArray<SiblingIndexes> all;
  std::uint32_t next_old = 0;
  const auto add_removed_before = [&](std::size_t end) {
    for (; next_old < end; ++next_old)
      if (!is_kept[next_old]) all.push_back({.before = next_old});
  };
  for (std::uint32_t now = 0; now < siblings.new_count; ++now) {
    if (const std::uint32_t old = pairs.in_order[now]; old != unmatched) {
      add_removed_before(old);
      all.push_back({old, now});
    } else {
      all.push_back({pairs.moved[now], now, pairs.moved[now] != unmatched});
    }
  }
  add_removed_before(siblings.old_count);
  // A sibling may cross others and still keep its index. It is then clearer to name all that do
  // not.
  bool moves_in_place = false;
  for (const SiblingIndexes& one : all)
    moves_in_place = moves_in_place || (one.has_moved && one.before == one.after);
  for (SiblingIndexes& one : all) {
    if (moves_in_place && one.before != unmatched && one.after != unmatched)
      one.has_moved = one.before != one.after;
  }
  return all;
}

}  // namespace tfpp::detail
