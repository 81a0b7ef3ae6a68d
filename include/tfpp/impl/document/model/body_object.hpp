// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// Converts nested blocks to the values that represent them in JSON.
namespace tfpp::detail {

/// Emits the items of a body as an object, or as a list of objects if that is needed to preserve
/// the order of static and generated blocks.
struct BodyObject {
  /// How Terraform reads the object. In data, `"//"` would be a member, so with `code`, the body's
  /// own comments stand above the object. In a block, its text is no template.
  enum class Meaning : std::uint8_t { unknown, data, block };

  Items items;
  /// If not null, the comments on items stay with them, and not in `"//"`.
  const CommentCode* code = nullptr;
  Meaning meaning = Meaning::unknown;
  /// A null cursor, or an object. Those of its members that the body lacks are added as nulls.
  ValueRef model{};

  friend void emit_value(ValueSink& sink, const BodyObject& body) { body.send(sink, {}, false); }

  /// Emits the body, wrapped in one object per label.
  /// @param in_list Whether the result is an element of a list of blocks.
  void send(ValueSink& sink, Labels labels, bool in_list) const {
    for (const std::string_view label : labels) {
      sink.begin_object();
      sink.key(label, false);
    }
    emit_body(sink, in_list && labels.empty());
    for (std::size_t i = 0; i < labels.size(); ++i) sink.end_object();
  }

 private:
  void emit_body(ValueSink& sink, bool in_list) const {
    if (!next_part(items)) return emit_items(sink);
    // Without an outer list, Terraform would read each part as a separate block.
    if (!in_list) sink.begin_list();
    sink.begin_list();
    for (Items rest = items; !rest.empty();) {
      const ItemRef next = next_part(rest);
      BodyObject{rest.before(next), code, meaning}.emit_items(sink);
      rest = rest.from(next);
    }
    sink.end_list();
    if (!in_list) sink.end_list();
  }

  void emit_items(ValueSink& sink) const {
    bool has_comment = false;
    if (code != nullptr && meaning == Meaning::data)
      code->send_own(sink, items, CommentPlace::above, /*is_on_block=*/true);
    sink.begin_object();
    for (const CommentRef comment : items.comments())
      if (code == nullptr && comment.attachment() != Attachment::block) has_comment = true;
    if (has_comment) emit_comments(sink);
    Items rest = items;
    Items since_argument = items;
    for (const ItemRef item : items) {
      if (const ArgumentRef argument = item.as_argument()) {
        sink.key(argument.name(), false);
        emit_standalone(sink, since_argument.before(item), CommentPlace::above);
        since_argument = items.after(item);
        code == nullptr ? emit_node(sink, argument.value()) : code->send_argument(sink, rest);
      } else if (const BlockRef block = item.as_block()) {
        if (items.block(block.type()) == block) emit_blocks(sink, block);
      } else if (!has_comment && !stays_in_place(item.as_comment())) {
        has_comment = true;
        emit_comments(sink);
      }
      if (!is_comment_on(item, Attachment::next_argument)) rest = items.after(item);
    }
    for (const MemberRef member : model ? model.members() : NodeRange<MemberRef>()) {
      const std::string_view name = unmarked_text(member.key);
      if (items.find(name) || name == "//") continue;
      sink.key(name, false);
      sink.null();
    }
    emit_standalone(sink, since_argument, CommentPlace::closing);
    sink.end_object();
  }

  void emit_standalone(ValueSink& sink, Items part, CommentPlace place) const {
    if (code != nullptr) code->send_own(sink, part, place, /*is_on_block=*/false);
  }

  [[nodiscard]] bool stays_in_place(CommentRef comment) const noexcept {
    return code != nullptr && !comment.value() &&
           (meaning == Meaning::data || comment.attachment() != Attachment::block);
  }

  /// Emits the other comments under one key.
  void emit_comments(ValueSink& sink) const {
    CommentLines all;
    for (const ItemRef comment : comments_among(items))
      if (!stays_in_place(comment.as_comment())) all.add_item(comment.as_comment());
    const bool is_list = all.lines().size() != 1;
    sink.key("//", false);
    if (is_list) sink.begin_list();
    for (const CommentLines::Line& line : all.lines())
      line.value ? emit_node(sink, line.value)
                 : sink.text(line.with_path(), meaning == Meaning::block);
    if (is_list) sink.end_list();
  }

  /// Emits `first` and the later blocks of its type under one key.
  void emit_blocks(ValueSink& sink, BlockRef first) const {
    const std::string_view type = first.type();
    const bool is_list =
        items.after(first).block(type) || (meaning == Meaning::data && first.is_in_array());
    sink.key(first.type_node().as_key());
    if (is_list) sink.begin_list();
    for (const BlockRef block : items.from(first).blocks()) {
      if (block.type() != type) continue;
      BodyObject{block.items(), code, meaning}.send(sink, LabelTexts(block), is_list);
    }
    if (is_list) sink.end_list();
  }
};

/// Returns whether `value` could represent nested blocks: an object or a list of objects. Two
/// levels of lists are allowed, because a single body can itself be a list of objects.
inline bool may_be_blocks(ValueRef value, int lists = 2) noexcept {
  if (!value.is_list() || lists == 0) return value.is_object();
  for (const ValueRef element : value.elements())
    if (!may_be_blocks(element, lists - 1)) return false;
  return true;
}

/// Emits an argument value that represents nested blocks, with one more block appended.
struct ExtendedBlocks {
  /// The existing value, or a null cursor.
  ValueRef before;
  /// Whether to emit a list even for a single block.
  bool always_list;
  Labels labels;
  BodyObject body;

  friend void emit_value(ValueSink& sink, const ExtendedBlocks& blocks) {
    const bool has_blocks = blocks.before && !blocks.before.is_null();
    if (!has_blocks && !blocks.always_list) return blocks.body.send(sink, blocks.labels, false);
    sink.begin_list();
    if (has_blocks && blocks.before.is_list()) {
      for (const ValueRef element : blocks.before.elements()) emit_node(sink, element);
    } else if (has_blocks) {
      emit_node(sink, blocks.before);
    }
    blocks.body.send(sink, blocks.labels, true);
    sink.end_list();
  }
};

}  // namespace tfpp::detail
