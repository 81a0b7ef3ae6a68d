// SPDX-License-Identifier: BSL-1.0
#pragma once

// The places layer maps between a document and its sources.
//
// In: a loaded document, and either a node of its tape or a byte offset in its text. Out: the
// node's byte range, the path of the value at the offset, or the C++ line that built a block.
//
// Loading stores only one token index per top-level block, so this layer recovers positions on
// demand by scanning the text again. It knows nothing about rules or why a position is needed.
//
// Follows https://github.com/hashicorp/hcl/blob/main/json/spec.md

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/load/json/layout.hpp>
#include <tfpp/impl/load/json/source_text.hpp>
#include <tfpp/impl/load/places/hcl_items.hpp>
#include <tfpp/impl/load/places/item_places.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// A part of a document: a block, an item, a value or a key.
struct DocumentPart {
  /// Its node on the document's tape; null for the document as a whole.
  NodeRef node{};
  /// A byte range within the string or expression at `node`.
  std::size_t offset = whole;
  std::size_t size = 0;

  static constexpr std::size_t whole = static_cast<std::size_t>(-1);
  /// An `offset` that selects the closing brace of a block, where missing items are reported.
  /// Native syntax uses the opening brace.
  static constexpr std::size_t closing = static_cast<std::size_t>(-2);
  /// An `offset` that selects where Terraform says a block is defined: its array, or else its
  /// brace.
  static constexpr std::size_t definition = static_cast<std::size_t>(-3);
  /// An `offset` that selects the first label of a block.
  static constexpr std::size_t first_label = static_cast<std::size_t>(-4);
};

/// Returns the entry of the top-level block that contains `node`, or `BlockTree::none`. The entries
/// must be in tape order, as they are after loading. Logarithmic.
std::uint32_t entry_around(const Document& document, NodeRef node);

/// Returns whether `node` is in the document's header, which holds file comments and variable
/// values.
bool is_in_header(const Document& document, NodeRef node) noexcept;

/// Locates the parts of a loaded document in its text. Construction scans the whole text, so defer
/// it until there is something to report. The document must be unchanged since loading, and must
/// outlive this object.
class DocumentPlaces {
 public:
  explicit DocumentPlaces(const Document& document);

  [[nodiscard]] const SourceText& source() const noexcept { return source_; }
  /// Present if the text is in native syntax. The layout is then empty.
  [[nodiscard]] const std::optional<HclItems>& native() const noexcept { return native_; }
  [[nodiscard]] const JsonLayout& layout() const noexcept { return layout_; }

  /// Returns the range of a block's brace, an argument's name or a value, if it can be found.
  /// Linear in the size of the argument, or of the block on the first lookup in it.
  [[nodiscard]] std::optional<TextSpan> find(const DocumentPart& part) const;

  /// Returns the entry of the block that contains `offset`, or `BlockTree::none`. Logarithmic.
  [[nodiscard]] std::uint32_t entry_at(std::size_t offset) const;

 private:
  using Id = JsonLayout::Id;

  [[nodiscard]] static TextSpan find_native(const HclItems& items, const DocumentPart& part);

  [[nodiscard]] TextSpan brace(Id value) const {
    return {layout_.begin(value), layout_.begin(value) + 1};
  }
  /// Returns the brace, bracket or label of a block that `part` selects.
  [[nodiscard]] TextSpan brace(Id body, const DocumentPart& part) const;
  [[nodiscard]] TextSpan name(Id value) const;

  /// Locates a part among the members of the root object.
  [[nodiscard]] std::optional<TextSpan> find_in_header(const DocumentPart& part) const;

  [[nodiscard]] std::optional<TextSpan> find_in_body(BlockRef block, Id body,
                                                     const DocumentPart& part) const;

  /// Returns the item of `block` that contains `node`, or null.
  [[nodiscard]] const ItemPlace* item_around(BlockRef block, Id body, NodeRef node) const;

  [[nodiscard]] std::optional<TextSpan> find_in_value(ValueRef value, Id id,
                                                      const DocumentPart& part) const;

  /// Narrows the range of a string to the bytes that `part` selects.
  [[nodiscard]] TextSpan within(std::size_t begin, std::size_t end, ValueRef node,
                                const DocumentPart& part) const;

  const Document& document_;
  std::string_view text_;
  SourceText source_;
  std::optional<HclItems> native_;
  JsonLayout layout_;
  /// Caches the item locations of each body that has been searched.
  mutable std::unordered_map<NodeRef, std::vector<ItemPlace>, NodeHash> bodies_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/places/document_places.ipp>
#endif
