// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/view/outline_search.hpp>
#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <source_location>

namespace tfpp::detail {

TFPP_INLINE LoadedSpan LoadedSpans::find(const Document& document, const BlockTree::Entry& entry,
                                         NodeRef node) {
  const BlockRef block = block_of(document, entry);
  const PlainArray<BlockOrigin> origins = BlockOrigins::of(document, entry);
  if (origins.empty()) return {};
  // `add_or_replace` gives the entry of one block to another.
  const char* const file = loaded_file_of(block);
  if (file != nullptr && origins[origins.size() - 1].file != file) return {};

  auto& outlines = outlines_.ensure<std::map<const char*, std::shared_ptr<TextOutline>>>();
  LoadedSpan best;
  std::size_t best_depth = 0;
  for (const BlockOrigin& origin : origins) {
    std::shared_ptr<TextOutline>& outline = outlines[origin.text.data()];
    if (outline == nullptr) outline = std::make_shared<TextOutline>(origin.text, origin.syntax);
    const TextOutline::Part* const body = outline->body_at(origin.token);
    if (body == nullptr) continue;
    // The latest file that has the item wins. If none has it, the block's own file does.
    const OutlineSearch search(*body, block, node);
    if (best_depth != 0 && search.depth() <= best_depth) continue;
    const TextSpan span = search.found().span;
    best = {origin.file, origin.text.substr(0, span.begin), span.in(origin.text)};
    best_depth = search.depth();
  }
  return best;
}

TFPP_INLINE std::string place_text(const Document& document, BlockRef block, NodeRef node) {
  if (!block) return {};
  if (const std::source_location built = line_around(block, node); is_known(built))
    return to_text(built) + from_settings(block);
  for (const BlockTree::Entry& entry : tree_of(document).entries()) {
    if (block_of(document, entry) != block) continue;
    const LoadedSpan span = LoadedSpans().find(document, entry, node);
    if (span.text.empty()) break;
    const std::string line = std::to_string(std::ranges::count(span.before, '\n') + 1);
    if (span.file.empty()) return "line " + line;
    return joined({span.file, ":", line});
  }
  const char* const file = loaded_file_of(block);
  return file == nullptr ? "" : file;
}

}  // namespace tfpp::detail
