// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/opaque.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns the place of `node`, a part of the top-level `block` of `document`, such as
/// `main.tf:12`. That is the line in the loaded file, or the C++ line. A part that cannot be found
/// gets the line of what encloses it, and so does a null `node`.
///
/// A loaded block that was copied by itself has only the file's name, and a text without a name
/// gives `line 12`. The result is empty if nothing is known. This parses the file again.
std::string place_text(const Document& document, BlockRef block, NodeRef node);

/// What a loaded file has at the place of a node. The views point into the document.
struct LoadedSpan {
  std::string_view file{};
  /// The text of the file before the span.
  std::string_view before{};
  /// The node, or else the innermost part around it that was found. Empty if there is no such text.
  std::string_view text{};
};

/// Finds nodes in the texts that they were loaded from, also after edits. Parses each text once.
class LoadedSpans {
 public:
  /// Looks for `node`, which is in the block of `entry`. `document` must outlive this object.
  LoadedSpan find(const Document& document, const BlockTree::Entry& entry, NodeRef node);

 private:
  Opaque outlines_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/place_text.ipp>
#endif
