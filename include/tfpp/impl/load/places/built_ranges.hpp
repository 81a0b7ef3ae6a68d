// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <source_location>
#include <string>
#include <vector>

namespace tfpp::detail {

/// The text of a block or argument, and the C++ line that built it.
struct BuiltRange {
  TextSpan span{};
  std::source_location where{};
  /// The top-level block in the loaded document.
  BlockRef block{};
};

/// Lists the ranges of everything that has a C++ line. A range comes before those inside it.
class BuiltRanges {
 public:
  /// Takes time linear in the size of the text, apart from a logarithmic factor.
  /// @param loaded the same document, written and loaded again
  BuiltRanges(const Document& built, const Document& loaded) : lines_(built, loaded) {
    for (std::uint32_t entry = 0; entry < loaded.size(); ++entry) {
      if (!lines_.built(entry)) continue;
      top_ = block_of(loaded, entry);
      if (const auto& native = lines_.places().native()) {
        add_native(*native, lines_.built(entry), top_);
      } else {
        add_block(lines_.built(entry), layout_.at_token(tree_of(loaded).entry(entry).origin));
      }
    }
  }

  [[nodiscard]] const std::vector<BuiltRange>& all() const noexcept { return ranges_; }

 private:
  using Id = JsonLayout::Id;
  using ItemsByName = std::map<std::string, std::vector<ItemRef>, std::less<>>;

  void add(ItemRef item, TextSpan span) {
    const std::source_location where = where_built(item);
    if (is_known(where)) ranges_.push_back({span, where, top_});
  }

  static ItemsByName items_by_name(BlockRef block) {
    ItemsByName items;
    for (const ItemRef item : block.items())
      if (!item.as_comment()) items[std::string(item.name())].push_back(item);
    return items;
  }

  void add_native(const HclItems& places, ItemRef built, ItemRef loaded) {
    add(built, places.place(loaded).whole);
    if (!built.as_block() || !loaded.as_block()) return;
    const ItemsByName own = items_by_name(built.as_block());
    for (const auto& [name, items] : items_by_name(loaded.as_block())) {
      const auto same = own.find(name);
      if (same == own.end()) continue;
      // One argument may have become several blocks.
      for (std::size_t i = 0; i < items.size(); ++i)
        add_native(places, same->second[same->second.size() == items.size() ? i : 0], items[i]);
    }
  }

  void add_block(BlockRef block, Id body) {
    add(block, {layout_.item_begin(body), layout_.end(body)});
    // A body that is written in several parts does not list its blocks in order.
    if (!layout_.is_object(body)) return;
    const ItemsByName items = items_by_name(block);
    for (Id child = layout_.first(body); child != JsonLayout::none; child = layout_.next(child)) {
      if (const auto found = items.find(name_of_member(child)); found != items.end())
        add_items(found->second, child, 0);
    }
  }

  /// Follows array indexes and labels, from `label` on, to the body of each item.
  void add_items(const std::vector<ItemRef>& items, Id value, std::size_t label) {
    const BlockRef first = items[0].as_block();
    if (!first) return add(items[0], {layout_.item_begin(value), layout_.end(value)});
    const bool is_array = layout_.is_array(value);
    if (!is_array && label == first.label_count()) return add_block(first, value);
    ItemsByName labeled;
    if (!is_array) {
      for (const ItemRef item : items)
        if (const BlockRef block = item.as_block())
          labeled[std::string(block.label(label))].push_back(item);
    }
    std::size_t index = 0;
    for (Id child = layout_.first(value); child != JsonLayout::none; child = layout_.next(child)) {
      if (is_array) {
        if (index < items.size()) add_items({items[index++]}, child, label);
      } else if (const auto found = labeled.find(name_of_member(child)); found != labeled.end()) {
        add_items(found->second, child, label + 1);
      }
    }
  }

  [[nodiscard]] std::string name_of_member(Id member) const {
    const JsonToken& name = layout_.name(member);
    return decode_json_string(layout_.text().substr(name.begin, name.end - name.begin));
  }

  BuiltLines lines_;
  const JsonLayout& layout_ = lines_.places().layout();
  BlockRef top_{};
  std::vector<BuiltRange> ranges_{};
};

}  // namespace tfpp::detail
