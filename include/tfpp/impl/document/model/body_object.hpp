// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <string_view>

/// Converts nested blocks to the values that represent them in JSON.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Emits the items of a body as an object, or as a list of objects if that is needed to preserve
/// the order of static and generated blocks.
struct BodyObject {
  const char* first;
  const char* end;

  friend void emit_value(ValueSink& sink, const BodyObject& body) { body.emit(sink, {}, false); }

  /// Emits the body, wrapped in one object per label.
  /// @param in_list Whether the result is an element of a list of blocks.
  void emit(ValueSink& sink, Labels labels, bool in_list) const {
    for (const std::string_view label : labels) {
      sink.begin_object();
      sink.key(label, false);
    }
    emit_body(sink, in_list && labels.empty());
    for (std::size_t i = 0; i < labels.size(); ++i) sink.end_object();
  }

 private:
  void emit_body(ValueSink& sink, bool in_list) const {
    const char* part_end = end_of_part(first, end);
    if (part_end == end) return emit_items(sink);
    // Without an outer list, Terraform would read each part as a separate block.
    if (!in_list) sink.begin_list();
    sink.begin_list();
    for (const char* part = first; part != end; part = part_end) {
      part_end = end_of_part(part, end);
      BodyObject{part, part_end}.emit_items(sink);
    }
    sink.end_list();
    if (!in_list) sink.end_list();
  }

  void emit_items(ValueSink& sink) const {
    bool has_comment = false;
    sink.begin_object();
    for (const char* item = first; item != end; item = after_item(item)) {
      const Node node = read_node(item);
      if (node.tag == Tag::argument) {
        sink.key(text_of(item, node), false);
        emit_node(sink, value_of_argument(item));
      } else if (node.tag == Tag::block) {
        emit_blocks(sink, item);
      } else if (!has_comment) {
        has_comment = true;
        emit_comments(sink, item);
      }
    }
    sink.end_object();
  }

  template <class Matches>
  std::size_t count_items(const Matches& matches) const {
    std::size_t count = 0;
    for (const char* item = first; item != end; item = after_item(item)) count += matches(item);
    return count;
  }

  /// Emits all comments under one key.
  void emit_comments(ValueSink& sink, const char* comment) const {
    const auto is_comment = [](const char* item) { return read_node(item).tag == Tag::comment; };
    const std::size_t count = count_items(is_comment);
    sink.key("//", false);
    if (count > 1) sink.begin_list();
    for (const char* item = comment; item != end; item = after_item(item)) {
      if (!is_comment(item)) continue;
      if (is_value_comment(item)) {
        emit_node(sink, item + sizeof(Node));
      } else {
        sink.text(text_of(item), false);
      }
    }
    if (count > 1) sink.end_list();
  }

  /// Emits all blocks of the same type as `block`, provided that `block` is the first of them.
  void emit_blocks(ValueSink& sink, const char* block) const {
    const std::string_view type = text_of(type_of_block(block));
    const auto is_of_type = [&](const char* item) { return is_block_of(item, type); };
    for (const char* item = first; item != block; item = after_item(item)) {
      if (is_of_type(item)) return;
    }
    const std::size_t count = count_items(is_of_type);
    sink.key(type, false);
    if (count > 1) sink.begin_list();
    for (const char* item = block; item != end; item = after_item(item)) {
      if (is_of_type(item)) emit_block(sink, item, count > 1);
    }
    if (count > 1) sink.end_list();
  }

  static void emit_block(ValueSink& sink, const char* block, bool in_list) {
    std::string_view labels[max_labels];
    const char* label = type_of_block(block);
    const std::size_t count = read_node(block).aux;
    for (std::size_t i = 0; i < count; ++i) labels[i] = text_of(label = after_value(label));
    const BodyObject body{block + read_head(block).items, after_item(block)};
    body.emit(sink, {labels, count}, in_list);
  }
};

/// Returns whether `value` could represent nested blocks: an object or a list of objects. Two
/// levels of lists are allowed, because a single body can itself be a list of objects.
inline bool may_be_blocks(const char* value, int lists = 2) noexcept {
  const Node node = read_node(value);
  if (node.tag == Tag::object) return true;
  if (node.tag != Tag::list || lists == 0) return false;
  const char* end = after_value(value);
  for (const char* element = value + sizeof node; element != end; element = after_value(element)) {
    if (!may_be_blocks(element, lists - 1)) return false;
  }
  return true;
}

/// Emits an argument value that represents nested blocks, with one more block appended.
struct ExtendedBlocks {
  /// The existing value, or null.
  const char* before;
  /// Whether to emit a list even for a single block.
  bool always_list;
  Labels labels;
  BodyObject body;

  friend void emit_value(ValueSink& sink, const ExtendedBlocks& blocks) {
    const bool has_blocks = blocks.before != nullptr && read_node(blocks.before).tag != Tag::null;
    if (!has_blocks && !blocks.always_list) return blocks.body.emit(sink, blocks.labels, false);
    sink.begin_list();
    if (has_blocks && read_node(blocks.before).tag == Tag::list) {
      const char* end = after_value(blocks.before);
      for (const char* p = blocks.before + sizeof(Node); p != end; p = after_value(p))
        emit_node(sink, p);
    } else if (has_blocks) {
      emit_node(sink, blocks.before);
    }
    blocks.body.emit(sink, blocks.labels, true);
    sink.end_list();
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
