// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/load/json/layout.hpp>

#include <cstddef>
#include <string_view>
#include <vector>

/// Locates the items of a loaded body in its text.
namespace tfpp::detail {

/// An item of a body and its location in the text.
struct ItemPlace {
  ItemRef item{};
  /// The value of an argument or comment, or the body of a block.
  JsonLayout::Id value = 0;
};

/// The items of a body, for random access.
using BodyItems = std::vector<ItemRef>;

/// Leaves out the comments, which `JsonReading` may have moved away from their property.
BodyItems items_of(BlockRef block);

/// Walks a body and its JSON in parallel, pairing each item with the value it was loaded from.
/// Skips properties that produced no item, such as a null block.
class BodyPlaces {
 public:
  using Id = JsonLayout::Id;

  /// @param body The JSON value that `items` were loaded from.
  BodyPlaces(const JsonLayout& layout, Id body, const BodyItems& items);

  /// Returns whether all items were found.
  [[nodiscard]] bool is_complete() const noexcept { return places_.size() == items_.size(); }
  /// Returns the locations in item order.
  [[nodiscard]] const std::vector<ItemPlace>& places() const noexcept { return places_; }
  [[nodiscard]] Id body() const noexcept { return body_; }
  /// Returns the JSON objects that make up the body.
  [[nodiscard]] const std::vector<Id>& parts() const noexcept { return parts_; }

 private:
  template <class F>
  void for_each_child(Id container, const F& f) {
    for (Id child = layout_.first(container); child != JsonLayout::none;
         child = layout_.next(child))
      f(child);
  }

  /// Calls `f` with `value` if it is an object, or with each object in it if it is an array.
  template <class F>
  void for_each_object(Id value, const F& f) {
    if (layout_.is_object(value)) return f(value);
    if (!layout_.is_array(value)) return;
    for_each_child(value, [&](Id element) {
      if (layout_.is_object(element)) f(element);
    });
  }

  /// Returns the next item to locate, or a null cursor.
  [[nodiscard]] ItemRef next_item() const noexcept {
    if (is_complete()) return {};
    return items_[places_.size()];
  }
  void take(Id value) { places_.push_back({next_item(), value}); }

  void take_property(Id member);

  /// Locates the blocks of one type under `labels` more levels of labels.
  void take_blocks(Id value, std::size_t labels, std::string_view type);

  void take_block(Id body, std::string_view type, bool is_other = false);

  const JsonLayout& layout_;
  const BodyItems& items_;
  Id body_;
  std::vector<Id> parts_{};
  std::vector<ItemPlace> places_{};
};

/// Returns the member that spells a block's type (`level` 0) or one of its labels (1, 2, ...).
/// The block has `labels` labels, and `body` is its body.
JsonLayout::Id member_of_block(const JsonLayout& layout, JsonLayout::Id body, int labels,
                               int level);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/places/item_places.ipp>
#endif
