// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/body_blocks.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/comment_members.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>

#include <cstddef>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Like `content_key` of the object that stands for a body in JSON.
inline std::string content_key(Items items) {
  StringArena keys;
  PlainArray<NamedContent> parts;
  for (const ItemRef item : items) {
    if (const BlockRef block = item.as_block()) {
      parts.push_back({item.name(), keys.keep(content_key(block.items()))});
    } else if (item.as_argument() && !item.as_argument().value().is_null()) {
      parts.push_back({item.name(), keys.keep(content_key(item.as_argument().value()))});
    }
  }
  return joined_content(parts);
}

/// Finds the items of an old body by name, with their comments. It lists only the names that the
/// new body has too. A comment that stands alone is listed with the next of those items.
class OldItems {
 public:
  OldItems(Items old, Items now) {
    for (const ItemRef item : now.arguments()) {
      names_.add(item.name());
      items_.emplace_back();
    }
    while (!old.empty()) {
      const CommentedItem next = take_item(old);
      if (is_comment_on(next.item, Attachment::none)) {
        waiting_.append(next.item);
      } else if (!next.item.as_comment() && names_.contains(next.item.name())) {
        Tape& own = items_[names_.add(next.item.name())];
        own.append(waiting_.items());
        own.append(next.items);
        waiting_.truncate(0);
      }
    }
  }

  /// @param name the name of an argument of the new body
  [[nodiscard]] Items named(std::string_view name) { return items_[names_.add(name)].items(); }
  /// Returns the comments that stand alone below all those items.
  [[nodiscard]] Items last_comments() const noexcept { return waiting_.items(); }

 private:
  NameNumbers names_{};
  std::vector<Tape> items_{};
  Tape waiting_{};
};

/// Replaces nested blocks with the objects of `data`, and keeps the comments of the old blocks.
///
///     # For the bastion.
///     ingress { from_port = 22 }      and the data {"ingress": [{"from_port": 22}, {...}]}
///
/// Here the first object has the content of the old block, so the comment stays above it.
/// `predecessors` pairs blocks and objects by the rule for the elements of a list.
class DataForBlocks {
 public:
  explicit DataForBlocks(const StoredValue& data) noexcept : data_(data) {}

  /// Sets the member `name` of the data in `body`.
  void set_in(BodyStorage& body, const Name& name, ValueRef value,
              const std::source_location& where) {
    if (body.first_block() && is_attribute(body, name)) make_way(body, name, value);
    if (is_for_loaded_blocks(body, name, value)) {
      Tape items;
      replace_blocks(items, body, name, value, where);
      return assign(body, items);
    }
    Tape old;
    if (const ArgumentRef argument = body.argument(Access::key(name));
        argument && hides_comments(body.row(), argument, value) &&
        (!body.block() || needs_schema(body.block(), argument)))
      old.append(argument);
    set_from_data(body, name, value, where);
    if (const CommentCode* const code = code_of(comments_of(data_)))
      code->place(body, name.view(), data_, value);
    if (!old.empty()) restore_comment_members(body, old.items().front().as_argument());
  }

  /// Appends the block `now`, which was made from `object`, with the comments of `old`.
  void append_with_old_comments(Tape& out, BlockRef old, BlockRef now, ValueRef object) {
    OldItems older(old.items(), now.items());
    NameNumbers old_comments;
    for (const CommentRef comment : old.items().comments())
      if (!comment.value()) old_comments.add(comment.text());
    const std::size_t at = TapeBuilder(out).open_like(now);
    append_own_comments(out, old, now, Attachment::block);
    append_own_comments(out, old, now, Attachment::opening_brace);
    for (Items rest = now.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (next.item.as_argument()) {
        const std::string_view name = next.item.name();
        const bool is_compound = next.item.as_argument().value().is_compound();
        append_member(out, now.row(), older.named(name), next,
                      is_compound ? object.member(name) : ValueRef());
      } else if (next.item.as_block() || is_new_heading(next.item, old_comments)) {
        out.append(next.item);
      }
    }
    out.append(older.last_comments());
    append_own_comments(out, old, now, Attachment::closing_brace);
    TapeBuilder(out).close_block(at);
  }

 private:
  /// Data that was written as nested blocks is loaded as such, and new data must replace it. Blocks
  /// that the program has built are not replaced, except by `make_way`.
  static bool is_for_loaded_blocks(BodyStorage& body, const Name& type, ValueRef value) {
    if (!value.is_compound() || !body.index().may_be_block(Access::key(type))) return false;
    const BlockRef first = body.first_block(type.view());
    return first && !first.is_built() && first.label_count() == 0 && may_be_blocks(value, 1);
  }

  /// Returns whether `name` is an attribute that looks like a block.
  static bool is_attribute(const BodyStorage& body, const Name& name) {
    const ArgumentRef argument = body.argument(Access::key(name));
    return (argument && argument.looks_like_blocks()) ||
           attributes_of(body.block())[name.view()].is_attribute_today();
  }

  /// Removes the blocks of such an attribute, except those whose comments `value` will inherit.
  static void make_way(BodyStorage& body, const Name& name, ValueRef value) {
    const bool inherits = is_for_loaded_blocks(body, name, value);
    Tape kept;
    bool has_removed = false;
    for (const ItemRef item : body.items()) {
      if (is_generator_of(item, name.view()) || (!inherits && is_block_of(item, name.view()))) {
        has_removed = true;
      } else {
        kept.append(item);
      }
    }
    if (has_removed) assign(body, kept);
  }

  static void assign(BodyStorage& body, const Tape& items) {
    body.assign(items.items());
    body.note_depth(depth_of(items.items()));
    body.note_comments(&comment_code());
    body.require_validation();
  }

  /// On the second run of a job, the old block already has the comments of the data.
  static bool is_new_heading(ItemRef item, const NameNumbers& old_comments) {
    return is_comment_on(item, Attachment::none) &&
           !old_comments.contains(item.as_comment().text());
  }

  /// Returns whether `argument` stands for blocks whose comments are `"//"` members, as in loaded
  /// JSON, and `objects` would drop those comments.
  static bool hides_comments(const grammar::BlockType& row, ArgumentRef argument,
                             ValueRef objects) {
    return objects && objects.is_compound() && allows_unlisted_blocks(row) &&
           is_open_to_blocks(argument) && has_comment_member(argument.value()) &&
           is_assumed_blocks(argument) && likeness_of(objects) != BlockLikeness::impossible &&
           !has_comment_member(objects);
  }

  static void restore_comment_members(BodyStorage& body, ArgumentRef old) {
    Tape items;
    for (Items rest = body.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (next.item.as_argument() && next.item.name() == old.name()) {
        append_with_comment_members(items, next, old.value());
      } else {
        items.append(next.items);
      }
    }
    assign(body, items);
  }

  void replace_blocks(Tape& out, const BodyStorage& body, const Name& type, ValueRef objects,
                      const std::source_location& where) {
    if (!objects.is_list() || !objects.empty() ||
        !attributes_of(body.block())[type.view()].is_attribute_today())
      return append_replaced(out, body.row(), body.items(), type.view(), objects);
    // Without the empty list, the provider would keep the old rules.
    BodyStorage empty(body.row());
    set_from_data(empty, type, objects, where);
    const BlockRef first = body.first_block(type.view());
    for (const ItemRef item : body.items()) {
      if (item == first) out.append(empty.items());
      if (!is_block_of(item, type.view())) out.append(item);
    }
  }

  /// Appends `items` with `objects` in place of the blocks of `type`. An object takes the place of
  /// its old block, so a heading between two blocks stays between them.
  void append_replaced(Tape& out, const grammar::BlockType& row, Items items, std::string_view type,
                       ValueRef objects) {
    BodyStorage fresh(row);
    nest_objects(fresh, Name(type), {}, data_, objects, no_location);
    const PlainArray<BlockRef> old = blocks_among(items, type);
    const PlainArray<BlockRef> now = blocks_among(fresh.items(), type);
    StringArena strings;
    const PlainArray<std::size_t> pairs =
        predecessors(keys_of(old, strings), keys_of(now, strings), /*pairs_by_index=*/true);
    auto object = objects.elements_or_self().begin();
    std::size_t passed = 0;
    std::size_t next = 0;
    for (const ItemRef item : items) {
      if (!is_block_of(item, type)) {
        out.append(item);
        continue;
      }
      ++passed;
      for (; next < now.size(); ++next, ++object) {
        if (pairs[next] == no_predecessor) {
          out.append(now[next]);
        } else if (pairs[next] < passed) {
          append_with_old_comments(out, old[pairs[next]], now[next], *object);
        } else {
          break;
        }
      }
    }
  }

  static PlainArray<BlockRef> blocks_among(Items items, std::string_view type) {
    PlainArray<BlockRef> blocks;
    for (const BlockRef block : items.blocks())
      if (block.type() == type) blocks.push_back(block);
    return blocks;
  }

  static PlainArray<std::string_view> keys_of(const PlainArray<BlockRef>& blocks,
                                              StringArena& strings) {
    PlainArray<std::string_view> keys;
    for (const BlockRef block : blocks) keys.push_back(strings.keep(content_key(block.items())));
    return keys;
  }

  /// A comment in the data replaces the old comment in the same place.
  static void append_own_comments(Tape& out, BlockRef old, BlockRef now, Attachment place) {
    const std::size_t start = out.size();
    for (const BlockRef block : {now, old}) {
      if (out.size() != start) return;
      for (const CommentRef comment : block.items().comments())
        if (comment.attachment() == place) out.append(comment);
    }
  }

  /// Appends the argument `now` in place of the items `old` of its name.
  /// @param value its value in the data if that is a list or an object, or else null
  void append_member(Tape& out, const grammar::BlockType& row, Items old, const CommentedItem& now,
                     ValueRef value) {
    const BlockRef nested = old.block(now.item.name());
    if (value && nested && nested.label_count() == 0 && may_be_blocks(value, 1) &&
        likeness_of(value) != BlockLikeness::impossible && !has_comment_member(value)) {
      const std::size_t start = out.size();
      append_replaced(out, row, old, now.item.name(), value);
      for (const BlockRef block : out.items(start).blocks())
        TapeBuilder(out).set_in_array(out.offset_of(block), value.is_list());
      return;
    }
    CommentedItem before;
    while (!old.empty()) {
      const CommentedItem next = take_item(old);
      if (next.item.as_comment()) out.append(next.item);
      if (next.item.as_argument()) before = next;
    }
    const ArgumentRef argument = before.item.as_argument();
    if (!argument) return out.append(now.items);
    Tape commented;
    append_with_older(commented, now,
                      comments_of(before).moved_to(argument.value(), argument.value(),
                                                   now.item.as_argument().value()));
    Items items = commented.items();
    if (!hides_comments(row, argument, value)) return out.append(items);
    append_with_comment_members(out, take_item(items), argument.value());
  }

  const StoredValue& data_;
};

}  // namespace tfpp::detail
