// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/block_tree.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

/// The write layer: turns a document into Terraform's JSON syntax or native syntax.
///
/// It takes a tape, its `BlockTree` and `WriteOptions`, and sends text to an `Output` in a single
/// pass. The reading stored with each argument determines how strings and expressions are escaped.
/// Checks that need a finished block or a target, such as for required arguments, happen here.
///
/// This layer must not know the typed block classes, the loader, or where the text ends up.
///
/// @see docs/architecture/document.md
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp::detail {

/// Writes documents and blocks as JSON. Blocks are grouped by type and label, and comments become
/// `"//"` properties.
class JsonWriter {
 public:
  JsonWriter(Output& out, const WriteOptions& options)
      : json_(out, options),
        order_(options.order),
        is_general_(options.form == Form::general),
        checks_required_(!options.override_file) {}

  /// Returns the writer for everything other than blocks. It shares the output and the indentation.
  [[nodiscard]] JsonValueWriter& values() noexcept { return json_; }

  /// Writes a whole file: the comments and values in `header`, then the blocks.
  void write_document(const Tape& header, const Tape& tape, const BlockTree& tree);

  /// Writes the body of `block` as a JSON object.
  void write_block(BlockRef block);

  /// Writes a block that is the only one with its type and labels.
  void write_one(BlockRef block) { write_spelled(block, /*is_alone=*/true); }

  /// Writes a block as an array element.
  void write_element(BlockRef block) { write_spelled(block, /*is_alone=*/false); }

  /// Writes a block wrapped in one object per label, for use in an array of its type.
  void write_labeled(BlockRef block);

  /// Returns a text of `block` that does not depend on the order of its items.
  static std::string sorted_text(BlockRef block);

 private:
  void write_file(Items header, const Tape& tape, const BlockTree& tree);

  /// Writes `block`, or a copy of it if JSON needs other items or another order.
  void write_spelled(BlockRef block, bool is_alone);
  void write_as_stored(BlockRef block, bool is_alone);
  /// Like `write_spelled`, for a block that has rows in the table of attributes.
  void write_with_attributes(BlockRef block, const AttributeBlocks& at, bool is_alone);
  /// Writes a block that needs no other spelling, in the order of the options.
  /// @param is_copy whether the order that its parent has given to its items may be lost
  void write_in_order(BlockRef block, bool is_alone, bool is_copy);
  [[nodiscard]] bool may_write_plainly() const noexcept {
    return order_ == Order::insertion && !is_general_ && !json_.is_from_native();
  }

  /// Returns whether a reader without schemas could take the block's object for an argument.
  static bool needs_array(BlockRef block) noexcept;

  // Comments.

  /// The comments of the current body or file, which share one key.
  struct Comments {
    /// The comments, or null if they must be collected from `body`.
    const PlainArray<ItemRef>* all = nullptr;
    Items body{};
    bool written = false;
  };

  /// Writes all comments of the current body or file, unless they were already written.
  void write_comments(bool& first);

  /// Like `write_comments`, unless `comment` is on the block itself. Such a comment comes first
  /// anyway, except in loaded JSON, where its key keeps its position.
  void write_comments_first(CommentRef comment, bool& first);

  /// Writes one `"//"` property. Multiple comments or lines become an array.
  void write_comment_property(const PlainArray<ItemRef>& comments, bool& first);

  // Bodies.

  /// Writes comments and arguments, and returns the items from the next block on.
  Items write_plain_items(Items items, bool& first);

  void write_body(Items items);
  void write_any_body(Items items);
  bool write_items(Items items, bool first);

  // Blocks.

  /// Groups blocks of the current body by type and label. Offsets are relative to its block.
  [[nodiscard]] BlockTree group_blocks(Items items) const;

  static std::size_t first_block(const BlockTree& tree, std::uint32_t id) noexcept;

  /// Writes the groups under `parent`. Returns the new value of `first`.
  bool write_members(TapeOrigin base, const BlockTree& tree, const BlockTree::Group& parent,
                     bool first);

  /// Writes one group as a property whose key is the block type or label.
  void write_member(TapeOrigin base, const BlockTree& tree, std::uint32_t id);

  /// Writes the groups under `parent` as an array with one object for each label.
  void write_labels_apart(TapeOrigin base, const BlockTree& tree, const BlockTree::Group& parent);

  // A single object cannot express every interleaving of static and generated blocks. Such a body
  // is written in parts: an array of objects that Terraform reads in sequence.

  void write_parts(BlockRef block);

  JsonValueWriter json_;
  Order order_;
  bool is_general_;
  /// Whether blocks must contain everything that Terraform requires.
  bool checks_required_;
  Comments comments_{};

  /// The parent of the current block.
  BlockRef around_{};
  AttributeLookup attributes_{};
  /// A member, so that its memory is reused.
  GeneratedTypes generated_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/json_writer.ipp>
#endif
