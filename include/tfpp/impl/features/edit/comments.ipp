// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/comments.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/view/checkpoint.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace tfpp::detail {

inline bool is_selected_line(const CommentLines::Line& line, std::string_view starts) {
  if (starts.empty()) return line.path.empty();
  const std::string text = line.with_path();
  while (!starts.empty() && !line.value) {
    const std::string_view start = take_line(starts);
    if (start.size() > line.path.size() ? text.starts_with(start) : text == start) return true;
  }
  return false;
}

/// Appends `item`, or for a comment, its lines that `starts` does not select.
inline void append_other_lines(Tape& out, ItemRef item, std::string_view starts) {
  const CommentRef comment = item.as_comment();
  if (!comment) return out.append(item);
  CommentLines all;
  all.add_item(comment);
  PlainArray<CommentLines::Line> kept;
  for (const CommentLines::Line& line : all.lines())
    if (!is_selected_line(line, starts)) kept.push_back(line);
  if (kept.size() == all.lines().size()) return out.append(item);
  if (comment.value()) {
    for (const CommentLines::Line& line : kept)
      line.value ? append_comment(out, line.value) : append_comment(out, line.text);
  } else if (!kept.empty()) {
    std::string text = kept[0].with_path();
    for (std::size_t i = 1; i < kept.size(); ++i) (text += '\n') += kept[i].text;
    append_comment(out, text, comment.attachment(), comment.origin(), comment.elements_before());
  }
}

TFPP_INLINE void erase_comment_lines(BodyStore& body, std::string_view start) {
  Tape items;
  for (const ItemRef item : body.items()) append_other_lines(items, item, start);
  body.replace_items(items.items());
}

TFPP_INLINE void erase_comment_lines(Document& document, std::string_view start) {
  // `start` may be a part of the document.
  const std::string own(start);
  BlockSequence blocks;
  tree_of(document).for_each(
      [&](std::size_t at) {
        append_other_lines(blocks.tape, tape_of(document).cursor<ItemRef>(at), own);
      },
      [&](std::uint32_t entry) {
        blocks.tape.append(block_of(document, entry));
        blocks.entries.push_back(tree_of(document).entry(entry));
      });
  Checkpoint::install(document, blocks);
  erase_comment_lines(DocumentAccess::header(document), own);
}

}  // namespace tfpp::detail
