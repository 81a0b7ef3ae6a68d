// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/document/model/file_comments.hpp>
#include <tfpp/impl/document/view/checkpoint.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>

#include <cstddef>
#include <cstdint>
#include <vector>

namespace tfpp::detail {

/// Puts the rendered blocks and the comments between them together. Such a comment heads the blocks
/// of its file up to the next one, and is removed if they all are.
class RemainingBlocks {
 public:
  /// Returns the new form of a top-level block, which is empty if the block is dropped.
  using Rendered = FunctionRef<Items(BlockRef)>;

  RemainingBlocks(const Document& model, Rendered rendered) : model_(model) {
    tree_of(model).for_each(
        [&](std::size_t comment) { items_.push_back({tape_of(model).cursor<ItemRef>(comment)}); },
        [&](std::uint32_t entry) {
          const BlockRef block = block_of(model, entry);
          items_.push_back({block, rendered(block), entry, text_of_block(model, entry)});
        });
  }

  [[nodiscard]] Document document() const {
    BlockSequence blocks;
    const char* file = nullptr;
    for (std::size_t i = 0; i < items_.size(); ++i) {
      const Item& item = items_[i];
      if (const CommentRef comment = item.model.as_comment()) {
        if (!is_orphaned(comment, i + 1, file)) blocks.tape.append(comment);
        continue;
      }
      file = item.file;
      if (item.rendered.empty()) continue;
      append_noted(blocks.tape, item.rendered.front().as_block());
      blocks.entries.push_back(tree_of(model_).entry(item.entry));
    }
    Document result = model_;
    Checkpoint::install(result, blocks);
    const CommentRef heading = first_heading(model_);
    if (heading && are_dropped_from(0, /*to_end_of_file=*/false))
      DocumentAccess::header(result).replace_items(header_of(model_).items().before(heading));
    return result;
  }

 private:
  struct Item {
    ItemRef model;
    Items rendered{};
    std::uint32_t entry = 0;
    /// Identifies the file of a block. It is null for a built block.
    const char* file = nullptr;
  };

  /// Returns the start of the text that a block was loaded from, or null.
  static const char* text_of_block(const Document& model, std::uint32_t entry) {
    const PlainArray<BlockOrigin> origins = BlockOrigins::of(model, tree_of(model).entry(entry));
    return origins.empty() ? nullptr : origins[origins.size() - 1].text.data();
  }

  /// Tells lint that the references in the block are not ambiguous, or rendering would have thrown.
  static void append_noted(Tape& out, BlockRef block) {
    TapeBuilder builder(out);
    const std::size_t at = builder.open_like(block);
    builder.note(at, rendered_note, rendered_note);
    out.append(block.items());
    builder.close_block(at);
  }

  /// @param next the index of the item after `comment`
  /// @param file that of the block before it
  [[nodiscard]] bool is_orphaned(CommentRef comment, std::size_t next, const char* file) const {
    if (!is_native_text(comment) || is_license_notice(comment) || next == items_.size())
      return false;
    const BlockRef block = items_[next].model.as_block();
    const bool is_header = comment.attachment() == Attachment::block;
    const bool ends_file =
        block && items_[next].file != file && !is_header && !starts_with_rule(comment);
    return !ends_file && are_dropped_from(next, is_header);
  }

  /// Returns whether a section that starts at item `i` has blocks, and loses them all.
  [[nodiscard]] bool are_dropped_from(std::size_t i, bool to_end_of_file) const {
    const Item* first = nullptr;
    for (; i < items_.size(); ++i) {
      const BlockRef block = items_[i].model.as_block();
      if (!block && to_end_of_file && !is_comment_on(items_[i].model, Attachment::block)) continue;
      if (!block || (first != nullptr && items_[i].file != first->file)) break;
      if (!items_[i].rendered.empty()) return false;
      if (first == nullptr) first = &items_[i];
    }
    return first != nullptr;
  }

  const Document& model_;
  std::vector<Item> items_{};
};

}  // namespace tfpp::detail
