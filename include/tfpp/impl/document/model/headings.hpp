// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/model/file_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>
#include <cstdint>

/// JSON has no place between two blocks, so it puts a heading into the `"//"` of the next block.
namespace tfpp::detail {

/// The comments outside the blocks of a document, in order.
class Headings {
 public:
  struct Comment {
    CommentRef text{};
    /// The entry of the block that it is a heading of, or `BlockTree::none`.
    std::uint32_t block = BlockTree::none;
    bool is_in_header = false;
  };

  explicit Headings(const Document& document) {
    const BlockTree& tree = tree_of(document);
    for (const CommentRef comment : header_of(document).items().comments())
      all_.push_back({comment, BlockTree::none, true});
    std::size_t leading = all_.size();
    for (std::uint32_t id = tree.root().first_child; id != BlockTree::none;
         id = tree.group(id).next_sibling) {
      const BlockTree::Group& group = tree.group(id);
      if (!group.is_comment) continue;
      const auto comment = tape_of(document).cursor<CommentRef>(group.key);
      const bool is_heading = holds_heading(document, group);
      all_.push_back({comment, is_heading ? group.blocks_before : BlockTree::none});
      if (group.blocks_before == 0) leading = all_.size();
      exist_ = exist_ || is_heading;
    }
    if (leading != 0 && starts_series(document, all_[leading - 1].text))
      all_[leading - 1].block = 0;
  }

  [[nodiscard]] bool exist() const noexcept { return exist_; }
  [[nodiscard]] const PlainArray<Comment>& comments() const noexcept { return all_; }

 private:
  PlainArray<Comment> all_{};
  bool exist_ = false;
};

/// Returns a copy of `document` that has its `headings` inside their blocks. It is only for
/// writing and comparing.
inline Document with_headings_in_blocks(const Document& document, const Headings& headings) {
  Document out = DocumentAccess::make(document.kind());
  DocumentAccess::source(out) = DocumentAccess::source(document);
  const Headings::Comment* next = headings.comments().begin();
  const Headings::Comment* const end = headings.comments().end();
  Tape header;
  Tape pending;
  for (; next != end && next->is_in_header; ++next)
    (next->block == BlockTree::none ? header : pending).append(next->text);
  DocumentAccess::header(out).replace_items(header.items());
  Tape& tape = DocumentAccess::tape(out);
  tree_of(document).for_each(
      [&](std::size_t /*comment*/) {
        const Headings::Comment& comment = *next++;
        if (comment.block != BlockTree::none) return pending.append(comment.text);
        add_comment_between(out, comment.text, comment.text.attachment());
      },
      [&](std::uint32_t entry) {
        const BlockRef block = block_of(document, entry);
        TapeBuilder builder(tape);
        const std::size_t at = builder.open_like(block);
        for (const CommentRef heading : pending.items().comments()) builder.comment(heading.text());
        pending.truncate(0);
        tape.append(block.items());
        DocumentAccess::tree(out).add(tape, builder.close_block(at), /*unique=*/false,
                                      tree_of(document).entry(entry).origin);
      });
  return out;
}

}  // namespace tfpp::detail
