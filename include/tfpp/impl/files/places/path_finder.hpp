// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/files/json/layout.hpp>
#include <tfpp/impl/files/places/document_places.hpp>
#include <tfpp/impl/files/places/item_places.hpp>
#include <tfpp/view/walk.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the path of the value at a byte offset in a loaded block, such as `tags.Name` or
/// `lifecycle.precondition[0].condition`. The path of the block itself is empty.
class PathFinder {
 public:
  /// Searches `block`, which was loaded from the JSON value `body`. Linear in the block's size.
  PathFinder(const JsonLayout& layout, const char* block, JsonLayout::Id body, std::size_t offset)
      : layout_(layout), offset_(offset) {
    while (true) {
      const BodyItems items = items_of(block);
      const BodyPlaces places(layout_, body, items);
      const ItemPlace* around = find_item(block, places);
      if (around == nullptr) return;
      if (read_node(around->item).tag == Tag::argument) {
        append_value(value_of_argument(around->item), around->value);
        return;
      }
      block = around->item;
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
  const ItemPlace* find_item(const char* block, const BodyPlaces& places) {
    BlockNumbers numbers;
    for (const ItemPlace& place : places.places()) {
      const Tag tag = read_node(place.item).tag;
      if (tag == Tag::comment) continue;
      if (!contains_offset(place.value)) {
        if (tag == Tag::block) numbers.next(place.item);
        continue;
      }
      if (tag == Tag::block) {
        path_.append_block(*read_head(block).row, place.item, numbers);
      } else {
        path_.append_name(text_of(place.item));
      }
      return &place;
    }
    return nullptr;
  }

  void append_value(const char* value, Id id) {
    while (layout_.is_container(id)) {
      const Node node = read_node(value);
      if (node.tag != Tag::object && node.tag != Tag::list) return;
      const char* at = value + sizeof node;
      std::size_t index = 0;
      Id child = layout_.first(id);
      for (; child != JsonLayout::none && !contains_offset(child);
           child = layout_.next(child), ++index) {
        at = after_value(at);
        if (node.tag == Tag::object) at = after_value(at);
      }
      if (child == JsonLayout::none) return;
      if (node.tag == Tag::object) {
        path_.append_name(text_of(at));
        at = after_value(at);
      } else {
        path_.append_index(index);
      }
      value = at;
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
  const BlockTree::Entry& found = document.tree().entry(entry);
  const char* block = document.tape().at(found.block);
  if (!places.native())
    return PathFinder(places.layout(), block, places.layout().at_token(found.origin), offset)
        .text();
  const HclItems& items = *places.native();
  const BodyItems around = items.path_to(block, offset);
  const bool is_in_argument = !around.empty() && read_node(around.back()).tag == Tag::argument;
  std::string path;
  walk_block(block, [&](const ValuePosition& position) {
    const TextSpan span = items.place(position.value.node()).whole;
    if ((span.begin <= offset && offset < span.end) ||
        (is_in_argument && position.value.node() == value_of_argument(around.back())))
      path = position.path;
  });
  return path;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
