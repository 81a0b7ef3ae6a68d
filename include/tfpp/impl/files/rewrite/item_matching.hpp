// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/files/places/item_places.hpp>
#include <tfpp/impl/files/rewrite/same_spelling.hpp>
#include <tfpp/impl/meaning/compare/body_comparison.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Matches the items of a changed body with the items that it was loaded with.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// An item of the changed body.
struct ChangedItem {
  ItemRef item{};
  /// The index of the original item, or `unmatched`.
  std::uint32_t match = unmatched;
  /// Whether the item is already known to be identical to the original.
  bool is_same = false;
};

/// Returns the key for matching an item: an argument's name, or a block's type and first labels.
inline std::string matching_key(ItemRef item, std::size_t labels = max_labels) {
  const BlockRef block = item.as_block();
  std::string out(1, block ? '{' : '=');
  out += item.name();
  for (std::size_t i = 0; block && i < labels && i < block.label_count(); ++i)
    (out += '\0') += block.label(i);
  return out;
}

/// Returns `item` if it is a block whose order matters across labels, or else a null cursor.
inline BlockRef as_ordered_block(ItemRef item) noexcept {
  const BlockRef block = item.as_block();
  return block && block.row().ordered ? block : BlockRef();
}

/// Groups the elements of two sequences by key and aligns each group.
class KeyMatching {
 public:
  void add_before(std::string key, std::uint32_t number) {
    before_.push_back({std::move(key), number});
  }
  void add_after(std::string key, std::uint32_t number) {
    after_.push_back({std::move(key), number});
  }

  /// Calls `match(i, j)` for each matched pair. `same(i, j)` compares two elements.
  template <class Same, class Match>
  void run(const Same& same, const Match& match) const {
    const PlainArray<const Keyed*> before = sorted(before_);
    const PlainArray<const Keyed*> after = sorted(after_);
    std::size_t i = 0;
    for (std::size_t j = 0; j < after.size();) {
      const std::string& key = after[j]->key;
      while (i < before.size() && before[i]->key < key) ++i;
      const std::size_t i_end = end_of_group(before, i, key);
      const std::size_t j_end = end_of_group(after, j, key);
      const Matches matches =
          Alignment::align(i_end - i, j_end - j, [&](std::size_t a, std::size_t b) {
            return same(before[i + a]->number, after[j + b]->number);
          });
      for (std::size_t at = 0; at < matches.size(); ++at) {
        if (matches[at] != unmatched) match(before[i + matches[at]]->number, after[j + at]->number);
      }
      i = i_end;
      j = j_end;
    }
  }

 private:
  struct Keyed {
    std::string key{};
    std::uint32_t number = 0;
  };

  static PlainArray<const Keyed*> sorted(const std::vector<Keyed>& parts) {
    PlainArray<const Keyed*> out;
    for (const Keyed& part : parts) out.push_back(&part);
    sort(out, [](const Keyed* a, const Keyed* b) { return a->key < b->key; });
    return out;
  }
  static std::size_t end_of_group(const PlainArray<const Keyed*>& parts, std::size_t at,
                                  const std::string& key) {
    while (at < parts.size() && parts[at]->key == key) ++at;
    return at;
  }

  std::vector<Keyed> before_{};
  std::vector<Keyed> after_{};
};

/// Returns whether two arguments are spelled the same, or the bodies of two blocks mean the same.
inline bool has_same_content(ItemRef a, ItemRef b) {
  if (spells_same_item(a, b)) return true;
  if (!a.as_block() || !b.as_block()) return false;
  BodyParts x(/*with_comments=*/true);
  BodyParts y(/*with_comments=*/true);
  x.add_block(a.as_block());
  y.add_block(b.as_block());
  NoListener silent;
  return BodyComparison<NoListener>(/*with_comments=*/true, silent)
      .bodies(x, y, a.as_block().row());
}

/// Matches left-over blocks that differ in their last label, if they have the same content, or
/// follow the same block.
inline void match_renamed_blocks(const BodyItems& before, const BodyItems& after,
                                 Matches& matches) {
  const auto kind_of = [](ItemRef item) {
    const BlockRef block = item.as_block();
    const bool has_name = block && block.row().uniqueness == grammar::Uniqueness::labels &&
                          !block.row().ordered && block.label_count() != 0;
    return has_name ? matching_key(item, block.label_count() - 1) : std::string();
  };
  std::vector<std::string> free_kinds;
  for (const ItemRef item : before) free_kinds.push_back(kind_of(item));
  for (const std::uint32_t i : matches)
    if (i != unmatched) free_kinds[i].clear();
  KeyMatching matching;
  for (std::uint32_t i = 0; i < before.size(); ++i)
    if (!free_kinds[i].empty()) matching.add_before(free_kinds[i], i);
  for (std::uint32_t j = 0; j < after.size(); ++j)
    if (matches[j] == unmatched) matching.add_after(kind_of(after[j]), j);
  const auto same = [&](std::uint32_t i, std::uint32_t j) {
    return has_same_content(before[i], after[j]);
  };
  matching.run(same, [&](std::uint32_t i, std::uint32_t j) {
    if (same(i, j)) free_kinds[matches[j] = i].clear();
  });
  for (std::uint32_t i = 0, j = 0; j < after.size(); ++j) {
    while (i < before.size() && !before[i].as_block()) ++i;
    if (matches[j] == unmatched && i < before.size() && !free_kinds[i].empty() &&
        free_kinds[i] == kind_of(after[j]))
      free_kinds[matches[j] = i].clear();
    if (matches[j] != unmatched) i = matches[j] + 1;
  }
}

/// Fills in `ChangedItem::match` for the arguments and blocks of a body.
class ItemMatching {
 public:
  /// Runs the matching. Existing matches in `after` are kept unless the item has to move.
  ItemMatching(const std::vector<ItemPlace>& before, std::vector<ChangedItem>& after,
               bool keeps_order)
      : before_(before), after_(after) {
    match_named();
    if (!keeps_order) match_renamed();
    if (keeps_order)
      release_moved([](ItemRef item) { return std::string_view(item.as_argument() ? "=" : ""); });
    release_moved(
        [](ItemRef item) { return as_ordered_block(item) ? item.name() : std::string_view(); });
  }

 private:
  static bool is_comment(ItemRef item) noexcept { return item.tag() == Tag::comment; }

  void match_named() {
    std::vector<bool> is_taken(before_.size(), false);
    for (const ChangedItem& changed : after_) {
      if (changed.match != unmatched) is_taken[changed.match] = true;
    }
    KeyMatching matching;
    for (std::uint32_t i = 0; i < before_.size(); ++i) {
      if (!is_taken[i] && !is_comment(before_[i].item))
        matching.add_before(matching_key(before_[i].item), i);
    }
    for (std::uint32_t j = 0; j < after_.size(); ++j) {
      if (after_[j].match == unmatched && !is_comment(after_[j].item))
        matching.add_after(matching_key(after_[j].item), j);
    }
    matching.run([&](std::uint32_t i,
                     std::uint32_t j) { return has_same_content(before_[i].item, after_[j].item); },
                 [&](std::uint32_t i, std::uint32_t j) { after_[j].match = i; });
  }

  void match_renamed() {
    BodyItems old;
    BodyItems now;
    Matches matches;
    for (const ItemPlace& place : before_) old.push_back(place.item);
    for (const ChangedItem& changed : after_) {
      now.push_back(changed.item);
      matches.push_back(changed.match);
    }
    match_renamed_blocks(old, now, matches);
    for (std::size_t j = 0; j < matches.size(); ++j) after_[j].match = matches[j];
  }

  /// Unmatches items that moved although their order matters, so that they are inserted again.
  /// @param kind_of returns the group within which an item's order matters, or an empty string
  template <class KindOf>
  void release_moved(const KindOf& kind_of) {
    std::vector<std::string_view> kinds;
    for (const ChangedItem& changed : after_) {
      const std::string_view kind = kind_of(changed.item);
      bool is_new = !kind.empty() && changed.match != unmatched;
      for (const std::string_view known : kinds) is_new = is_new && known != kind;
      if (is_new) kinds.push_back(kind);
    }
    for (const std::string_view kind : kinds) {
      Matches matches;
      std::vector<ChangedItem*> items;
      for (ChangedItem& changed : after_) {
        if (kind_of(changed.item) != kind) continue;
        matches.push_back(changed.match);
        items.push_back(&changed);
      }
      const std::vector<bool> stays = Alignment::staying(matches);
      for (std::size_t i = 0; i < items.size(); ++i) {
        if (!stays[i]) items[i]->match = unmatched;
      }
    }
  }

  const std::vector<ItemPlace>& before_;
  std::vector<ChangedItem>& after_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
