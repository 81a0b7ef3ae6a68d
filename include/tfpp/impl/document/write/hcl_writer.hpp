// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// Writes documents and blocks in native syntax, as `terraform fmt` would format them. A blank line
/// separates each block and each detached comment from its neighbors.
///
/// @see https://developer.hashicorp.com/terraform/language/style#code-formatting
class HclWriter {
 public:
  explicit HclWriter(const WriteOptions& options) : options_(options), hcl_(options) {}

  /// Returns the writer for everything other than blocks, which also holds the text.
  [[nodiscard]] HclValueWriter& values() noexcept { return hcl_; }

  /// Sends the document to `out`, a few top-level blocks at a time.
  void write_document(const Document& document, Output& out);

  /// Writes a block and its comments, starting at the current position.
  void write_block(BlockRef block);

 private:
  struct Entry {
    /// The item and the comments that belong to it.
    Items items{};
    ItemRef item{};
    /// What the item is written as.
    Tag tag = Tag::argument;
    /// Whether its `=` is aligned with those of its neighbors.
    bool is_aligned = false;
    /// Whether it is a run of arguments that `write_plain_run` can write.
    bool is_plain = false;
    /// The length of its longest name.
    std::uint32_t width = 0;
  };

  /// Writes each item on a new line, and returns whether there were any.
  /// @param closing receives the comment that follows the block's closing brace
  bool write_items(Items items, CommentRef* closing = nullptr);

  void push_entries(Items items, CommentRef* closing);

  /// The fast path: returns the first of `items` that is not an argument with an ASCII name, no
  /// comments, and a value that is aligned and cannot be blocks.
  /// @param width receives the length of the longest name before it
  static ItemRef after_plain_run(Items items, std::uint32_t& width) noexcept;

  static bool are_separated(const Entry& a, const Entry& b) noexcept;

  /// Takes a copy, because nested bodies grow `entries_`.
  void write_entry(Entry entry, std::size_t width);

  /// Sorts the entries from `first` on: the comments that stand alone, the arguments, the blocks.
  void sort_entries(std::size_t first);

  /// The parts of a body in `Order::canonical`.
  enum class Section : std::uint8_t { meta_arguments, arguments, blocks };
  [[nodiscard]] Section section_of(const Entry& entry) const;
  /// Returns the section of the comment that stands alone above the entry `next`.
  /// @param is_interrupted whether another group would come between the meta-arguments of this
  ///   group and its other arguments
  [[nodiscard]] Section section_of_heading(std::size_t next, bool is_interrupted) const;
  void put_in_canonical_order(std::size_t first);

  const WriteOptions& options_;
  HclValueWriter hcl_;
  /// The entries of all open bodies.
  PlainArray<Entry> entries_{};
  /// The parent of the current block.
  BlockRef around_{};
  AttributeLookup attributes_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/hcl_writer.ipp>
#endif
