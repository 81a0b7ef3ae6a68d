// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Replaces and removes the top-level blocks of a document. It preserves the order of blocks and
/// comments, and each block's origin in the loaded text.
class DocumentEditor {
 public:
  explicit DocumentEditor(Document& document) noexcept : document_(document) {}

  /// Returns the tree entry of the block at `address`.
  /// @throws Error if there is no such block.
  [[nodiscard]] std::uint32_t entry_at(std::string_view address) const {
    const BlockFinder finder(document_);
    const std::uint32_t entry = finder.find(BlockAddress::parse(address));
    if (entry == BlockTree::none) finder.fail_missing(address);
    return entry;
  }

  [[nodiscard]] const char* block(std::uint32_t entry) const {
    return document_.tape().at(document_.tree().entry(entry).block);
  }

  /// Replaces a block with another that has the same type and labels. Takes amortized time linear
  /// in the size of the two blocks.
  /// @throws Error if the block is not allowed in this file kind or conflicts with another block.
  ///   The document is then unchanged.
  void replace(std::uint32_t entry, const BodyStore& block) {
    const grammar::BlockType& row = top_level_row(document_.kind(), block);
    Tape& tape = DocumentAccess::tape(document_);
    BlockTree& tree = DocumentAccess::tree(document_);
    const std::size_t before = tree.entry(entry).block;
    const std::size_t at = tape.size();
    try {
      append_top_level(tape, block, row);
      DocumentAccess::declarations(document_).replace(
          tree, tape.data(), tape.at(before), tape.at(at), entry, [&](const Collision& collision) {
            DocumentAccess::fail_collision(document_, collision, block.where());
          });
    } catch (...) {
      tape.truncate(at);
      throw;
    }
    tree.move_block(entry, at);
    std::size_t& unused = DocumentAccess::unused(document_);
    unused += static_cast<std::size_t>(after_item(tape.at(before)) - tape.at(before));
    if (unused > tape.size() / 2)
      rebuild([](const char*, std::uint32_t, Tape&) { return Fate::kept; });
  }

  /// The decision about one block during `rebuild`.
  enum class Fate : std::uint8_t { kept, dropped, rewritten };

  /// Rebuilds the document in linear time. For each block, `decide(block, entry, tape)` either
  /// keeps it, drops it or appends a rewritten copy to `tape`. If `decide` throws, the document is
  /// unchanged.
  template <class Decide>
  void rebuild(const Decide& decide) {
    Tape tape;
    PlainArray<std::uint32_t> origins;
    const BlockTree& old = document_.tree();
    old.for_each([&](std::size_t comment) { append_item(tape, document_.tape().at(comment)); },
                 [&](std::uint32_t id) {
                   const Fate fate = decide(block(id), id, tape);
                   if (fate == Fate::kept) append_item(tape, block(id));
                   if (fate != Fate::dropped) origins.push_back(old.entry(id).origin);
                 });
    enter_all(tape, origins);
  }

  /// Appends a copy of a block in the form that a document stores.
  static void append_block(Tape& tape, const BodyStore& block) {
    append_top_level(tape, block, block.row());
  }
  /// Records the size of the block that extends from `at` to the end of the tape.
  static void finish_block(Tape& tape, std::size_t at) {
    Node node = read_node(tape.at(at));
    node.size = node_size(tape.size() - at - sizeof node);
    write_node(tape.at(at), node);
  }

 private:
  static void append_item(Tape& tape, const char* item) {
    tape.append(item, static_cast<std::size_t>(after_item(item) - item));
  }

  /// Indexes the blocks and comments on `tape` and moves them into the document.
  void enter_all(Tape& tape, const PlainArray<std::uint32_t>& origins) {
    BlockTree tree;
    Declarations declarations;
    const char* end = tape.at(tape.size());
    for (const char* item = tape.data(); item != end; item = after_item(item)) {
      if (read_node(item).tag == Tag::comment) {
        tree.add_comment(tape.data(), item);
      } else {
        declarations.enter(tree, tape.data(), item, origins[tree.entries().size()],
                           [](const Collision&) {});
      }
    }
    DocumentAccess::tape(document_).swap(tape);
    std::swap(DocumentAccess::tree(document_), tree);
    std::swap(DocumentAccess::declarations(document_), declarations);
    DocumentAccess::unused(document_) = 0;
  }

  Document& document_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
