// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/compare/block_comparison.hpp>
#include <tfpp/impl/compare/body_comparison.hpp>
#include <tfpp/impl/features/rewrite/same_spelling.hpp>
#include <tfpp/impl/load/places/item_places.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

/// Matches the items of a changed body with the items that it was loaded with.
namespace tfpp::detail {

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

/// Adds what a value is made of to `traits`.
inline void describe(WordHashes& traits, std::string_view name, ValueRef value) {
  if (value.tag() == Tag::boolean) return traits.add(name, value.is_true() ? "true" : "false");
  if (!value.is_compound()) return traits.add(name, value.is_null() ? "null" : value.text());
  for (const ValueRef element : value.elements()) describe(traits, name, element);
  for (const auto [key, member] : value.members()) describe(traits, key.text(), member);
}

/// Adds what an item is made of to `traits`.
inline void describe(WordHashes& traits, ItemRef item) {
  if (const ArgumentRef argument = item.as_argument()) {
    describe(traits, argument.name(), argument.value());
  } else if (const BlockRef block = item.as_block()) {
    for (const ItemRef inner : block.items()) describe(traits, inner);
  } else if (!item.as_comment().value()) {
    traits.add(comment_property, item.as_comment().own_text());
  }
}

/// Groups the elements of two sequences by key, and pairs those of each group by likeness.
class KeyMatching {
 public:
  void add_before(std::string key, std::uint32_t number) {
    before_.push_back({std::move(key), number});
  }
  void add_after(std::string key, std::uint32_t number) {
    after_.push_back({std::move(key), number});
  }

  /// Pairs the elements that were added, by their numbers in `all`.
  [[nodiscard]] Pairs run(const Siblings& all) const {
    const PlainArray<const Keyed*> before = sorted(before_);
    const PlainArray<const Keyed*> after = sorted(after_);
    Pairs out{Matches(all.new_count, unmatched), Matches(all.new_count, unmatched)};
    const auto by_key = [](const Keyed* a, const Keyed* b) { return a->key.compare(b->key); };
    for (Group x = before, y = after; !y.empty();) {
      const Runs<Group> runs = take_next_runs(x, y, by_key);
      if (runs.after.empty()) continue;
      const auto old = [&](std::size_t a) { return runs.before[a]->number; };
      const auto now = [&](std::size_t b) { return runs.after[b]->number; };
      const Pairs group = pair_by_likeness(
          {runs.before.size(), runs.after.size(),
           [&](std::size_t a, std::size_t b) { return all.are_same(old(a), now(b)); },
           [&](std::size_t a, WordHashes& traits) { all.describe_old(old(a), traits); },
           [&](std::size_t b, WordHashes& traits) { all.describe_new(now(b), traits); }});
      for (std::size_t b = 0; b < runs.after.size(); ++b) {
        if (group.in_order[b] != unmatched) out.in_order[now(b)] = old(group.in_order[b]);
        if (group.moved[b] != unmatched) out.moved[now(b)] = old(group.moved[b]);
      }
    }
    return out;
  }

  /// Like `run`, for keys that identify their elements. Repeated ones are paired by position.
  [[nodiscard]] Matches run_by_keys(std::size_t old_count, std::size_t new_count) const {
    const auto nothing = [](std::size_t /*index*/, WordHashes& /*traits*/) {};
    return run({old_count, new_count, [](std::size_t, std::size_t) { return true; }, nothing,
                nothing})
        .in_order;
  }

 private:
  struct Keyed {
    std::string key{};
    std::uint32_t number = 0;
  };
  using Group = std::span<const Keyed* const>;

  static PlainArray<const Keyed*> sorted(const std::vector<Keyed>& parts) {
    PlainArray<const Keyed*> out;
    for (const Keyed& part : parts) out.push_back(&part);
    sort(out, [](const Keyed* a, const Keyed* b) { return a->key < b->key; });
    return out;
  }

  std::vector<Keyed> before_{};
  std::vector<Keyed> after_{};
};

/// Returns whether two arguments are spelled the same, or the bodies of two blocks mean the same.
inline bool has_same_content(ItemRef a, ItemRef b) {
  if (spells_same_item(a, b)) return true;
  if (!a.as_block() || !b.as_block()) return false;
  NoListener silent;
  BodyComparison<NoListener> bodies(/*with_comments=*/true, silent);
  return BlockComparison::have_same_body(bodies, a.as_block(), b.as_block());
}

/// Runs `matching` on the arguments or blocks that were added to it.
inline Pairs pair_items(const KeyMatching& matching, const BodyItems& before,
                        const BodyItems& after) {
  return matching.run(
      {before.size(), after.size(),
       [&](std::size_t i, std::size_t j) { return has_same_content(before[i], after[j]); },
       [&](std::size_t i, WordHashes& traits) { describe(traits, before[i]); },
       [&](std::size_t j, WordHashes& traits) { describe(traits, after[j]); }});
}

/// Pairs the arguments and blocks that `matches` has left over, by their `matching_key`.
inline Pairs pair_left_over(const BodyItems& before, const BodyItems& after,
                            const Matches& matches) {
  const std::vector<bool> is_taken = Alignment::taken(before.size(), matches);
  KeyMatching matching;
  for (std::uint32_t i = 0; i < before.size(); ++i)
    if (before[i].tag() != Tag::comment && !is_taken[i])
      matching.add_before(matching_key(before[i]), i);
  for (std::uint32_t j = 0; j < after.size(); ++j)
    if (after[j].tag() != Tag::comment && matches[j] == unmatched)
      matching.add_after(matching_key(after[j]), j);
  return pair_items(matching, before, after);
}

/// Unmatches items that moved although their order matters, so that they are inserted again.
/// Returns the matches that they had.
/// @param group_of returns the group within which an item's order matters, or an empty string
inline Matches release_moved(const BodyItems& after, Matches& matches,
                             FunctionRef<std::string_view(ItemRef)> group_of) {
  std::unordered_map<std::string_view, std::vector<std::size_t>> groups;
  for (std::size_t j = 0; j < matches.size(); ++j) {
    const std::string_view group = group_of(after[j]);
    if (!group.empty() && matches[j] != unmatched) groups[group].push_back(j);
  }
  Matches moved(matches.size(), unmatched);
  for (const auto& [name, items] : groups) {
    Matches own;
    for (const std::size_t j : items) own.push_back(matches[j]);
    const std::vector<bool> stays = Alignment::staying(own);
    for (std::size_t at = 0; at < own.size(); ++at)
      if (!stays[at]) moved[items[at]] = std::exchange(matches[items[at]], unmatched);
  }
  return moved;
}

/// Pairs the elements of two lists.
inline Pairs pair_values(const std::vector<ValueRef>& before, const std::vector<ValueRef>& after) {
  return pair_by_likeness(
      {before.size(), after.size(),
       [&](std::size_t i, std::size_t j) { return spells_same(before[i], after[j]); },
       [&](std::size_t i, WordHashes& traits) { describe(traits, {}, before[i]); },
       [&](std::size_t j, WordHashes& traits) { describe(traits, {}, after[j]); }});
}

/// Returns the text of a comment between blocks, and nothing for any other item.
inline std::string_view heading_of(ItemRef item) noexcept {
  const CommentRef comment = item.as_comment();
  return comment && !comment.value() ? comment.text() : std::string_view();
}

/// Matches left-over blocks that differ in one label, and stand under the same heading.
class RenamedBlocks {
 public:
  static void match(const BodyItems& before, const BodyItems& after, Matches& matches) {
    RenamedBlocks blocks(before, after, matches);
    if (!blocks.has_candidates()) return;
    blocks.match_by(Change::name);
    blocks.match_by(Change::type);
    blocks.match_by(Change::name_and_content);
  }

 private:
  using Headings = std::unordered_set<std::string_view>;

  /// What may differ. Blocks with another content must follow the same block.
  enum class Change : std::uint8_t { name, type, name_and_content };

  RenamedBlocks(const BodyItems& before, const BodyItems& after, Matches& matches)
      : before_(before), after_(after), matches_(matches) {}

  static bool has_name(ItemRef item) noexcept {
    const BlockRef block = item.as_block();
    return block && block.row().uniqueness == grammar::Uniqueness::labels && !block.row().ordered &&
           block.label_count() != 0;
  }

  [[nodiscard]] bool has_candidates() const {
    for (std::size_t j = 0; j < after_.size(); ++j)
      if (matches_[j] == unmatched && has_name(after_[j])) return true;
    return false;
  }

  /// Returns the type and the labels that `change` leaves as they are.
  static std::string unchanged_labels(BlockRef block, Change change) {
    const std::size_t last = block.label_count() - 1;
    if (change == Change::type) return joined({block.type(), " ", block.label(last)});
    return matching_key(block, last);
  }

  /// Calls `add` with the key and the index of each left-over block of one version.
  /// @param partners for each item, the old index of its pair, or `unmatched`
  /// @param other the other version. A heading that it lacks does not count.
  static void add_keys(const BodyItems& items, const Matches& partners, const BodyItems& other,
                       Change change, FunctionRef<void(std::string, std::uint32_t)> add) {
    Headings shared;
    for (const ItemRef item : other)
      if (!heading_of(item).empty()) shared.insert(heading_of(item));
    const bool needs_same_place = change == Change::name_and_content;
    std::uint32_t heading = 0;
    std::uint32_t previous = unmatched;
    for (std::uint32_t at = 0; at < items.size(); ++at) {
      const ItemRef item = items[at];
      if (shared.contains(heading_of(item))) heading = text::hash(heading_of(item));
      if (partners[at] != unmatched && needs_same_place && item.as_block()) previous = partners[at];
      if (partners[at] != unmatched || !has_name(item)) continue;
      add(joined({unchanged_labels(item.as_block(), change), " ", std::to_string(heading), " ",
                  std::to_string(previous)}),
          at);
    }
  }

  void match_by(Change change) {
    Matches kept(before_.size(), unmatched);
    for (const std::uint32_t i : matches_)
      if (i != unmatched) kept[i] = i;
    KeyMatching matching;
    add_keys(before_, kept, after_, change,
             [&](std::string key, std::uint32_t i) { matching.add_before(std::move(key), i); });
    add_keys(after_, matches_, before_, change,
             [&](std::string key, std::uint32_t j) { matching.add_after(std::move(key), j); });
    const Pairs pairs = pair_items(matching, before_, after_);
    for (std::size_t j = 0; j < after_.size(); ++j) {
      const std::uint32_t i = (std::min)(pairs.in_order[j], pairs.moved[j]);
      if (i == unmatched) continue;
      if (change == Change::name_and_content || has_same_content(before_[i], after_[j]))
        matches_[j] = i;
    }
  }

  const BodyItems& before_;
  const BodyItems& after_;
  Matches& matches_;
};

/// Fills in `ChangedItem::match` for the arguments and blocks of a body.
struct ItemMatching {
  /// Runs the matching. Existing matches in `after` are kept unless the item has to move.
  static void run(const std::vector<ItemPlace>& before, std::vector<ChangedItem>& after,
                  bool keeps_order) {
    BodyItems old;
    BodyItems now;
    Matches matches;
    for (const ItemPlace& place : before) old.push_back(place.item);
    for (const ChangedItem& changed : after) {
      now.push_back(changed.item);
      matches.push_back(changed.match);
    }
    const Matches named = pair_left_over(old, now, matches).in_order;
    for (std::size_t j = 0; j < after.size(); ++j)
      if (named[j] != unmatched) matches[j] = named[j];
    if (keeps_order) {
      release_moved(now, matches,
                    [](ItemRef item) { return std::string_view(item.as_argument() ? "=" : ""); });
    } else {
      RenamedBlocks::match(old, now, matches);
    }
    release_moved(now, matches, [](ItemRef item) {
      return as_ordered_block(item) ? item.name() : std::string_view();
    });
    for (std::size_t j = 0; j < after.size(); ++j) after[j].match = matches[j];
  }
};

}  // namespace tfpp::detail
