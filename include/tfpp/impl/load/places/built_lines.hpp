// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <source_location>
#include <vector>

namespace tfpp::detail {

/// Returns the C++ location of a built block or argument, and `no_location` for any other item.
inline std::source_location where_built(ItemRef item) noexcept {
  if (const BlockRef block = item.as_block()) return block.where();
  const ArgumentRef argument = item.as_argument();
  return argument ? argument.where() : no_location;
}

inline std::optional<SourceRange> range_of_line(const std::source_location& where) {
  if (!is_known(where)) return std::nullopt;
  const SourcePosition position{0, where.line(), 0};
  return SourceRange{where.file_name(), position, position};
}

/// Returns the places in the settings that a top-level block was built from.
std::vector<SourceRange> settings_of(BlockRef block);

/// Maps positions in the text of a document back to the C++ lines that built it.
class BuiltLines {
 public:
  /// Matches top-level blocks by type and labels, and then by order.
  /// @param loaded the same document, written and loaded again; both must outlive this object
  BuiltLines(const Document& built, const Document& loaded);

  [[nodiscard]] const DocumentPlaces& places() const noexcept { return places_; }

  /// Returns the built block for a top-level block of the loaded document, or a null cursor.
  [[nodiscard]] BlockRef built(std::uint32_t entry) const noexcept { return built_[entry]; }

  /// Sets `built_at` and `built_from` in a diagnostic for this document.
  void add_to(Diagnostic& diagnostic) const;

  /// Returns the line of the innermost argument or block at `offset` that has a line. Linear in the
  /// size of the block.
  /// @param entry the top-level block of the loaded document
  [[nodiscard]] std::optional<SourceRange> at(std::uint32_t entry, std::size_t offset) const;

 private:
  using Id = JsonLayout::Id;

  /// Returns whether C++ code built any part of an item. Other blocks need not be searched.
  static bool has_line(ItemRef item);

  /// Returns the item of `block` at `offset`, or null. Moves `value` from the block's body to that
  /// of the item.
  ItemRef descend(BlockRef block, Id& value, std::size_t offset) const;

  /// Like `descend`, for native syntax. Moves `loaded` from the loaded block to the loaded item.
  ItemRef descend_native(BlockRef block, BlockRef& loaded, std::size_t offset) const;

  /// Chooses among items of the same name by following the labels and the array index at `offset`.
  ItemRef choose(std::vector<ItemRef> items, Id& value, std::size_t offset) const;

  [[nodiscard]] Id child_at(Id parent, std::size_t offset) const;

  const Document& loaded_;
  DocumentPlaces places_;
  /// For each top-level block of the loaded document, the built block, or null if it has no line.
  std::vector<BlockRef> built_{};
  /// Holds those of them that JSON spells with other items.
  std::vector<Tape> spelled_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/places/built_lines.ipp>
#endif
