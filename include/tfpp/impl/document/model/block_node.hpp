// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/value.hpp>

#include <source_location>
#include <string>
#include <string_view>

/// Describes and compares the items of a body.
namespace tfpp::detail {

/// The location of an argument that is reported at the line of its block.
inline constexpr std::source_location no_location{};

/// The labels of a stored block, in the form that the grammar's checks take.
class LabelTexts {
 public:
  explicit LabelTexts(BlockRef block) noexcept {
    for (const ValueRef label : block.labels()) texts_[count_++] = label.text();
  }
  operator Labels() const noexcept {
    return {texts_, count_};
  }  // NOLINT(google-explicit-constructor)

 private:
  std::string_view texts_[max_labels];
  std::size_t count_ = 0;
};

/// Returns a description such as `resource "aws_instance" "web"`.
TFPP_NOINLINE inline std::string describe_block(BlockRef block) {
  std::string out(block.type());
  for (const ValueRef label : block.labels()) {
    out += " \"";
    out += label.text();
    out += '"';
  }
  return out;
}

/// Returns whether two blocks have the same type and labels.
inline bool same_labels(BlockRef a, BlockRef b) noexcept {
  if (a.label_count() != b.label_count() || a.type() != b.type()) return false;
  auto other = b.labels().begin();
  for (const ValueRef label : a.labels())
    if (label.text() != (*other++).text()) return false;
  return true;
}

inline bool is_block_of(ItemRef item, std::string_view type) noexcept {
  return item.tag() == Tag::block && item.name() == type;
}

/// Returns the item of `block` that holds `node`, or a null cursor.
inline ItemRef item_holding(BlockRef block, NodeRef node) noexcept {
  for (const ItemRef item : block ? block.items() : Items())
    if (item.contains(node)) return item;
  return {};
}

/// Returns the text of `value`, or an empty view if it is a collection or a null cursor.
inline std::string_view scalar_text(ValueRef value) noexcept {
  return value && !value.is_compound() ? value.text() : std::string_view();
}

/// Returns whether `item` is a comment with this attachment.
inline bool is_comment_on(ItemRef item, Attachment attachment) noexcept {
  const CommentRef comment = item.as_comment();
  return comment && comment.attachment() == attachment;
}

/// Returns the first of `items` after `argument` and the comments that trail it, or a null cursor.
inline ItemRef after_argument_comments(Items items, ArgumentRef argument) noexcept {
  for (const ItemRef item : items.after(argument)) {
    const CommentRef comment = item.as_comment();
    if (!comment || comment.attachment() < Attachment::previous_argument) return item;
  }
  return {};
}

/// An item together with the comments above it, inside it and after it.
struct CommentedItem {
  Items items{};
  ItemRef item{};
};

/// Removes the first item and its comments from `items`, which must not be empty, and returns them.
inline CommentedItem take_item(Items& items) noexcept {
  ItemRef item = items.front();
  while (is_comment_on(item, Attachment::next_argument) && !items.after(item).empty())
    item = items.after(item).front();
  const ItemRef next = item.as_argument() ? after_argument_comments(items, item.as_argument())
                                          : items.after(item).front();
  return {exchange_value(items, items.from(next)).before(next), item};
}

}  // namespace tfpp::detail
