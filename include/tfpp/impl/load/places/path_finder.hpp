// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/document/view/walk.hpp>
#include <tfpp/impl/load/json/layout.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/places/item_places.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Finds the path of the value at a byte offset in a loaded block, such as `tags.Name` or
/// `lifecycle.precondition[0].condition`. The path of the block itself is empty.
class PathFinder {
 public:
  /// Searches `block`, which was loaded from the JSON value `body`. Linear in the block's size.
  PathFinder(const JsonLayout& layout, BlockRef block, JsonLayout::Id body, std::size_t offset)
      : layout_(layout), offset_(offset) {
    while (true) {
      const BodyItems items = items_of(block);
      const BodyPlaces places(layout_, body, items);
      const ItemPlace* around = find_item(block, places);
      if (around == nullptr) return;
      if (const ArgumentRef argument = around->item.as_argument()) {
        append_value(argument.value(), around->value);
        return;
      }
      block = around->item.as_block();
      body = around->value;
    }
  }

  [[nodiscard]] const std::string& text() const noexcept { return path_.text(); }

 private:
  using Id = JsonLayout::Id;

  [[nodiscard]] bool contains_offset(Id value) const noexcept {
    return layout_.item_begin(value) <= offset_ && offset_ < layout_.end(value);
  }

  /// Appends the item that contains the offset to the path. Returns that item, or null.
  const ItemPlace* find_item(BlockRef block, const BodyPlaces& places) {
    BlockNumbers numbers;
    for (const ItemPlace& place : places.places()) {
      const BlockRef nested = place.item.as_block();
      if (!contains_offset(place.value)) {
        if (nested) numbers.next(nested);
        continue;
      }
      if (nested) {
        path_.append_block(block.row(), nested, numbers);
      } else {
        path_.append_name(place.item.name());
      }
      return &place;
    }
    return nullptr;
  }

  void append_value(ValueRef value, Id id) {
    while (layout_.is_container(id) && value.is_compound()) {
      auto part = value.parts().begin();
      std::size_t index = 0;
      Id child = layout_.first(id);
      for (; child != JsonLayout::none && !contains_offset(child);
           child = layout_.next(child), ++index) {
        ++part;
        if (value.is_object()) ++part;
      }
      if (child == JsonLayout::none) return;
      if (value.is_object()) {
        path_.append_name((*part++).text());
      } else {
        path_.append_index(index);
      }
      value = *part;
      id = child;
    }
  }

  const JsonLayout& layout_;
  std::size_t offset_;
  ValuePath path_{};
};

/// Returns the path of the value at `offset` in the top-level block `entry`, in either syntax.
inline std::string path_at(const Document& document, const DocumentPlaces& places,
                           std::uint32_t entry, std::size_t offset) {
  const BlockTree::Entry& found = tree_of(document).entry(entry);
  const BlockRef block = block_of(document, found);
  if (!places.native())
    return PathFinder(places.layout(), block, places.layout().at_token(found.origin), offset)
        .text();
  const HclItems& items = *places.native();
  const std::vector<ItemRef> around = items.path_to(block, offset);
  const ArgumentRef argument = around.empty() ? ArgumentRef() : around.back().as_argument();
  std::string path;
  walk_block(block, [&](const ValuePosition& position) {
    const TextSpan span = items.place(node_of(position.value)).whole;
    if ((span.begin <= offset && offset < span.end) ||
        (argument && node_of(position.value) == argument.value()))
      path = position.path;
  });
  return path;
}

}  // namespace tfpp::detail
