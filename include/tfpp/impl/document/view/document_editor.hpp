// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/checkpoint.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Replaces and removes the top-level blocks of a document. It preserves the order of blocks and
/// comments, and each block's origin in the loaded text.
class DocumentEditor {
 public:
  explicit DocumentEditor(Document& document) noexcept : document_(document) {}

  /// Returns the entry of the block with this `serial` number, or `BlockTree::none` if it is gone.
  [[nodiscard]] std::uint32_t entry_of(std::size_t serial) const {
    const auto& entries = tree_of(document_).entries();
    const auto* const found =
        std::partition_point(entries.begin(), entries.end(),
                             [&](const BlockTree::Entry& entry) { return entry.serial < serial; });
    if (found == entries.end() || found->serial != serial) return BlockTree::none;
    return static_cast<std::uint32_t>(found - entries.begin());
  }

  [[nodiscard]] BlockRef block(std::uint32_t entry) const { return block_of(document_, entry); }

  /// Replaces a block with another that has the same type and labels. Takes amortized time linear
  /// in the size of the two blocks.
  /// @throws Error if the block is not allowed in this file kind or conflicts with another block.
  ///   The document is then unchanged.
  void replace(std::uint32_t entry, const BodyStore& block) {
    const grammar::BlockType& row = top_level_row(document_.kind(), block);
    Tape& tape = DocumentAccess::tape(document_);
    const BlockTree& tree = tree_of(document_);
    const std::size_t before = tree.entry(entry).block;
    const std::size_t at = tape.size();
    try {
      append_top_level(tape, block, row);
      DocumentAccess::declarations(document_).replace(
          tree, tape, tape.cursor<BlockRef>(before), tape.cursor<BlockRef>(at), entry,
          [&](const Collision& collision) {
            DocumentAccess::fail_collision(document_, collision, block.node());
          });
    } catch (...) {
      tape.truncate(at);
      throw;
    }
    Checkpoint::move_block(document_, entry, at);
    std::size_t& unused = DocumentAccess::unused(document_);
    unused += tape.cursor(before).byte_size();
    if (unused > tape.size() / 2)
      rebuild([](BlockRef, std::uint32_t, Tape&) { return Fate::kept; });
  }

  /// The decision about one block during `rebuild`.
  enum class Fate : std::uint8_t { kept, dropped, rewritten };

  /// Rebuilds the document in linear time. For each block, `decide(block, entry, tape)` either
  /// keeps it, drops it or appends a rewritten copy to `tape`. If `decide` throws, the document is
  /// unchanged.
  template <class Decide>
  void rebuild(const Decide& decide) {
    BlockSequence blocks;
    Tape& tape = blocks.tape;
    const BlockTree& old = tree_of(document_);
    bool keeps_all_blocks = true;
    old.for_each([&](std::size_t comment) { tape.append(tape_of(document_).cursor(comment)); },
                 [&](std::uint32_t id) {
                   const Fate fate = decide(block(id), id, tape);
                   keeps_all_blocks = keeps_all_blocks && fate == Fate::kept;
                   if (fate == Fate::kept) tape.append(block(id));
                   if (fate != Fate::dropped) blocks.entries.push_back(old.entry(id));
                 });
    Checkpoint::install(document_, blocks, keeps_all_blocks);
  }

  /// Makes writing accept all strings, once they have been examined; see suspects.hpp.
  void clear_suspects() {
    if (!tape_of(document_).items().may_hold_marks_or_suspects()) return;
    rebuild([](BlockRef block, std::uint32_t, Tape& tape) {
      const std::size_t at = tape.size();
      tape.append(block);
      TapeBuilder(tape).clear_suspects(tape.cursor<BlockRef>(at).items());
      return Fate::rewritten;
    });
  }

 private:
  Document& document_;
};

}  // namespace tfpp::detail
