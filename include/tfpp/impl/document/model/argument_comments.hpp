// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string_view>

/// Reads and writes the comments of an argument, built or loaded. They are items around the
/// argument, and those inside its value count the elements and closing brackets before them:
///
///     a = [     // the place "opening" of the list
///       1,      // "after" the element: one element precedes it
///               // "above" the next element: also one
///       2,
///               // "closing" the list: two
///     ]
///
/// That suits the loader and the writers, which go through a value once. Code that changes the
/// value needs `ValueComments`, which name their items.
namespace tfpp::detail {

/// Calls `visit` for each comment of an argument, with its slot.
inline void for_each_comment(const CommentedItem& commented,
                             FunctionRef<void(CommentRef, const CommentSlot&)> visit) {
  const ArgumentRef argument = commented.item.as_argument();
  Items rest = commented.items.after(argument);
  CommentSlots::for_each(argument, [&](const CommentSlot& slot) {
    if (slot.attachment() == Attachment::next_argument) {
      for (const CommentRef comment : commented.items.before(argument).comments())
        visit(comment, slot);
    }
    for (const CommentRef comment : rest.comments()) {
      if (!slot.reaches(comment.attachment(), comment.elements_before())) break;
      visit(comment, slot);
      rest = rest.after(comment);
    }
  });
}

/// Returns the comments of an argument. Their root is its value.
inline ValueComments comments_of(const CommentedItem& commented) {
  ValueComments out;
  if (commented.items.comments().empty()) return out;
  for_each_comment(commented, [&](CommentRef comment, const CommentSlot& slot) {
    out.add(commented.item.as_argument().value(), slot.item, slot.place, comment.own_text(),
            comment.origin());
    out.finish_last();
  });
  return out;
}

/// Appends a comment for `slot`. A program's text becomes one comment for each line.
inline void append_comment(Tape& out, const CommentSlot& slot, std::string_view text,
                           CommentOrigin origin = {}) {
  const bool splits = origin.kind == CommentOrigin::program;
  for (bool has_more = true; has_more;) {
    has_more = splits && has_line_break(text);
    append_comment(out, joined({slot.path, ": ", splits ? take_line(text) : text}),
                   slot.attachment(), origin, slot.is_outside ? 0 : slot.position);
  }
}

/// Appends an argument with `comments`, whose root is its value.
/// @param sorts whether the positions are for a text with sorted members
inline void append_commented(Tape& out, ArgumentRef argument, const ValueComments& comments,
                             bool sorts = false) {
  const ValueRef root = argument.value();
  const auto append_slot = [&](const CommentSlot& slot) {
    comments.for_each(root, slot.item, slot.place,
                      [&](std::string_view text, CommentOrigin origin) {
                        append_comment(out, slot, text, origin);
                      });
    if (slot.attachment() == Attachment::next_argument) out.append(argument);
  };
  comments.empty() ? out.append(argument) : CommentSlots::for_each(argument, append_slot, sorts);
}

/// Appends an argument with its own comments, and with those of `older` where it has none.
inline void append_with_older(Tape& out, const CommentedItem& argument,
                              const ValueComments& older) {
  ValueComments comments = comments_of(argument);
  comments.add_missing(older);
  append_commented(out, argument.item.as_argument(), comments);
}

/// Replaces the comments of the argument that starts at the offset `at` and ends the tape.
inline void attach_comments(Tape& tape, std::size_t at, const ValueComments& comments) {
  if (comments.empty()) return;
  Tape items;
  append_commented(items, tape.items(at).arguments().front(), comments);
  tape.truncate(at);
  tape.append(items.items());
}

/// Renews the paths in the comments of the argument that starts at the offset `at` and ends the
/// tape, after its name or its keys have changed.
inline void renew_paths(Tape& tape, std::size_t at) {
  Items items = tape.items(at);

  const CommentedItem commented = take_item(items);
  attach_comments(tape, at, comments_of(commented));
}

}  // namespace tfpp::detail
