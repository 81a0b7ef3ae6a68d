// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>

namespace tfpp::detail {

/// Where a tape node came from in a text in native syntax.
struct HclPlace {
  /// The tape offset of the node.
  std::size_t at = 0;
  /// All of its text. A value includes its parentheses; an item excludes its comments.
  TextSpan whole{};
  /// A value without its parentheses, the name of an argument, or the braces of a block.
  TextSpan core{};
};

/// The places of all nodes of a document, sorted by tape offset. Ordinary loading does not record
/// them; `reload` does, and its tapes have the same offsets.
struct HclPlaces {
  LeanVector<HclPlace> header{};
  LeanVector<HclPlace> blocks{};

  /// Returns the place of a node. The parts of a computed constant share its place. Logarithmic.
  [[nodiscard]] HclPlace of(const Document& document, NodeRef node) const {
    const bool is_in_header = header_of(document).holds(node);
    const LeanVector<HclPlace>& places = is_in_header ? header : blocks;
    const std::size_t at = (is_in_header ? header_of(document) : tape_of(document)).offset_of(node);
    const auto after = std::ranges::upper_bound(places, at, {}, &HclPlace::at);
    return after == places.begin() ? HclPlace() : *(after - 1);
  }
};

}  // namespace tfpp::detail
