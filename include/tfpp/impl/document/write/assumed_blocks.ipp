// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether Terraform itself defines `argument` of `block` as a nested block.
inline bool is_built_in_block(BlockRef block, ArgumentRef argument) noexcept {
  return grammar::has_built_in_block(block.label(0), argument.name()) &&
         (block.row().content == grammar::Content::open || is_built_in_resource(block));
}

TFPP_INLINE BlockExpansion::BlockExpansion(BlockRef block, const CommentedItem& argument)
    : root_(argument.item.as_argument().value()), comments_(comments_of(argument)) {
  append_blocks(*grammar::unlisted_block(block.row()), argument.item.name(), {}, root_);
}

TFPP_INLINE void BlockExpansion::append_comments_on(ValueRef part, CommentPlace place,
                                                    Attachment attachment) {
  if (part) append_comments(tape_, root_, comments_, part, place, attachment);
}

TFPP_INLINE void BlockExpansion::append_blocks(const grammar::BlockType& row, std::string_view type,
                                               Labels labels, ValueRef value) {
  if (!value.is_compound()) return;
  if (labels.size() >= row.labels.size()) {
    for (const ValueRef body : value.elements_or_self())
      append_block(row, type, labels, body, body == value.elements().front() ? value : ValueRef());
    if (!value.is_list()) return;
    append_comments_on(value, CommentPlace::closing, Attachment::none);
    return append_comments_on(value, CommentPlace::after, Attachment::none);
  }
  append_comments_on(value, CommentPlace::above, Attachment::none);
  append_comments_on(value, CommentPlace::after, Attachment::none);
  for (const ValueRef element : value.elements()) append_blocks(row, type, labels, element);
  for (const auto [key, member] : value.members()) {
    const std::string_view label = key.text();
    append_blocks(row, type, {&label, 1}, member);
  }
}

TFPP_INLINE void BlockExpansion::append_block(const grammar::BlockType& row, std::string_view type,
                                              Labels labels, ValueRef body, ValueRef list) {
  TapeBuilder builder(tape_);
  const std::size_t at = builder.open_block(row, type, labels, no_location);
  const std::size_t items = tape_.size();
  append_comments_on(list, CommentPlace::above, Attachment::block);
  append_comments_on(list, CommentPlace::opening, Attachment::block);
  append_comments_on(body, CommentPlace::above, Attachment::block);
  append_comments_on(body, CommentPlace::opening, Attachment::opening_brace);
  append_items(row, body);
  append_comments_on(body, CommentPlace::closing, Attachment::none);
  append_comments_on(body, CommentPlace::after, Attachment::closing_brace);
  JsonComments::attach(tape_, items);
  builder.close_block(at);
}

TFPP_INLINE void BlockExpansion::append_items(const grammar::BlockType& row, ValueRef body) {
  for (const ValueRef part : body.elements()) append_items(row, part);
  for (const auto [key, value] : body.members()) {
    const std::string_view name = key.text();
    const grammar::BlockType* nested = grammar::find_block(row, name);
    if (name == comment_property) {
      append_json_comment(tape_, value);
    } else if (nested != nullptr && likeness_of(value) != BlockLikeness::impossible) {
      append_blocks(*nested, name, {}, value);
    } else {
      const std::size_t at = TapeBuilder(tape_).argument(name, grammar::reading_of(row, name));
      tape_.append(value);
      if (!comments_.empty()) attach_comments(tape_, at, comments_.moved_to(root_, value, value));
    }
  }
}

TFPP_NOINLINE TFPP_INLINE bool AssumedBlocks::contains(ArgumentRef argument) {
  const ValueRef value = argument.value();
  if (!block_ || !value.is_compound() || argument.is_never_blocks()) return false;
  if (is_built_in_block(block_, argument)) return likeness_of(value) != BlockLikeness::impossible;
  return is_undecided(block_, argument) && (is_assumed_blocks(argument) || is_repeated(argument));
}

TFPP_INLINE bool AssumedBlocks::is_repeated(ArgumentRef argument) {
  if (names_.empty()) collect_names();
  return repeated_.contains(argument.name()) &&
         likeness_of(argument.value()) != BlockLikeness::impossible;
}

TFPP_INLINE void AssumedBlocks::collect_names() {
  for (const ItemRef item : block_.items()) {
    if (!item.as_argument() && !is_dynamic_block(item)) continue;
    const std::string_view name = item.as_argument() ? item.name() : item.as_block().label(0);
    (names_.contains(name) ? repeated_ : names_).add(name);
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
