// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <cstddef>
#include <source_location>
#include <string_view>

namespace tfpp::detail {

/// Appends the blocks that the value of an argument stands for. Their arguments are undecided in
/// turn, and each comment stays with its item.
///
/// It goes through the value and its comments side by side, and counts positions as
/// argument_comments.hpp describes.
class BlocksOfValue {
 public:
  /// Receives the offset of a block's items, before the block is closed.
  using Finish = void (*)(Tape&, std::size_t);

  /// @param where the location of the new blocks
  /// @param finish may be null
  BlocksOfValue(Tape& out, const std::source_location& where, Finish finish) noexcept
      : out_(out), where_(where), finish_(finish) {}

  /// @param argument an argument in a body of `row`
  /// @throws Error if `row` allows only the blocks that the grammar lists.
  void append(const grammar::BlockType& row, const CommentedItem& argument) {
    if (!argument.items.empty()) {
      above_ = argument.items.before(argument.item);
      inside_ = argument.items.after(argument.item);
    }
    append_blocks(unlisted_row(row, argument.item.name()), argument.item.name(), {},
                  argument.item.as_argument().value(), 1);
    append_comments(above_, Attachment::none);
    append_comments(inside_, Attachment::none);
  }

 private:
  /// @param steps the length of the path of `value`
  void append_blocks(const grammar::BlockType& row, std::string_view type, Labels labels,
                     ValueRef value, std::size_t steps) {
    if (!value.is_compound()) return;
    const bool lacks_label = labels.size() < row.labels.size();
    if (value.is_object() && !lacks_label) return append_block(row, type, labels, value, steps);
    for (const ValueRef element : value.elements()) {
      ++position_;
      if (lacks_label) {
        append_blocks(row, type, labels, element, steps + 1);
      } else {
        append_block(row, type, labels, element, steps + 1);
      }
    }
    for (const auto [key, member] : value.members()) {
      ++position_;
      const std::string_view label = key.text();
      append_blocks(row, type, {&label, 1}, member, steps + 1);
    }
    append_comments(take(position_++, /*ends_line=*/false), Attachment::none);
  }

  void append_block(const grammar::BlockType& row, std::string_view type, Labels labels,
                    ValueRef body, std::size_t steps) {
    const std::size_t at = TapeBuilder(out_).open_block(row, type, labels, where_);
    const std::size_t items = out_.size();
    append_comments(exchange_value(above_, {}), Attachment::block);
    if (position_ != 0)
      append_comments(take(position_ - 1, /*ends_line=*/false), Attachment::block);
    append_comments(take(position_, /*ends_line=*/true), Attachment::opening_brace);
    append_items(row, body, steps);
    // The comment after the whole argument has no position.
    append_comments(steps == 1 ? exchange_value(inside_, {}) : take(position_, /*ends_line=*/true),
                    Attachment::closing_brace);
    if (finish_ != nullptr) finish_(out_, items);
    TapeBuilder(out_).close_block(at);
  }

  /// @param body an object, or a list of objects that form one body
  void append_items(const grammar::BlockType& row, ValueRef body, std::size_t steps) {
    for (const ValueRef part : body.elements()) {
      ++position_;
      append_items(row, part, steps + 1);
    }
    for (const auto [key, value] : body.members()) {
      const std::string_view name = unmarked_text(key);
      const grammar::BlockType* const nested = grammar::find_block(row, name);
      if (key.text() == comment_property) {
        append_json_comment(out_, value);
        position_ += 1 + positions_in(value);
      } else if (nested != nullptr && likeness_of(value) != BlockLikeness::impossible) {
        ++position_;
        append_blocks(*nested, name, {}, value, steps + 1);
      } else {
        append_argument(row, name, value, steps);
      }
    }
    append_comments(take(position_++, /*ends_line=*/false), Attachment::none);
  }

  void append_argument(const grammar::BlockType& row, std::string_view name, ValueRef value,
                       std::size_t steps) {
    for (const CommentRef comment : take(position_++, /*ends_line=*/false).comments())
      append_on_item(comment, steps, Attachment::next_argument, 0);
    TapeBuilder builder(out_);
    builder.mark_may_be_blocks(builder.argument(name, grammar::reading_of(row, name)));
    out_.append(value);
    const std::size_t first = exchange_value(position_, position_ + positions_in(value));
    for (const CommentRef comment : take(position_, /*ends_line=*/true).comments()) {
      const std::size_t position = comment.elements_before();
      if (position == position_) {
        append_on_item(comment, steps, Attachment::previous_argument, 0);
      } else {
        append_on_item(comment, steps, comment.attachment(), position - first);
      }
    }
  }

  /// Removes and returns the comments up to a slot.
  Items take(std::size_t position, bool ends_line) noexcept {
    const CommentSlot slot{{}, ends_line ? CommentPlace::after : CommentPlace::above, position, {}};
    const Items all = inside_;
    for (const CommentRef comment : all.comments()) {
      if (!slot.reaches(comment.attachment(), comment.elements_before())) break;
      inside_ = all.after(comment);
    }
    return all.before(inside_.front());
  }

  void append_comments(Items comments, Attachment attachment) {
    for (const CommentRef comment : comments.comments())
      append_comment(out_, comment.own_text(), attachment, {comment.origin().kind});
  }

  /// Appends a comment without the first `steps` of its path, which lead to the block.
  void append_on_item(CommentRef comment, std::size_t steps, Attachment attachment,
                      std::size_t position) {
    StepScanner path(comment.path());
    for (; steps != 0 && !path.at_end(); --steps) path.next();
    // It was on a part that is no item of the block.
    if (path.at_end()) return append_comment(out_, comment.own_text(), Attachment::none);
    std::string_view text = comment.text().substr(path.scanned().size());
    if (text[0] == '.') text.remove_prefix(1);
    append_comment(out_, text, attachment, comment.origin(), position);
  }

  Tape& out_;
  std::source_location where_;
  Finish finish_;
  /// The comments that have no place yet: those above the argument, and the others.
  Items above_{};
  Items inside_{};
  std::size_t position_ = 0;
};

}  // namespace tfpp::detail
