// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// Combines the comments outside blocks. A header is about a file, and appears once. A heading is
/// about the blocks below it, and goes wherever they go.
///
///     # Copyright Example Ltd.     the header
///
///     # --- Queues ---             a heading, as is every comment between blocks
///
///     resource "aws_sqs_queue" "jobs" {}
namespace tfpp::detail {

/// Returns whether `comment` is text from native syntax, which had a place among the blocks.
inline bool is_native_text(CommentRef comment) noexcept {
  return !comment.value() && comment.origin().kind == CommentOrigin::native;
}

inline bool is_license_notice(CommentRef comment) noexcept {
  return comment.may_hold_text("Copyright") || comment.may_hold_text("SPDX-") ||
         comment.may_hold_text("Licensed ");
}

/// Returns whether `comment` starts with a rule, as `--- Queues ---` does.
inline bool starts_with_rule(CommentRef comment) noexcept {
  return !is_license_notice(comment) && comment.text().size() >= 3 &&
         comment.text().find_first_not_of("#-=*/~_") >= 3;
}

/// Inside a block, `tfpp:ignore` would take effect.
inline bool is_plain_text(CommentRef comment) noexcept {
  return !comment.value() && !comment.may_hold_text("tfpp:ignore") &&
         (comment.origin().kind == CommentOrigin::program ||
          comment.origin().kind == CommentOrigin::native);
}

/// Returns whether a child of the root is a comment that heads the block after it.
inline bool holds_heading(const Document& document, const BlockTree::Group& group) {
  if (!group.is_comment || group.blocks_before == 0 || group.blocks_before >= document.size())
    return false;
  const auto comment = tape_of(document).cursor<CommentRef>(group.key);
  return is_plain_text(comment) && comment.attachment() != Attachment::block;
}

/// Returns whether `condition` holds for one of the comments between the blocks.
inline bool has_comment_between(const Document& document,
                                FunctionRef<bool(CommentRef, const BlockTree::Group&)> condition) {
  const BlockTree& tree = tree_of(document);
  for (std::uint32_t id = tree.root().first_child; id != BlockTree::none;
       id = tree.group(id).next_sibling) {
    const BlockTree::Group& group = tree.group(id);
    if (group.is_comment && condition(tape_of(document).cursor<CommentRef>(group.key), group))
      return true;
  }
  return false;
}

/// Returns whether the comment before the first block is a heading. Only its look tells it from the
/// header: it starts with a rule, as a later heading does.
inline bool starts_series(const Document& document, CommentRef first) {
  if (!is_plain_text(first) || !starts_with_rule(first)) return false;
  return has_comment_between(document, [&](CommentRef later, const BlockTree::Group& group) {
    return holds_heading(document, group) && starts_with_rule(later);
  });
}

/// Returns the heading of the first blocks, which is stored after the header, or a null cursor.
inline CommentRef first_heading(const Document& document) {
  CommentRef last;
  for (const CommentRef comment : header_of(document).items().comments()) last = comment;
  if (!last) return {};
  const bool stands_alone =
      is_native_text(last) && starts_with_rule(last) && last.attachment() == Attachment::none;
  return stands_alone || starts_series(document, last) ? last : CommentRef();
}

inline bool is_same_file_comment(CommentRef a, CommentRef b) noexcept {
  if (a.value() && b.value()) return a.value().is_copy_of(b.value());
  return !a.value() && !b.value() && a.text() == b.text();
}

/// Appends a copy of `comment`. If that is text from native syntax, it gets the `attachment`.
inline void append_file_comment(Tape& tape, CommentRef comment, Attachment attachment) {
  if (!is_native_text(comment)) return tape.append(comment);
  append_comment(tape, comment.text(), attachment, comment.origin());
}

/// Adds `comment` after the blocks so far. `Attachment::block` marks the header of a file.
inline void add_comment_between(Document& document, CommentRef comment, Attachment attachment) {
  Tape& tape = DocumentAccess::tape(document);
  const std::size_t at = tape.size();
  append_file_comment(tape, comment, attachment);
  DocumentAccess::tree(document).add_comment(tape, tape.cursor<CommentRef>(at));
}

/// Returns whether `lines` are consecutive whole lines of `text`.
inline bool has_whole_lines(std::string_view text, std::string_view lines) {
  if (!text.contains(lines)) return false;
  return joined({"\n", text, "\n"}).contains(joined({"\n", lines, "\n"}));
}

/// Returns whether `document` already has `comment` in a header. JSON joins all headers into one.
inline bool has_header_comment(const Document& document, CommentRef comment) {
  for (const CommentRef other : header_of(document).items().comments()) {
    if (is_same_file_comment(other, comment)) return true;
    if (!other.value() && !comment.value() && has_whole_lines(other.text(), comment.text()))
      return true;
  }
  return has_comment_between(document, [&](CommentRef other, const BlockTree::Group&) {
    return other.attachment() == Attachment::block && is_same_file_comment(other, comment);
  });
}

/// Adds the comments that precede the first block of `from`, except for a header that `into` has.
inline void add_leading_comments(Document& into, const Document& from) {
  if (header_of(from).items().empty()) return;
  const CommentRef heading = first_heading(from);
  const Items header = header_of(from).items().before(heading);
  // A program may build one header from several calls, so those count as a whole.
  const auto is_built = [](CommentRef one) { return one.origin().kind == CommentOrigin::program; };
  bool has_new_call = false;
  for (const CommentRef comment : header.comments())
    if (is_built(comment) && !has_header_comment(into, comment)) has_new_call = true;

  const CommentRef own_heading = first_heading(into);
  Tape top;
  top.append(header_of(into).items().before(own_heading));
  for (const CommentRef comment : header.comments())
    if ((is_built(comment) && has_new_call) || !has_header_comment(into, comment))
      top.append(comment);
  if (own_heading) append_file_comment(top, own_heading, Attachment::none);
  if (heading && tape_of(into).empty()) {
    append_file_comment(top, heading, Attachment::none);
  } else if (heading) {
    add_comment_between(into, heading, Attachment::none);
  }
  DocumentAccess::header(into).replace_items(top.items());
}

}  // namespace tfpp::detail
