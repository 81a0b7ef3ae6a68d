// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/block_likeness.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Does what `WriteOptions::attributes_as_blocks` asks for: `ingress = [{ a = 1, b = null }]`
/// becomes `ingress { a = 1 }`. Comments stay with their items.
class ListBlocks {
 public:
  explicit ListBlocks(Tape& out) noexcept : out_(out), builder_(out) {}

  /// Appends a copy of `block`, which is at the position `at`, and returns it.
  BlockRef append(BlockRef block, const AttributeBlocks& at) {
    const std::size_t start = builder_.open_like(block);
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const ArgumentRef argument = next.item.as_argument();
      if (const BlockRef nested = next.item.as_block()) {
        append(nested, attributes_of(nested, at));
      } else if (argument && (argument.has_block_syntax() || at[argument.name()].is_attribute()) &&
                 is_list_of_bodies(argument.value())) {
        argument_ = argument;
        comments_ = comments_of(next);
        append_blocks(argument.name(), argument.value(), at[argument.name()]);
      } else {
        out_.append(next.items);
      }
    }
    return builder_.close_block(start);
  }

  /// Returns whether any list has become blocks.
  [[nodiscard]] bool has_changed() const noexcept { return static_cast<bool>(argument_); }

 private:
  /// An empty list stays, because it removes all rules, which leaving out the blocks does not.
  static bool is_list_of_bodies(ValueRef value) {
    for (const ValueRef element : value.elements())
      if (!element.is_object() || element.member(grammar::dynamic_block.name)) return false;
    return value.is_list() && likeness_of(value) != BlockLikeness::impossible;
  }

  void append_blocks(std::string_view type, ValueRef list, const AttributeBlocks& at) {
    for (const ValueRef object : list.elements()) {
      const std::size_t start =
          builder_.open_block(grammar::provider_nested_block, type, {}, argument_.where());
      if (object == list.elements().front()) {
        append_comments_on(list, CommentPlace::above, Attachment::block);
        append_comments_on(list, CommentPlace::opening, Attachment::block);
      }
      append_comments_on(object, CommentPlace::above, Attachment::block);
      append_comments_on(object, CommentPlace::opening, Attachment::opening_brace);
      for (const auto [key, value] : object.members())
        append_member(key.text(), value, at[key.text()]);
      append_comments_on(object, CommentPlace::closing, Attachment::none);
      append_comments_on(object, CommentPlace::after, Attachment::closing_brace);
      builder_.close_block(start);
    }
    append_comments_on(list, CommentPlace::closing, Attachment::none);
    append_comments_on(list, CommentPlace::after, Attachment::none);
  }

  void append_member(std::string_view name, ValueRef value, const AttributeBlocks& at) {
    if (name == comment_property) return builder_.comment(value);
    if (at.is_attribute() && is_list_of_bodies(value)) return append_blocks(name, value, at);
    const ValueComments own = comments_.moved_to(argument_.value(), value, value);
    if (value.is_null() && own.empty()) return;
    const std::size_t start = builder_.argument(name, grammar::Reading::expression, &no_location);
    out_.append(value);
    attach_comments(out_, start, own);
  }

  void append_comments_on(ValueRef part, CommentPlace place, Attachment attachment) {
    append_comments(out_, argument_.value(), comments_, part, place, attachment);
  }

  Tape& out_;
  TapeBuilder builder_;
  /// The argument that is being converted, and its comments.
  ArgumentRef argument_{};
  ValueComments comments_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
