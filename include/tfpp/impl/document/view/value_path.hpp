// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Builds the path of a value during a traversal of its block.
namespace tfpp::detail {

/// Numbers the nested blocks of a body, counting each combination of type and labels separately.
class BlockNumbers {
 public:
  /// Returns the index of the body's next block. Takes constant time on average.
  std::size_t next(BlockRef block);

 private:
  /// The first block of each combination, and their number.
  std::vector<std::pair<BlockRef, std::size_t>> counts_{};
  OffsetIndex index_{};
};

/// A human-readable path within a block, such as `ebs_block_device[1].tags.Name`.
class ValuePath {
 public:
  /// Appends a nested block, with an index if the block may be repeated.
  /// @param parent the grammar row of the enclosing block
  /// @param numbers the counts of the preceding sibling blocks
  void append_block(const grammar::BlockType& parent, BlockRef block, BlockNumbers& numbers);
  /// Appends the name of an argument or object member.
  void append_name(std::string_view name);
  void append_key(std::string_view key) { text_.append("[\"").append(key).append("\"]"); }
  void append_index(std::size_t index);

  [[nodiscard]] const std::string& text() const noexcept { return text_; }
  /// Truncates the path to an earlier length.
  void cut(std::size_t size) { text_.resize(size); }

 private:
  std::string text_{};
};

/// Stands in for a `ValuePath` that nobody reads.
struct NoPath {
  static void append_block(const grammar::BlockType&, BlockRef, BlockNumbers&) noexcept {}
  static void append_name(std::string_view) noexcept {}
  static void append_index(std::size_t) noexcept {}
  static std::string_view text() noexcept { return {}; }
  static void cut(std::size_t) noexcept {}
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/value_path.ipp>
#endif
