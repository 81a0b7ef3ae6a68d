// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/document/model/argument_index.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string_view>

namespace tfpp::detail {

class BodyStorage;
struct CommentCode;

/// The notes of a body that is not a resource; see emptied_blocks.hpp.
struct OutsideNotes {
  Tape tape{};
  /// `lift_notes`. It arrives with the first note, so a program without notes does not compile it.
  void (*lift)(BodyStorage&, std::string_view, const BodyStorage&, bool) = nullptr;
};

/// The tape of one body or block, and the indexes that find its items. It validates nothing.
///
/// The comments on the block come first, followed by the other items in insertion order. To add an
/// item, encode it at the end of `open_tape()`, and then commit it or `truncate`.
class BodyStorage {
 public:
  BodyStorage() noexcept = default;
  explicit BodyStorage(const grammar::BlockType& row) noexcept : row_(&row) {}

  void swap(BodyStorage& other) noexcept;

  /// Makes an empty body a block.
  void start_block(const text::KeyText& type, Labels labels, const std::source_location& where);
  /// Gives an empty body the head of `model`.
  void start_block(BlockRef model);

  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *row_; }
  [[nodiscard]] const Tape& tape() const noexcept { return tape_; }
  /// Returns the block, or a null cursor for a plain body.
  [[nodiscard]] BlockRef block() const noexcept {
    return items_ != 0 ? tape_.cursor<BlockRef>() : BlockRef();
  }
  [[nodiscard]] Items items() const noexcept { return tape_.items(items_); }
  [[nodiscard]] std::size_t items_offset() const noexcept { return items_; }
  /// Returns an upper bound on the nesting depth of the values and blocks.
  [[nodiscard]] std::uint16_t depth() const noexcept { return depth_; }
  [[nodiscard]] bool generates_blocks() const noexcept { return generates_; }

  /// Returns the argument called `name`, or a null cursor. Takes constant time on average.
  [[nodiscard]] ArgumentRef argument(const text::KeyText& name) const {
    return arguments_.may_hold(name) ? arguments_.find(tape_, items_, name) : ArgumentRef();
  }
  /// Returns the first nested block of any type, or a null cursor.
  [[nodiscard]] BlockRef first_block() const noexcept {
    return last_block_ == none ? BlockRef() : tape_.cursor<BlockRef>(first_block_);
  }
  /// Returns the first nested block of `type`, or a null cursor. Linear in the number of blocks.
  [[nodiscard]] BlockRef first_block(std::string_view type) const noexcept;
  /// Returns filters that rule out most names without a search.
  [[nodiscard]] const ArgumentIndex& index() const noexcept { return arguments_; }

  // Appending.

  [[nodiscard]] Tape& open_tape() noexcept { return tape_; }
  /// Commits the argument at offset `at`, whose value has this nesting depth.
  void commit_argument(std::size_t at, const text::KeyText& name, std::uint16_t depth);
  /// Commits an argument for which `index().is_new(name)` held.
  void commit_new_argument(const text::KeyText& name) noexcept {
    arguments_.add_new(name);
    note_size();
  }
  /// Commits the finished block at offset `at`.
  void commit_block(std::size_t at, std::uint32_t hash_of_type);
  void commit_comment() noexcept { note_size(); }
  /// Drops what has been encoded since the tape had this size.
  void truncate(std::size_t size) noexcept;
  /// Appends and commits items of another tape.
  void append(Items added);
  void note_depth(std::uint16_t depth) noexcept {
    if (depth_ < depth) depth_ = depth;
  }
  /// Sets the flag of the block at offset `at` that says that it has `dynamic` blocks.
  void mark_generating(std::size_t at) noexcept;

  // Changes in place. These are linear in the size of the body.

  /// Replaces `removed` bytes of items at offset `at` with the items of `added`.
  void splice(std::size_t at, std::size_t removed, const Tape& added);
  /// Like `splice`, within one argument and its comments. It moves the later bytes, but does not
  /// read them.
  /// @param argument the offset of that argument afterwards
  void splice_argument(std::size_t at, std::size_t removed, const Tape& added,
                       std::size_t argument);
  /// Moves the uncommitted argument at offset `last` to the place of the one at `existing`.
  void move_last_to(std::size_t existing, std::size_t last);
  /// Removes an argument together with its comments and its later namesakes.
  void erase(ArgumentRef erased);
  /// Removes the later arguments that have the name of the one at offset `at`. They stand for the
  /// static blocks that follow a `dynamic` block.
  void erase_namesakes(std::size_t at);
  /// Replaces all items with `others`, which must be on another tape or shared.
  void assign(Items others);
  /// Recomputes the links between the nested blocks.
  void relink();

  /// Whether some arguments may be read differently depending on the block that receives this body.
  [[nodiscard]] bool needs_validation() const noexcept { return needs_validation_; }
  void require_validation() noexcept { needs_validation_ = true; }

  /// Returns null unless an argument or one of its parts may have comments.
  [[nodiscard]] const CommentCode* comment_code() const noexcept { return comment_code_; }
  void note_comments(const CommentCode* code) noexcept {
    if (code != nullptr) comment_code_ = code;
  }

  /// Returns the notes; see block_notes.hpp. A resource has them in its head, so that its document
  /// gets them. Any other body keeps those that `add_note` adds outside its tape.
  [[nodiscard]] NodeRange<MemberRef> notes() const noexcept;
  /// Is empty, or holds `OutsideNotes`.
  [[nodiscard]] const Opaque& outside_notes() const noexcept { return notes_; }
  /// Moves the items of a resource, and is linear in its size.
  void add_note(std::string_view key, std::string_view value, decltype(OutsideNotes::lift) lift);
  /// Goes back to the notes of an earlier `head`, which may be null, and to those `outside` it.
  void restore_notes(BlockRef head, const Opaque& outside);

  /// Call this after moving from it. It gets a row that allows nothing, so that every later change
  /// fails.
  void mark_moved_from() noexcept;
  [[nodiscard]] bool is_moved_from() const noexcept;

 private:
  static constexpr std::size_t none = SIZE_MAX;

  /// Keeps the size in the block's node current, so that cursors see all items.
  void note_size() noexcept {
    if (items_ != 0)
      write_node_size(tape_.bytes_at(0), static_cast<std::uint32_t>(tape_.size() - sizeof(Node)));
  }
  [[nodiscard]] bool is_resource() const noexcept;
  void set_notes_in_head(std::string_view bytes);
  void link(std::size_t at, std::uint32_t hash_of_type);

  Tape tape_{};
  const grammar::BlockType* row_ = &grammar::unplaced_body;
  const CommentCode* comment_code_ = nullptr;
  Opaque notes_{};
  std::size_t items_ = 0;
  /// Valid only if `last_block_` is not `none`.
  std::size_t first_block_ = 0;
  std::size_t last_block_ = none;
  std::uint16_t depth_ = 0;
  bool generates_ = false;
  bool needs_validation_ = false;
  ArgumentIndex arguments_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/body_storage.ipp>
#endif
