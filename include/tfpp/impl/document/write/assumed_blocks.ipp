// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/argument_encoder.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether Terraform itself defines the argument `item` of `block` as a nested block.
inline bool is_built_in_block(const char* block, const char* item) noexcept {
  return grammar::has_built_in_block(type_label_of(block), text_of(item)) &&
         (read_head(block).row->content == grammar::Content::open || is_built_in_resource(block));
}

TFPP_INLINE void BlockExpansion::append_blocks(const grammar::BlockType& row, std::string_view type,
                                               Labels labels, const char* value) {
  const Node node = read_node(value);
  if (node.tag != Tag::list && node.tag != Tag::object) return;
  const bool needs_label = labels.size() < row.labels.size();
  if (node.tag == Tag::object && !needs_label) return append_block(row, type, labels, value);
  for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
    if (!needs_label) {
      append_block(row, type, labels, p);
    } else if (node.tag == Tag::list) {
      append_blocks(row, type, labels, p);
    } else {
      const std::string_view label = text_of(exchange_value(p, after_value(p)));
      append_blocks(row, type, {&label, 1}, p);
    }
  }
}

TFPP_INLINE void BlockExpansion::append_block(const grammar::BlockType& row, std::string_view type,
                                              Labels labels, const char* body) {
  const std::size_t at = tape_.size();
  append_block_head(tape_, row, text::KeyText::from_text(type), labels, no_location);
  append_items(row, body);
  Node node = read_node(tape_.at(at));
  node.size = node_size(tape_.size() - at - sizeof node);
  write_node(tape_.at(at), node);
}

TFPP_INLINE void BlockExpansion::append_items(const grammar::BlockType& row, const char* body) {
  const Tag tag = read_node(body).tag;
  if (tag != Tag::list && tag != Tag::object) return;
  for (const char* p = body + sizeof(Node); p != after_value(body); p = after_value(p)) {
    if (tag == Tag::list) {
      append_items(row, p);
      continue;
    }
    const std::string_view name = text_of(exchange_value(p, after_value(p)));
    const auto size = static_cast<std::size_t>(after_value(p) - p);
    const grammar::BlockType* nested = grammar::find_block(row, name);
    if (name == comment_property) {
      tape_.append(Node{Tag::comment, verbatim, 0, node_size(size)}, {p, size});
    } else if (nested != nullptr && likeness_of(p) != BlockLikeness::impossible) {
      append_blocks(*nested, name, {}, p);
    } else {
      append_argument_name(tape_, text::KeyText::from_text(name), grammar::reading_of(row, name));
      tape_.append(p, size);
    }
  }
}

TFPP_INLINE bool AssumedBlocks::contains(const char* item) {
  const char* value = value_of_argument(item);
  if (block_ == nullptr || read_node(value).tag < Tag::list ||
      (read_node(item).flags & never_blocks) != 0)
    return false;
  if (is_built_in_block(block_, item)) return likeness_of(value) != BlockLikeness::impossible;
  return is_undecided(block_, item) && (is_assumed_blocks(item) || is_repeated(item));
}

TFPP_INLINE bool AssumedBlocks::is_repeated(const char* item) {
  if (names_.empty()) collect_names();
  std::size_t first = 0;
  for (std::size_t last = names_.size(); first != last;) {
    const std::size_t middle = first + (last - first) / 2;
    if (text_of(names_[middle]) < text_of(item)) {
      first = middle + 1;
    } else {
      last = middle;
    }
  }
  return first + 1 < names_.size() && text_of(names_[first + 1]) == text_of(item) &&
         likeness_of(value_of_argument(item)) != BlockLikeness::impossible;
}

TFPP_INLINE void AssumedBlocks::collect_names() {
  const char* first = block_ + read_head(block_).items;
  for (const char* item = first; item != after_item(block_); item = after_item(item)) {
    if (read_node(item).tag == Tag::argument) names_.push_back(item);
    if (read_node(item).tag == Tag::block && read_head(item).row == &grammar::dynamic_block)
      names_.push_back(after_value(type_of_block(item)));
  }
  sort_by_text(names_);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
