// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/generated_once.hpp>
#include <tfpp/impl/document/write/item_order.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>

namespace tfpp::detail {

TFPP_INLINE void JsonWriter::write_document(const Tape& header, const Tape& tape,
                                            const BlockTree& tree) {
  if (order_ != Order::sorted) return write_file(header.items(), tape, tree);
  Tape sorted_header;
  append_in_order(sorted_header, header.items(), grammar::tfvars_file, order_);
  const Tape blocks = sorted_blocks(tape, tree, sorted_text);
  BlockTree groups;
  for (const ItemRef item : blocks.items()) {
    if (const BlockRef block = item.as_block()) {
      groups.add(blocks, block);
    } else {
      sorted_header.append(item);
    }
  }
  write_file(sorted_header.items(), blocks, groups);
}

TFPP_INLINE std::string JsonWriter::sorted_text(BlockRef block) {
  // A program that only saves has no other use for `StringOutput`.
  std::string text;
  const auto append = [&](const char* data, std::size_t size) { text.append(data, size); };
  ChunkOutput out(append);
  JsonWriter writer(out,
                    {.layout = Layout::compact, .order = Order::sorted, .override_file = true});
  writer.values().write_for_display();
  writer.write_element(block);
  out.flush();
  return text;
}

TFPP_INLINE void JsonWriter::write_file(Items header, const Tape& tape, const BlockTree& tree) {
  PlainArray<ItemRef> comments = comments_among(header, order_ != Order::sorted);
  for (std::uint32_t id = tree.root().first_child; id != BlockTree::none;
       id = tree.group(id).next_sibling) {
    if (tree.group(id).is_comment) comments.push_back(tape.cursor<ItemRef>(tree.group(id).key));
  }
  comments_ = {&comments, {}, false};
  json_.open('{');
  bool first = true;
  for (const ItemRef comment : comments) write_comments_first(comment.as_comment(), first);
  write_plain_items(header, first);
  first = write_members(tape, tree, tree.root(), first);
  json_.close('}', !first);
  json_.finish();
}

TFPP_INLINE void JsonWriter::write_block(BlockRef block) {
  const BlockRef outer = json_.enter_block(block);
  const BlockRef around = exchange_value(around_, outer);
  if (checks_required_) check_finished(block, outer, around);
  write_body(block.items());
  around_ = around;
  json_.enter_block(outer);
}

TFPP_INLINE void JsonWriter::write_spelled(BlockRef block, bool is_alone) {
  if (block.label_count() == 2 && !json_.is_for_display()) {
    if (const AttributeBlocks& at = attributes_(block); !at.empty())
      return write_with_attributes(block, at, is_alone);
  }
  write_in_order(block, is_alone, /*is_copy=*/false);
}

TFPP_INLINE void JsonWriter::write_with_attributes(BlockRef block, const AttributeBlocks& at,
                                                   bool is_alone) {
  const OnceSpelling once(is_general_ || json_.is_from_native());
  Tape with_blocks;
  bool is_surveyed = once.survey(block, at, attributes_, generated_);
  if (!is_surveyed) {
    block = DataBlocks(Syntax::json).apply(block, at, with_blocks);
    is_surveyed = !with_blocks.empty() && once.survey(block, at, attributes_, generated_);
  }
  if (is_surveyed && generated_.empty())
    return write_in_order(block, is_alone, !with_blocks.empty());
  if (is_surveyed && may_write_plainly() && !block.is_in_array()) {
    if (checks_required_) check_finished(block, json_.block(), around_);
    if (json_.write_plain_body(block.items(), &generated_)) return;
  }
  Tape spelled;
  once.append(spelled, block, at);
  write_in_order(spelled.cursor<BlockRef>(), is_alone, /*is_copy=*/true);
}

TFPP_INLINE void JsonWriter::write_in_order(BlockRef block, bool is_alone, bool is_copy) {
  if (order_ == Order::insertion || (json_.block() && !is_copy))
    return write_as_stored(block, is_alone);
  Tape ordered;
  append_in_order(ordered, block, order_);
  write_as_stored(ordered.cursor<BlockRef>(), is_alone);
}

TFPP_INLINE void JsonWriter::write_as_stored(BlockRef block, bool is_alone) {
  const bool has_parts = is_split(block);
  const bool has_array = is_alone && (has_parts || block.is_in_array() || is_general_ ||
                                      (json_.is_from_native() && needs_array(block)));
  if (has_array) {
    json_.open('[');
    json_.next(true);
  }
  has_parts ? write_parts(block) : write_block(block);
  if (has_array) json_.close(']', true);
}

TFPP_INLINE bool JsonWriter::needs_array(BlockRef block) noexcept {
  const grammar::BlockType* own = &block.row();
  return own == grammar::provider_nested_block || own == grammar::encryption_nested_block;
}

TFPP_INLINE void JsonWriter::write_labeled(BlockRef block) {
  for (const ValueRef label : block.labels()) {
    json_.open('{');
    json_.next(true);
    json_.key(label);
  }
  write_one(block);
  for (std::size_t i = 0; i < block.label_count(); ++i) json_.close('}', true);
}

TFPP_INLINE void JsonWriter::write_comments(bool& first) {
  if (exchange_value(comments_.written, true)) return;
  if (comments_.all != nullptr) return write_comment_property(*comments_.all, first);
  write_comment_property(comments_among(comments_.body, order_ != Order::sorted), first);
}

TFPP_INLINE void JsonWriter::write_comments_first(CommentRef comment, bool& first) {
  if (comment.attachment() != Attachment::block) write_comments(first);
}

TFPP_INLINE void JsonWriter::write_comment_property(const PlainArray<ItemRef>& comments,
                                                    bool& first) {
  json_.next(exchange_value(first, false));
  json_.comment_key();
  if (const ValueRef value = comments[0].as_comment().value(); value && comments.size() == 1)
    return json_.write_value(value, TextForm::bare);
  CommentLines all;
  for (const ItemRef comment : comments) all.add_item(comment.as_comment());
  const PlainArray<CommentLines::Line>& lines = all.lines();
  if (lines.size() == 1 && !lines[0].value) return json_.write_comment_line(lines[0]);
  json_.write_array(lines,
                    [this](const CommentLines::Line& line) { json_.write_comment_line(line); });
}

TFPP_INLINE Items JsonWriter::write_plain_items(Items items, bool& first) {
  while (!items.empty() && items.front().tag() != Tag::block) {
    if (const ArgumentRef argument = items.front().as_argument()) {
      items = items.after(argument);
      json_.write_argument(argument, exchange_value(first, false));
    } else {
      write_comments(first);
      items = items.after(items.front());
    }
  }
  return items;
}

TFPP_INLINE void JsonWriter::write_body(Items items) {
  if (!may_write_plainly() || !json_.write_plain_body(items)) write_any_body(items);
}

TFPP_NOINLINE TFPP_INLINE void JsonWriter::write_any_body(Items items) {
  const Comments outer = exchange_value(comments_, {nullptr, items, false});
  json_.open('{');
  bool first = true;
  for (const CommentRef comment : items.comments()) write_comments_first(comment, first);
  first = write_items(items, first);
  json_.close('}', !first);
  comments_ = outer;
}

TFPP_INLINE bool JsonWriter::write_items(Items items, bool first) {
  items = write_plain_items(items, first);
  if (items.empty()) return first;
  const TapeOrigin base(json_.block());
  const BlockTree groups = group_blocks(items);
  std::uint32_t group = groups.root().first_child;
  while (const ItemRef block = items.front()) {
    // Each group is written at the position of its first block.
    if (group != BlockTree::none && base.offset_of(block) == first_block(groups, group)) {
      json_.next(exchange_value(first, false));
      write_member(base, groups, group);
      group = groups.group(group).next_sibling;
    }
    items = write_plain_items(items.after(block), first);
  }
  return first;
}

[[noreturn]] inline void fail_for_labels(BlockRef block) {
  fail({describe_with_place(block),
        ": all blocks of one type in a body must have the same number of labels, "
        "because JSON nests them by label"});
}

TFPP_INLINE BlockTree JsonWriter::group_blocks(Items items) const {
  BlockTree tree;
  const TapeOrigin base(json_.block());
  for (const BlockRef block : items.blocks()) {
    tree.add(base, block);
    const std::size_t other = first_block(tree, tree.find_child(base, 0, block.type()));
    if (base.cursor<BlockRef>(other).label_count() != block.label_count()) fail_for_labels(block);
  }
  return tree;
}

TFPP_INLINE std::size_t JsonWriter::first_block(const BlockTree& tree, std::uint32_t id) noexcept {
  while (tree.group(id).first_child != BlockTree::none) id = tree.group(id).first_child;
  return tree.entry(tree.group(id).first_entry).block;
}

TFPP_INLINE bool JsonWriter::write_members(TapeOrigin base, const BlockTree& tree,
                                           const BlockTree::Group& parent, bool first) {
  for (std::uint32_t id = parent.first_child; id != BlockTree::none;
       id = tree.group(id).next_sibling) {
    if (tree.group(id).is_comment) {
      write_comments(first);
      continue;
    }
    // The processor cannot predict the next block, because types alternate on the tape. These
    // prefetches and those of `PlainJsonWriter` save 15 % of the time to build and write.
    if (const std::uint32_t after = tree.group(id).next_sibling; after != BlockTree::none) {
      prefetch<2>(base.cursor<NodeRef>(tree.group(after).key).id(), -64);
      prefetch<2>(&tree.group(after), 16 * sizeof(BlockTree::Group));
      json_.expect_block_at(
          static_cast<std::ptrdiff_t>(tree.group(after).key - tree.group(id).key));
    }
    json_.next(exchange_value(first, false));
    write_member(base, tree, id);
  }
  return first;
}

TFPP_INLINE void JsonWriter::write_member(TapeOrigin base, const BlockTree& tree,
                                          std::uint32_t id) {
  const BlockTree::Group& node = tree.group(id);
  json_.key(base.cursor<ValueRef>(node.key));
  if (node.first_entry == BlockTree::none) {
    if (is_general_) return write_labels_apart(base, tree, node);
    json_.open('{');
    write_members(base, tree, node, true);
    json_.close('}', true);
    return;
  }
  const auto first = base.cursor<BlockRef>(tree.entry(node.first_entry).block);
  if (node.first_child != BlockTree::none) fail_for_labels(first);
  // If order matters across labels, write an array with one labeled object per block.
  const bool by_label = first.row().ordered && first.label_count() != 0;
  if (node.first_entry == node.last_entry && !by_label) return write_one(first);
  json_.open('[');
  for (std::uint32_t entry = node.first_entry; entry != BlockTree::none;
       entry = tree.entry(entry).next) {
    json_.next(entry == node.first_entry);
    const auto block = base.cursor<BlockRef>(tree.entry(entry).block);
    if (by_label) {
      write_labeled(block);
    } else {
      write_element(block);
    }
  }
  json_.close(']', true);
}

TFPP_INLINE void JsonWriter::write_labels_apart(TapeOrigin base, const BlockTree& tree,
                                                const BlockTree::Group& parent) {
  json_.open('[');
  for (std::uint32_t id = parent.first_child; id != BlockTree::none;
       id = tree.group(id).next_sibling) {
    json_.next(id == parent.first_child);
    json_.open('{');
    json_.next(true);
    write_member(base, tree, id);
    json_.close('}', true);
  }
  json_.close(']', true);
}

TFPP_INLINE void JsonWriter::write_parts(BlockRef block) {
  const BlockRef outer = json_.enter_block(block);
  json_.open('[');
  const Items body = block.items();
  for (ItemRef start = body.front(); start;) {
    const ItemRef end = next_part(body.from(start));
    json_.next(start == body.front());
    write_body(body.from(start).before(end));
    start = end;
  }
  json_.close(']', true);
  json_.enter_block(outer);
}

}  // namespace tfpp::detail
