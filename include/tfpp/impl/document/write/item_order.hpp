// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_tree.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/document/write/generated_once.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Puts items in `Order::sorted` or `Order::canonical`. Each item gets a text as its key, and items
/// with equal keys keep their order. A zero byte separates the parts of a key.

/// Returns `items` in the order of the keys that `append_key` appends to a string.
inline PlainArray<ItemRef> sorted_by(Items items,
                                     FunctionRef<void(std::string&, ItemRef)> append_key) {
  std::string keys;
  PlainArray<ItemRef> all;
  PlainArray<std::uint32_t> starts(1, 0);
  for (const ItemRef item : items) {
    all.push_back(item);
    append_key(keys, item);
    starts.push_back(node_size(keys.size()));
  }
  const auto key = [&](std::size_t i) {
    return std::string_view(keys.c_str() + starts[i], std::size_t{starts[i + 1] - starts[i]});
  };
  return sorted_copy(all, [&](std::size_t a, std::size_t b) { return key(a) < key(b); });
}

/// Appends the name of an item, and those of its labels that do not matter to the order of blocks.
/// @param generated the types that `dynamic` blocks generate beside it
inline void append_name_key(std::string& key, ItemRef item, const NameNumbers& generated) {
  const BlockRef block = item.as_block();
  const std::string_view name = block ? provided_type(block) : item.name();
  key += name;
  if (!block || block.row().ordered || generated.contains(name)) return;
  for (const ValueRef label : block.labels()) (key += '\0') += label.text();
}

/// Appends a key that puts the lines `path: text` in the order of their sorted items.
inline void append_path_key(std::string& key, CommentRef comment) {
  const std::string_view path = comment.path();
  for (StepScanner steps(path); !steps.at_end();) {
    const TextStep step = steps.next();
    std::string_view text = step.text;
    if (step.kind == TextStep::Kind::quoted_key) text = text.substr(1, text.size() - 2);
    key += '\0';
    // A longer index is a greater one.
    if (step.kind == TextStep::Kind::index) key += static_cast<char>(text.size());
    key += text;
    if (!step.is_well_formed()) break;
  }
  const Attachment side = comment.attachment();
  // A comment after an item follows those inside it.
  if (!path.empty() && (side == Attachment::previous_argument || side == Attachment::after_element))
    key += '\1';
}

inline void append_in_order(Tape& out, BlockRef block, Order order);

/// Appends a body in the order of its JSON: the comments, and then the other items.
inline void append_in_order(Tape& out, Items items, const grammar::BlockType& row, Order order) {
  const NameNumbers generated = generated_types(items);
  // Static and generated blocks of one type keep their order, so they cannot go under their keys.
  bool has_blocks_last = order == Order::canonical;
  for (const BlockRef block : items.blocks())
    has_blocks_last = has_blocks_last || (is_dynamic_block(block) && !is_generated_once(block));
  NameNumbers generated_so_far;
  const auto append_key = [&](std::string& key, ItemRef item) {
    enum Rank : char { comment, meta_argument, other, before_generated, last };
    if (item.as_comment()) {
      key += char{comment};
      if (order == Order::sorted) append_path_key(key, item.as_comment());
      return;
    }
    const bool is_last = has_blocks_last && (item.as_block() || generated.contains(item.name()));
    const bool is_meta =
        order == Order::canonical && grammar::find_argument(row, item.name()) != nullptr;
    if (is_dynamic_block(item)) generated_so_far.add(item.as_block().label(0));
    // Ahead of all `dynamic` blocks, these do not split the body.
    const bool leads = generated.contains(item.name()) && !generated_so_far.contains(item.name()) &&
                       (order == Order::sorted || item.as_argument());
    const Rank rank = leads ? before_generated : is_last ? last : is_meta ? meta_argument : other;
    key += char{rank};
    if (order == Order::canonical) return;
    if (!is_last && is_dynamic_block(item)) (key += item.name()) += '\0';
    append_name_key(key, item, generated);
  };
  for (const ItemRef item : sorted_by(items, append_key))
    item.as_block() ? append_in_order(out, item.as_block(), order) : out.append(item);
}

inline void append_in_order(Tape& out, BlockRef block, Order order) {
  const std::size_t start = TapeBuilder(out).open_like(block);
  append_in_order(out, block.items(), block.row(), order);
  TapeBuilder(out).close_block(start);
}

/// Returns what tells a block from others with its labels: an alias, an address, or its least name.
inline std::string_view identity_of(BlockRef block) noexcept {
  if (!block.row().identity.empty()) return scalar_text(block.items().value(block.row().identity));
  std::string_view least;
  for (const ItemRef item : block.items())
    if (!item.as_comment() && (least.empty() || item.name() < least)) least = item.name();
  return least;
}

/// Appends a copy of `block` without its item `removed`, and with `added`. Either may be null.
inline void append_changed(Tape& out, BlockRef block, ItemRef removed, ItemRef added) {
  const std::size_t start = TapeBuilder(out).open_like(block);
  out.append(block.items().before(removed));
  out.append(block.items().after(removed));
  if (added) out.append(added);
  TapeBuilder(out).close_block(start);
}

/// Returns the comments between a document's blocks, and then the blocks in sorted order.
/// @param text_of returns a text of a block that does not depend on the order of its items
inline Tape sorted_blocks(const Tape& tape, const BlockTree& tree,
                          std::string (*text_of)(BlockRef)) {
  // `Document::add` joins all required providers in whichever `terraform` block came first. They
  // therefore take no part in sorting, and go to the block that comes first afterwards.
  BlockRef requirements;
  bool is_first = true;
  Tape all;
  for (std::uint32_t id = tree.root().first_child; id != BlockTree::none;
       id = tree.group(id).next_sibling)
    if (tree.group(id).is_comment) all.append(tape.cursor<ItemRef>(tree.group(id).key));
  for (const BlockTree::Entry& entry : tree.entries()) {
    const auto block = tape.cursor<BlockRef>(entry.block);
    if (requirements || block.row() != grammar::terraform_block) {
      all.append(block);
      continue;
    }
    requirements = block.items().block(grammar::required_providers_block.name);
    const bool is_alone = exchange_value(is_first, false) && entry.next == BlockTree::none;
    if (is_alone || !requirements || block.items().size() > 1)
      append_changed(all, block, requirements, {});
  }
  const auto append_key = [&](std::string& key, ItemRef item) {
    append_name_key(key, item, {});
    const BlockRef block = item.as_block();
    if (!block || block.row().ordered || block.row().uniqueness == grammar::Uniqueness::labels)
      return;
    ((key += '\0') += identity_of(block)) += '\0';
    key += text_of(block);
  };
  Tape sorted;
  for (const ItemRef item : sorted_by(all.items(), append_key)) {
    if (requirements && is_block_of(item, grammar::terraform_block.name)) {
      append_changed(sorted, item.as_block(), {}, exchange_value(requirements, {}));
    } else {
      sorted.append(item);
    }
  }
  return sorted;
}

}  // namespace tfpp::detail
