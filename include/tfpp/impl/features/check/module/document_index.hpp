// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <cstdint>
#include <map>

namespace tfpp::detail {

/// Finds the document and the top-level block that contain a node, in logarithmic time.
class DocumentIndex {
 public:
  struct Found {
    /// Null if no document contains the node.
    const Document* document = nullptr;
    /// `BlockTree::none` for a node in the header of the document.
    std::uint32_t entry = BlockTree::none;

    /// Returns the block, or an absent view.
    [[nodiscard]] BlockView block() const {
      if (entry == BlockTree::none) return {};
      return BlockView(block_of(*document, entry));
    }
  };

  /// @param document must outlive this object
  void add(const Document& document) {
    if (!tape_of(document).empty()) starts_.emplace(tape_of(document).cursor(), &document);
    if (!header_of(document).empty()) starts_.emplace(header_of(document).cursor(), &document);
  }

  [[nodiscard]] Found find(NodeRef node) const {
    auto next = starts_.upper_bound(node);
    if (next == starts_.begin()) return {};
    const Document* document = (--next)->second;
    const std::uint32_t entry = entry_around(*document, node);
    if (entry == BlockTree::none && !is_in_header(*document, node)) return {};
    return {document, entry};
  }

 private:
  std::map<NodeRef, const Document*> starts_{};
};

}  // namespace tfpp::detail
