// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/watch.hpp>
#include <tfpp/impl/document/model/document_watch.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The blocks of a document and the comments between them, without indexes.
struct BlockSequence {
  Tape tape{};
  /// The former entry of each block, for its origin and its serial number.
  PlainArray<BlockTree::Entry> entries{};
};

/// Throws if the callback of an edit has ended the `watch` of its document, folder or project.
inline void require_open(const Watch& watch, std::string_view what) {
  if (watch.is_open()) return;
  fail({"the ", what,
        " was assigned to, moved from or destroyed while it was being edited; do that after the "
        "edit has returned"});
}

/// A state to which a document can return if an edit throws.
///
/// Taking one costs constant time. Adding and replacing blocks only append to the tape, so the
/// earlier blocks need no copy until the document is rebuilt, which takes linear time anyway.
class Checkpoint : public DocumentWatch {
 public:
  /// Something that happened since the checkpoint, and that the blocks do not show.
  struct Event {
    /// The serial number of a block that was replaced.
    std::optional<std::size_t> replaced{};
    /// The serial number of a block that went to another document that is being edited.
    std::optional<std::size_t> moved{};
    /// The former address of something that was renamed.
    std::string renamed{};
    /// Takes back what has been derived from a change, outside the document.
    std::function<void()> undo{};
  };

  explicit Checkpoint(Document& document) : DocumentWatch(document, note_move) { take(); }

  /// Returns the latest open checkpoint of `document`, or null.
  static Checkpoint* innermost(const Document& document) {
    return static_cast<Checkpoint*>(DocumentAccess::checkpoints(document).innermost());
  }

  [[nodiscard]] const std::vector<Event>& events() const noexcept { return events_; }

  /// Returns whether a callback is running that an edit of `document` itself has called.
  static bool is_edited(Document& document) {
    bool has_own = false;
    for_each_of(document, [&](Checkpoint& open) { has_own = has_own || open.leader_ == &open; });
    return has_own;
  }

  static void record(Document& document, const Event& event) {
    for_each_of(document, [&](Checkpoint& open) { open.events_.push_back(event); });
  }

  /// Makes the edits in progress on `document` restore `other` too, to its present state.
  static void tie(Document& document, Document& other) {
    for_each_of(document, [&](Checkpoint& open) {
      Checkpoint& leader = *open.leader_;
      const auto covers = [&](const Checkpoint& one) {
        return one.is_open() && &one.owner() == &other;
      };
      if (covers(leader) || std::ranges::any_of(leader.tied_, covers)) return;
      leader.tied_.emplace_back(other).leader_ = &leader;
      leader.tied_.back().follow_moves();
    });
  }

  /// Calls `change(const Checkpoint&)`, and restores `document` if it throws.
  template <class Change>
  static auto change_or_restore(Document& document, const Change& change) {
    Checkpoint start(document);
    try {
      return change(start);
    } catch (...) {
      start.restore();
      throw;
    }
  }

  /// Undoes all changes, unless the document has been replaced.
  void restore() {
    if (!is_open()) return;
    for (Checkpoint& tied : tied_) tied.restore();
    DocumentAccess::header(owner()).replace_items(Access::items(header_));
    DocumentAccess::source(owner()).loss = loss_;
    if (saved_ || tape_of(owner()).size() != tape_size_) {
      save();
      install(owner(), *saved_);
    }
    for (std::size_t i = events_.size(); i-- > 0;)
      if (events_[i].undo) events_[i].undo();
    for (Watch* watch = outer(); watch != nullptr; watch = watch->outer()) {
      std::vector<Event>& all = static_cast<Checkpoint*>(watch)->events_;
      all.resize(all.size() - events_.size());
    }
    // A tied checkpoint can outlive this one, and must not bring back what has been undone.
    for (Watch* watch = innermost(owner()); watch != outer(); watch = watch->outer())
      static_cast<Checkpoint*>(watch)->take();
  }

  /// Indexes `blocks` and moves them into the document, in place of its own. Apart from additions
  /// and `move_block`, this is the only change to the blocks of a document.
  /// @param keeps_all_blocks Whether these are the document's own blocks, whose names it knows
  /// already.
  static void install(Document& document, BlockSequence& blocks, bool keeps_all_blocks = false) {
    for_each_of(document, [](Checkpoint& open) { open.save(); });
    BlockTree tree;
    Declarations declarations;
    for (const ItemRef item : blocks.tape.items()) {
      if (const CommentRef comment = item.as_comment()) {
        tree.add_comment(blocks.tape, comment);
      } else if (keeps_all_blocks) {
        tree.add(blocks.tape, item.as_block(), false, blocks.entries[tree.entries().size()].origin);
      } else {
        declarations.enter(tree, blocks.tape, item.as_block(),
                           blocks.entries[tree.entries().size()].origin, [](const Collision&) {});
      }
    }
    tree.take_serials(tree_of(document), blocks.entries);
    DocumentAccess::tape(document).swap(blocks.tape);
    std::swap(DocumentAccess::tree(document), tree);
    if (!keeps_all_blocks) std::swap(DocumentAccess::declarations(document), declarations);
    DocumentAccess::unused(document) = 0;
    // The record would keep the old tape in memory.
    DocumentAccess::source(document).record = Opaque();
  }

 private:
  struct Move {
    std::uint32_t entry;
    std::size_t from;
  };

  static void note_move(DocumentWatch& watch, std::uint32_t entry) {
    auto& open = static_cast<Checkpoint&>(watch);
    const BlockTree::Entry& before = tree_of(open.owner()).entry(entry);
    open.events_.push_back({.replaced = before.serial});
    if (!open.saved_) open.moves_.push_back({entry, before.block});
  }

  template <class F>
  static void for_each_of(Document& document, const F& f) {
    for (Watch* open = innermost(document); open != nullptr; open = open->outer())
      f(*static_cast<Checkpoint*>(open));
  }

  [[nodiscard]] Document& owner() const noexcept { return DocumentAccess::owner_of(watched()); }

  void take() {
    header_ = BlockView(DocumentAccess::header(owner()));
    loss_ = DocumentAccess::loss(owner());
    block_count_ = owner().size();
    tape_size_ = tape_of(owner()).size();
    moves_.clear();
    saved_.reset();
    events_.clear();
  }

  /// Copies the blocks that the document had at the checkpoint.
  void save() {
    if (saved_) return;
    BlockSequence blocks;
    for (std::uint32_t id = 0; id < block_count_; ++id)
      blocks.entries.push_back(tree_of(owner()).entry(id));
    for (std::size_t i = moves_.size(); i-- > 0;)
      if (moves_[i].entry < block_count_) blocks.entries[moves_[i].entry].block = moves_[i].from;
    const Tape& tape = tape_of(owner());
    tree_of(owner()).for_each(
        [&](std::size_t comment) {
          if (comment < tape_size_) blocks.tape.append(tape.cursor(comment));
        },
        [&](std::uint32_t id) {
          if (id < block_count_) blocks.tape.append(tape.cursor(blocks.entries[id].block));
        });
    saved_ = std::move(blocks);
  }

  BlockView header_{};
  std::string loss_{};
  std::size_t block_count_ = 0;
  std::size_t tape_size_ = 0;
  PlainArray<Move> moves_{};
  std::optional<BlockSequence> saved_{};
  std::vector<Event> events_{};
  /// The checkpoints of the documents with which this one has exchanged blocks; see `tie`.
  std::list<Checkpoint> tied_{};
  Checkpoint* leader_ = this;
};

}  // namespace tfpp::detail
