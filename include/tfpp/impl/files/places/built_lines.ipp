// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/files/places/built_lines.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <source_location>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE BuiltLines::BuiltLines(const Document& built, const Document& loaded)
    : loaded_(loaded), places_(loaded) {
  std::unordered_map<std::string, std::vector<const char*>> blocks;
  std::vector<BlockView> all = built.blocks();
  std::reverse(all.begin(), all.end());
  for (const BlockView& block : all) blocks[describe_block(block.node())].push_back(block.node());
  for (const BlockView& block : loaded.blocks()) {
    std::vector<const char*>& alike = blocks[describe_block(block.node())];
    built_.push_back(alike.empty() || !has_line(alike.back()) ? nullptr : alike.back());
    if (!alike.empty()) alike.pop_back();
  }
}

TFPP_INLINE void BuiltLines::add_to(Diagnostic& diagnostic) const {
  const std::size_t offset = diagnostic.range.start.offset;
  std::uint32_t entry = places_.entry_at(offset);
  // The text of a resource's type lies outside the block, and is shared with other blocks.
  if (entry == BlockTree::none &&
      diagnostic.violates(rules::unknown_type, rules::redundant_ignore_changes))
    entry = BlockFinder(loaded_).find(BlockAddress::parse(diagnostic.address));
  if (entry != BlockTree::none) diagnostic.TFPP_RENAMED(built_at, made_at) = at(entry, offset);
}

TFPP_INLINE std::optional<SourceRange> BuiltLines::at(std::uint32_t entry,
                                                      std::size_t offset) const {
  std::source_location line;
  Id value = places_.layout().at_token(loaded_.tree().entry(entry).origin);
  const char* loaded = loaded_.tape().at(loaded_.tree().entry(entry).block);
  for (const char* item = built_[entry]; item != nullptr;) {
    const bool is_block = read_node(item).tag == Tag::block;
    const std::source_location own = is_block ? read_head(item).where : location_of_argument(item);
    if (own.line() != 0) line = own;
    if (!is_block) break;
    item = places_.native() ? descend_native(item, loaded, offset) : descend(item, value, offset);
  }
  if (line.line() == 0) return std::nullopt;
  SourceRange range;
  range.file = line.file_name();
  range.start.line = range.end.line = line.line();
  range.start.column = range.end.column = 0;
  return range;
}

TFPP_INLINE bool BuiltLines::has_line(const char* item) {
  const Tag tag = read_node(item).tag;
  if (tag != Tag::block) return tag == Tag::argument && location_of_argument(item).line() != 0;
  if (read_head(item).where.line() != 0) return true;
  const BodyItems items = items_of(item);
  return std::any_of(items.begin(), items.end(), has_line);
}

TFPP_INLINE const char* BuiltLines::descend(const char* block, Id& value,
                                            std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  // A body that is written in several parts does not list its blocks in order.
  if (value == JsonLayout::none || !layout.is_object(value)) return nullptr;
  const Id property = child_at(value, offset);
  if (property == JsonLayout::none) return nullptr;
  BodyItems candidates = items_of(block);
  std::erase_if(candidates, [&](const char* item) {
    const Tag tag = read_node(item).tag;
    return tag == Tag::comment ||
           !layout.is_named(property, text_of(tag == Tag::block ? type_of_block(item) : item));
  });
  value = property;
  return choose(std::move(candidates), value, offset);
}

TFPP_INLINE const char* BuiltLines::descend_native(const char* block, const char*& loaded,
                                                   std::size_t offset) const {
  const BodyItems path = places_.native() ? places_.native()->path_to(loaded, offset) : BodyItems();
  if (path.empty()) return nullptr;
  if (read_node(path[0]).tag == Tag::argument) return argument_item_of(block, text_of(path[0]));
  const auto is_alike = [&](const char* item) {
    return read_node(item).tag == Tag::block && same_labels(item, path[0]);
  };
  std::size_t earlier = 0;
  for (const char* item : items_of(std::exchange(loaded, path[0])))
    if (item < loaded && is_alike(item)) ++earlier;
  for (const char* item : items_of(block))
    if (is_alike(item) && earlier-- == 0) return item;
  return nullptr;
}

TFPP_INLINE const char* BuiltLines::choose(BodyItems items, Id& value, std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  for (std::size_t label = 0; !items.empty() && read_node(items[0]).tag == Tag::block;) {
    const bool is_array = layout.is_array(value);
    if (!is_array && label == read_node(items[0]).aux) break;
    value = child_at(value, offset);
    if (value == JsonLayout::none) break;
    if (is_array) {
      std::size_t index = 0;
      for (Id other = layout.previous(value); other != JsonLayout::none;
           other = layout.previous(other))
        ++index;
      if (index >= items.size()) return nullptr;
      items = {items[index]};
    } else {
      std::erase_if(items, [&](const char* item) {
        return !layout.is_named(value, BlockView(item).label(label));
      });
      ++label;
    }
  }
  return items.empty() ? nullptr : items[0];
}

TFPP_INLINE BuiltLines::Id BuiltLines::child_at(Id parent, std::size_t offset) const {
  const JsonLayout& layout = places_.layout();
  Id child = layout.first(parent);
  while (child != JsonLayout::none && layout.end(child) <= offset) child = layout.next(child);
  return child != JsonLayout::none && layout.item_begin(child) <= offset ? child : JsonLayout::none;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
