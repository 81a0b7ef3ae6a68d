// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/load/reload.hpp>

#include <cstddef>
#include <optional>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// Locates the nodes of a document that was loaded from native syntax and has not changed since.
/// Construction loads the text again.
class HclItems {
 public:
  explicit HclItems(const Document& document)
      : document_(document),
        source_(DocumentAccess::source(document)),
        places_(reload(source_, document.kind(), source_.text).places) {}

  [[nodiscard]] HclPlace place(NodeRef node) const { return places_.of(document_, node); }

  /// Returns the type and labels of a block, where Terraform says that it is defined.
  [[nodiscard]] TextSpan head(BlockRef block) const {
    ValueRef last = block.type_node();
    for (const ValueRef label : block.labels()) last = label;
    return {place(block).whole.begin, place(last).whole.end};
  }

  /// Returns the source of the bytes `part` of the string or expression at `node`. The first call
  /// for a node is linear in its size; later calls are logarithmic.
  [[nodiscard]] TextSpan within(ValueRef node, TextSpan part) const;

  /// Returns the nested blocks and the argument of `block` that contain `offset`, outermost first.
  [[nodiscard]] std::vector<ItemRef> path_to(BlockRef block, std::size_t offset) const;

 private:
  /// The offset of a syntax node in the stored text and in the source.
  struct Start {
    std::size_t stored = 0;
    std::size_t source = 0;
  };
  /// How the text of a node appears in the source.
  struct Spelling {
    /// The offset of the text, if the source contains it unchanged.
    std::optional<std::size_t> copy{};
    /// Otherwise, its syntax nodes in ascending order.
    std::vector<Start> starts{};
  };

  [[nodiscard]] Spelling spelling_of(ValueRef node, const HclPlace& own) const;

  static std::vector<TextSpan> node_spans(const ParsedSyntax& parsed);

  const Document& document_;
  const Source& source_;
  HclPlaces places_;
  mutable std::unordered_map<NodeRef, Spelling, NodeHash> spellings_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/places/hcl_items.ipp>
#endif
