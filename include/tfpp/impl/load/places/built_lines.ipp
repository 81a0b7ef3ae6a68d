// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/settings_note.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/generated_once.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>

#include <algorithm>
#include <string>
#include <unordered_map>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE std::vector<SourceRange> settings_of(BlockRef block) {
  std::vector<SourceRange> places;
  if (!block) return places;
  for (const auto [key, value] : block.notes()) {
    if (key.text() != settings_note) continue;
    const std::size_t colon = value.text().rfind(':');
    const SourcePosition line{0, std::stoul(std::string(value.text().substr(colon + 1))), 0};
    places.push_back({std::string(value.text().substr(0, colon)), line, line});
  }
  return places;
}

TFPP_INLINE BuiltLines::BuiltLines(const Document& built, const Document& loaded)
    : loaded_(loaded), places_(loaded) {
  std::unordered_map<std::string, std::vector<BlockRef>> blocks;
  std::vector<BlockView> all = built.blocks();
  std::ranges::reverse(all);
  for (const BlockView& block : all)
    blocks[describe_block(node_of(block))].push_back(node_of(block));
  for (const BlockView& block : loaded.blocks()) {
    std::vector<BlockRef>& alike = blocks[describe_block(node_of(block))];
    const bool has_place =
        !alike.empty() && (has_line(alike.back()) || is_from_settings(alike.back()));
    built_.push_back(has_place ? alike.back() : BlockRef());
    if (!alike.empty()) alike.pop_back();
    BlockRef& own = built_.back();
    const AttributeBlocks at = attributes_of(own);
    if (at.empty()) continue;
    const Syntax syntax = places_.native() ? Syntax::native : Syntax::json;
    own = DataBlocks(syntax).apply(own, at, spelled_.emplace_back());
    if (syntax == Syntax::native) continue;
    OnceSpelling(/*lists_single_block=*/false).append(spelled_.emplace_back(), own, at);
    own = spelled_.back().cursor<BlockRef>();
  }
}

TFPP_INLINE void BuiltLines::add_to(Diagnostic& diagnostic) const {
  const std::size_t offset = diagnostic.range.start.offset;
  std::uint32_t entry = places_.entry_at(offset);
  // The text of a resource's type lies outside the block, and is shared with other blocks.
  if (entry == BlockTree::none &&
      diagnostic.violates(rules::unknown_type, rules::redundant_ignore_changes))
    entry = BlockFinder(loaded_).find(BlockAddress::parse(diagnostic.address));
  if (entry == BlockTree::none) return;
  diagnostic.built_at = at(entry, offset);
  diagnostic.built_from = settings_of(built_[entry]);
}

TFPP_INLINE std::optional<SourceRange> BuiltLines::at(std::uint32_t entry,
                                                      std::size_t offset) const {
  std::source_location line;
  Id value = places_.layout().at_token(tree_of(loaded_).entry(entry).origin);
  BlockRef loaded = block_of(loaded_, entry);
  for (ItemRef item = built_[entry]; item;) {
    if (const std::source_location own = where_built(item); is_known(own)) line = own;
    const BlockRef block = item.as_block();
    if (!block) break;
    item = places_.native() ? descend_native(block, loaded, offset) : descend(block, value, offset);
  }
  return range_of_line(line);
}

TFPP_INLINE bool BuiltLines::has_line(ItemRef item) {
  if (is_known(where_built(item))) return true;
  const Items items = item.as_block() ? item.as_block().items() : Items();
  return std::ranges::any_of(items, has_line);
}

TFPP_INLINE ItemRef BuiltLines::descend(BlockRef block, Id& value, std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  // A body that is written in several parts does not list its blocks in order.
  if (!layout.is_object(value)) return {};
  const Id property = child_at(value, offset);
  if (property == JsonLayout::none) return {};
  std::vector<ItemRef> candidates;
  for (const ItemRef item : block.items())
    if (!item.as_comment() && layout.is_named(property, item.name())) candidates.push_back(item);
  value = property;
  return choose(std::move(candidates), value, offset);
}

TFPP_INLINE ItemRef BuiltLines::descend_native(BlockRef block, BlockRef& loaded,
                                               std::size_t offset) const {
  const std::vector<ItemRef> path = places_.native()->path_to(loaded, offset);
  if (path.empty()) return {};
  const BlockRef sought = path[0].as_block();
  if (!sought) return block.items().argument(path[0].name());
  std::size_t earlier = 0;
  for (const BlockRef other : std::exchange(loaded, sought).items().before(sought).blocks())
    if (same_labels(other, sought)) ++earlier;
  for (const BlockRef nested : block.items().blocks())
    if (same_labels(nested, sought) && earlier-- == 0) return nested;
  return {};
}

TFPP_INLINE ItemRef BuiltLines::choose(std::vector<ItemRef> items, Id& value,
                                       std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  for (std::size_t label = 0; !items.empty() && items[0].as_block();) {
    const bool is_array = layout.is_array(value);
    if (!is_array && label == items[0].as_block().label_count()) break;
    value = child_at(value, offset);
    if (value == JsonLayout::none) break;
    if (is_array) {
      std::size_t index = 0;
      for (Id other = layout.previous(value); other != JsonLayout::none;
           other = layout.previous(other))
        ++index;
      if (index >= items.size()) return {};
      items = {items[index]};
    } else {
      std::erase_if(items, [&](ItemRef item) {
        return !item.as_block() || !layout.is_named(value, item.as_block().label(label));
      });
      ++label;
    }
  }
  return items.empty() ? ItemRef() : items[0];
}

TFPP_INLINE BuiltLines::Id BuiltLines::child_at(Id parent, std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  Id child = layout.first(parent);
  while (child != JsonLayout::none && layout.end(child) <= offset) child = layout.next(child);
  return child != JsonLayout::none && layout.item_begin(child) <= offset ? child : JsonLayout::none;
}

}  // namespace tfpp::detail
