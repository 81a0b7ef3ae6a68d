// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/features/rewrite/item_outline.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Restores the blank lines inside blocks that a document took from other files. A document does
/// not store blank lines, so they are read from the text that each block was loaded from.
class OriginalBlankLines {
 public:
  explicit OriginalBlankLines(const Document& document) : document_(document) {}

  /// @param text the blocks of `entries`, as `HclWriter` writes them
  [[nodiscard]] std::string restore(std::string text, std::span<const BlockTree::Entry> entries) {
    const std::vector<OutlinedItem> blocks = ItemOutline::of(text);
    if (blocks.size() != entries.size()) return text;
    text_ = text;
    offsets_.clear();
    for (std::size_t i = 0; i < blocks.size(); ++i) {
      is_locals_ = blocks[i].name == grammar::locals_block.name;
      if (const OutlinedItem* original = original_of(entries[i])) compare(blocks[i], *original);
    }
    if (offsets_.empty()) return text;
    text::ReplacedSpans spaced(text);
    for (const std::size_t offset : offsets_) spaced.replace(offset, offset, "\n");
    // A blank line also ends the alignment of `=`.
    std::string aligned;
    Spacing().format(*std::move(spaced).result(), aligned);
    return aligned;
  }

 private:
  struct Namesakes {
    std::vector<const OutlinedItem*> items{};
    std::size_t used = 0;
  };
  using ItemsByName = std::unordered_map<std::string_view, Namesakes>;

  const OutlinedItem* original_of(const BlockTree::Entry& entry) {
    const PlainArray<BlockOrigin> origins = BlockOrigins::of(document_, entry);
    if (origins.empty()) return nullptr;
    const BlockOrigin& origin = origins[origins.size() - 1];
    if (origin.syntax != Syntax::native) return nullptr;
    const auto [file, is_new] = files_.try_emplace(origin.text.data());
    if (is_new) file->second = ItemOutline::of(origin.text);
    const auto found = std::ranges::partition_point(
        file->second, [&](const OutlinedItem& block) { return block.span.end <= origin.token; });
    return found == file->second.end() ? nullptr : &*found;
  }

  /// Returns the next original item called `name`, or null. The last one is used repeatedly,
  /// because a `dynamic` block can become several blocks.
  const OutlinedItem* take(ItemsByName& originals, std::string_view name) const {
    auto found = originals.find(name);
    // A scope puts prefixes before the name of a local value.
    while (found == originals.end() && is_locals_ && name.contains('_')) {
      name.remove_prefix(name.find('_') + 1);
      found = originals.find(name);
    }
    if (found == originals.end()) return nullptr;
    Namesakes& same = found->second;
    return same.items[(std::min)(same.used++, same.items.size() - 1)];
  }

  /// Notes where `written` lacks a blank line that `original` has.
  void compare(const OutlinedItem& written, const OutlinedItem& original) {
    if (original.is_dynamic && !written.is_dynamic) {
      for (const OutlinedItem& child : original.children)
        if (child.name == grammar::dynamic_content_block.name) return compare(written, child);
    }
    ItemsByName originals;
    for (const OutlinedItem& child : original.children)
      originals[child.name].items.push_back(&child);
    const OutlinedItem* last_match = nullptr;
    for (std::size_t i = 0; i < written.children.size(); ++i) {
      const OutlinedItem* const match = take(originals, written.children[i].name);
      if (match == nullptr) continue;
      if (last_match != nullptr && last_match->group != match->group)
        separate(written.children[i - 1], written.children[i]);
      compare(written.children[i], *match);
      last_match = match;
    }
  }

  void separate(const OutlinedItem& above, const OutlinedItem& below) {
    if (above.group != below.group) return;
    const std::string_view gap = TextSpan{above.span.end, below.span.begin}.in(text_);
    const std::size_t line_end = gap.find('\n');
    // A comment that starts with `/*` may continue on the next line.
    if (line_end == std::string_view::npos || gap.find("/*") < line_end) return;
    offsets_.push_back(above.span.end + line_end + 1);
  }

  const Document& document_;
  /// The top-level blocks of each loaded text, by its start.
  std::unordered_map<const char*, std::vector<OutlinedItem>> files_{};
  std::string_view text_{};
  bool is_locals_ = false;
  /// Where `text_` needs a blank line, in ascending order.
  std::vector<std::size_t> offsets_{};
};

}  // namespace tfpp::detail
