// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Writes documents and blocks in native syntax, as `terraform fmt` would format them. A blank line
/// separates each block and each detached comment from its neighbors.
///
/// @see https://developer.hashicorp.com/terraform/language/style#code-formatting
class HclWriter : public HclValueWriter {
 public:
  using HclValueWriter::HclValueWriter;

  /// Sends the document to `out`, a few top-level blocks at a time.
  void write_document(const Document& document, Output& out);

  /// Writes a block and its comments, starting at the current position.
  void write_block(const char* block);

  void write_type_and_labels(const char* block);

  /// Writes an argument and its trailing comments, which end at `end`.
  void write_argument(const char* item, const char* end, std::size_t width = 0);

 private:
  /// An item together with the comments that belong to it, which span [begin, end).
  struct Entry {
    const char* begin = nullptr;
    const char* item = nullptr;
    const char* end = nullptr;
    /// What the item is written as.
    Tag tag = Tag::argument;
    /// Whether its `=` is aligned with those of its neighbors.
    bool is_aligned = false;
    /// Whether it is a run of arguments that `write_line` can write.
    bool is_plain = false;
    /// The length of its longest name.
    std::uint32_t width = 0;
  };

  TFPP_ALWAYS_INLINE void write_name(const char* at) {
    argument_ = text_of(at);
    if (!has_ascii_name(at, read_node(at))) [[unlikely]]
      check_unusual_name();
    put(argument_);
  }
  void check_unusual_name();

  /// Writes each item on a new line, and returns whether there were any.
  /// @param closing receives the comment that follows the block's closing brace
  bool write_items(const char* item, const char* end, const char** closing = nullptr);

  void push_entries(const char* item, const char* end, const char** closing);

  /// The fast path: extends an entry over the arguments that have an ASCII name, no comments, and a
  /// value that is aligned and cannot be blocks.
  static void find_plain_run(Entry& entry, const char* end) noexcept;

  void write_plain_run(const char* item, const char* end, std::size_t width);

  static bool are_separated(const Entry& a, const Entry& b) noexcept;

  /// Takes a copy, because nested bodies grow `entries_`.
  void write_entry(Entry entry, std::size_t width);

  /// Puts detached comments first, then arguments, and then the blocks in their original order.
  void reorder(std::size_t first);

  /// Orders top-level items: comments, and then blocks by type and labels.
  static bool is_sorted_before(const char* a, const char* b);

  /// The entries of all open bodies.
  PlainArray<Entry> entries_{};
  /// The parent of the current block.
  const char* around_ = nullptr;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/hcl_writer.ipp>
#endif
