// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/features/rewrite/block_insertion.hpp>
#include <tfpp/impl/features/rewrite/item_matching.hpp>
#include <tfpp/impl/features/rewrite/json_editor.hpp>
#include <tfpp/impl/features/rewrite/piece_writer.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Turns the differences between two versions of a body into small edits of its JSON text.
class BodyRewriter {
 public:
  using Id = JsonLayout::Id;

  /// @param keeps_order whether arguments and object members must appear in their new order instead
  ///   of staying in place
  BodyRewriter(const JsonLayout& layout, JsonEditor& editor, bool keeps_order)
      : layout_(layout), editor_(editor), keeps_order_(keeps_order) {}

  /// Updates `body`, the text of the block `before`, to match the block `after`.
  void rewrite_block(BlockRef before, BlockRef after, Id body) {
    const BodyItems items(before.items().begin(), before.items().end());
    const BodyPlaces places(layout_, body, items);
    if (!places.is_complete() || places.parts().empty())
      return editor_.replace(body, PieceWriter::body(after));
    std::vector<ChangedItem> changed;
    for (const ItemRef item : after.items()) changed.push_back({item});
    rewrite_items(places, std::move(changed));
  }

  /// Updates the text of a body to contain the items `after`. An item that already has a match
  /// keeps it, unless its labels changed and cannot be renamed in place.
  void rewrite_items(const BodyPlaces& places, std::vector<ChangedItem> after) {
    const std::vector<ItemPlace>& before = places.places();
    const Id leading_comment = rewrite_comments(places, after);
    std::erase_if(after, [](const ChangedItem& changed) { return !!changed.item.as_comment(); });
    ItemMatching::run(before, after, keeps_order_);
    for (const Id part : places.parts()) editor_.keep_empty(part);
    if (layout_.is_array(places.body())) editor_.keep_some(places.body());
    std::vector<bool> stays(before.size(), false);
    std::unordered_map<std::string_view, OrderedRun> runs;
    for (ChangedItem& changed : after) {
      const BlockRef ordered = as_ordered_block(changed.item);
      OrderedRun* run = ordered ? &runs[ordered.type()] : nullptr;
      if (run != nullptr && run->is_interrupted && array_of(before, changed) == run->array)
        changed.match = unmatched;
      if (changed.match != unmatched && !changed.is_same)
        rewrite_item(before[changed.match], changed);
      if (changed.match != unmatched) stays[changed.match] = true;
      if (run == nullptr) continue;
      if (changed.match != unmatched) {
        *run = {ordered, array_of(before, changed)};
      } else if (run->array != none && !same_labels(run->block, ordered)) {
        run->is_interrupted = true;
      }
    }
    for (std::size_t i = 0; i < before.size(); ++i) {
      if (!stays[i] && !before[i].item.as_comment()) editor_.remove(before[i].value);
    }
    insert_new(places, after, leading_comment);
  }

  /// Updates `place`, the text of the value `before`, to match the value `after`.
  void rewrite_value(ValueRef before, ValueRef after, Id place, TextForm form) {
    if (spells_same(before, after)) return;
    if (before.is_list() && after.is_list()) return rewrite_list(before, after, place, form);
    if (before.is_object() && after.is_object()) return rewrite_object(before, after, place, form);
    if (form == TextForm::live && is_respelled(before, after, grammar::Reading::expression)) return;
    editor_.replace(place, PieceWriter::value(after, form));
  }

 private:
  static constexpr Id none = JsonLayout::none;

  /// Returns whether the text spells a built value in its own way, such as `${ a }` or `1.0`.
  [[nodiscard]] bool is_respelled(ValueRef before, ValueRef after, grammar::Reading reading) const {
    const auto has_comments = [](ValueRef value) {
      return value.is_expression() &&
             (value.is_template() ? has_comment_inside(value.text()) : has_comment(value.text()));
    };
    return !keeps_order_ && !has_comments(before) && !has_comments(after) &&
           CanonicalForm<>::same(before, after, reading);
  }

  // Items.

  /// The most recently kept block of an ordered type, and the array that it shares with the blocks
  /// that have its labels. A new block with other labels cannot go inside that array, so the rest
  /// of the array has to move after it.
  struct OrderedRun {
    BlockRef block{};
    Id array = none;
    bool is_interrupted = false;
  };

  [[nodiscard]] Id array_of(const std::vector<ItemPlace>& before, const ChangedItem& block) const {
    if (block.match == unmatched) return none;
    const Id parent = layout_.parent(before[block.match].value);
    return layout_.is_array(parent) ? parent : none;
  }

  void rewrite_item(const ItemPlace& before, ChangedItem& changed) {
    const ItemRef old = before.item;
    if (const ArgumentRef argument = changed.item.as_argument()) {
      if (argument.reading() == grammar::Reading::type_expression &&
          is_respelled(old.as_argument().value(), argument.value(), argument.reading()))
        return;
      return rewrite_value(old.as_argument().value(), argument.value(), before.value,
                           JsonValueWriter::form_of(argument.reading(), {}));
    }

    const BlockRef block = changed.item.as_block();
    if (!rename_block(old.as_block(), block, before.value)) {
      changed.match = unmatched;
    } else if (!spells_same_item(old, block)) {
      rewrite_block(old.as_block(), block, before.value);
    }
  }

  using Lines = PlainArray<CommentLines::Line>;

  /// Updates the `"//"` of a body line by line. A text may repeat that key, and a new line then
  /// joins the line before it. Returns the last `"//"` that stays before all other items, if any.
  Id rewrite_comments(const BodyPlaces& places, const std::vector<ChangedItem>& after) {
    BodyParts old(/*with_comments=*/true);
    BodyParts now(/*with_comments=*/true);
    // For each old line, the index of its item.
    std::vector<std::size_t> owners;
    for (std::size_t i = 0; i < places.places().size(); ++i) {
      old.add_item(places.places()[i].item, grammar::unplaced_body);
      owners.resize(old.comments().lines().size(), i);
    }
    for (const ChangedItem& changed : after) now.add_item(changed.item, grammar::unplaced_body);
    const Lines& lines = (have_same_comments(old, now) ? old : now).comments().lines();
    const auto is_comment = [](const ItemPlace& place) { return !!place.item.as_comment(); };
    const auto first = std::ranges::find_if(places.places(), is_comment);
    if (first == places.places().end()) {
      if (!lines.empty())
        editor_.insert(places.parts().front(), none, "\"//\":" + PieceWriter::comment(lines));
      return none;
    }
    const Matches matches = match_lines(old.comments().lines(), lines);
    std::vector<Lines> by_item(places.places().size());
    auto owner = static_cast<std::size_t>(first - places.places().begin());
    for (std::size_t j = 0; j < lines.size(); ++j) {
      if (matches[j] != unmatched) owner = owners[matches[j]];
      by_item[owner].push_back(lines[j]);
    }
    Id leading = none;
    bool is_leading = !after.empty() && after[0].item.as_comment();
    for (std::size_t i = 0; i < by_item.size(); ++i) {
      const ItemPlace& place = places.places()[i];
      is_leading = is_leading && is_comment(place);
      if (is_comment(place)) rewrite_comment(place, by_item[i]);
      if (is_leading && !by_item[i].empty()) leading = place.value;
    }
    return leading;
  }

  static Matches match_lines(const Lines& old, const Lines& now) {
    return Alignment::align(old.size(), now.size(), [&](std::size_t i, std::size_t j) {
      return is_same_line(old[i], now[j]);
    });
  }

  void rewrite_comment(const ItemPlace& place, const Lines& now) {
    CommentLines property;
    property.add_item(place.item.as_comment());
    const Lines& old = property.lines();
    if (std::ranges::equal(old, now, is_same_line)) return;
    if (now.empty()) return editor_.remove(place.value);
    const auto rewrite_line = [&](std::size_t i, std::size_t j, Id at) {
      if (old[i].value && now[j].value)
        return rewrite_value(old[i].value, now[j].value, at, TextForm::bare);
      if (!is_same_line(old[i], now[j])) editor_.replace(at, PieceWriter::comment_line(now[j]));
    };
    if (layout_.is_object(place.value) && now.size() == 1) return rewrite_line(0, 0, place.value);
    if (!layout_.is_array(place.value) || layout_.children(place.value) != old.size())
      return editor_.replace(place.value, PieceWriter::comment(now));
    rewrite_children(place.value, match_lines(old, now), old.size(), rewrite_line,
                     [&](std::size_t j) { return PieceWriter::comment_line(now[j]); });
  }

  /// Renames a block's labels in place. Returns false if another block shares one of the affected
  /// JSON keys or if a new key already exists.
  bool rename_block(BlockRef before, BlockRef after, Id body) {
    if (same_labels(before, after)) return true;
    const std::size_t labels = after.label_count();
    if (before.label_count() != labels) return false;
    std::vector<std::pair<Id, std::string_view>> names;
    for (std::size_t level = 0; level <= labels; ++level) {
      const std::string_view key = key_of_block(after, level).text();
      if (key == key_of_block(before, level).text()) continue;
      const Id member =
          member_of_block(layout_, body, static_cast<int>(labels), static_cast<int>(level));
      for (Id at = body; at != member; at = layout_.parent(at)) {
        if (!editor_.is_alone(at)) return false;
      }
      if (names_in(layout_.parent(member)).contains(key)) return false;
      names.emplace_back(member, key);
    }
    for (const auto& [member, key] : names) editor_.rename(member, PieceWriter::quoted(key));
    return true;
  }

  /// Returns the names that the text has in `object`.
  const std::set<std::string, std::less<>>& names_in(Id object) {
    const auto [names, is_new] = names_.try_emplace(object);
    for (Id each = is_new ? layout_.first(object) : none; each != none; each = layout_.next(each)) {
      const JsonToken& name = layout_.name(each);
      names->second.insert(decode_json_string(layout_.slice(name.begin, name.end)));
    }
    return names->second;
  }

  /// @param property the property after which a new first item is inserted, or `none`
  void insert_new(const BodyPlaces& places, const std::vector<ChangedItem>& after, Id property) {
    std::optional<BlockInsertion> blocks;

    for (std::uint32_t j = 0; j < after.size(); ++j) {
      const ChangedItem& changed = after[j];
      const Tag tag = changed.item.tag();
      if (changed.match != unmatched) {
        // A new item goes after all the items that precede it in the document.
        const Id own = property_of(places.places()[changed.match]);
        if (property == none || own > property) property = own;
        if (blocks) blocks->pass(j);
        continue;
      }
      std::string text;
      if (tag == Tag::argument) {
        text = PieceWriter::argument(changed.item.as_argument());
      } else {
        if (!blocks) {
          blocks.emplace(layout_, editor_, places.places(), after);
          for (std::uint32_t i = 0; i < j; ++i) {
            if (after[i].match != unmatched) blocks->pass(i);
          }
        }
        text = blocks->insert(j);
        if (text.empty()) continue;
      }
      editor_.insert(property == none ? places.parts().front() : layout_.parent(property), property,
                     std::move(text));
    }
  }

  /// Returns the property of the body that contains an item.
  [[nodiscard]] Id property_of(const ItemPlace& place) const {
    const ItemRef item = place.item;
    if (!item.as_block()) return place.value;
    return member_of_block(layout_, place.value, static_cast<int>(item.as_block().label_count()),
                           0);
  }

  // Values.

  [[nodiscard]] std::vector<Id> children_of(Id container) const {
    std::vector<Id> children;
    for (Id child = layout_.first(container); child != none; child = layout_.next(child))
      children.push_back(child);
    return children;
  }

  void rewrite_list(ValueRef before, ValueRef after, Id place, TextForm form) {
    const std::vector<ValueRef> old(before.elements().begin(), before.elements().end());
    const std::vector<ValueRef> now(after.elements().begin(), after.elements().end());
    const Matches matches = pair_values(old, now).in_order;
    rewrite_children(
        place, matches, old.size(),
        [&](std::size_t i, std::size_t j, Id child) { rewrite_value(old[i], now[j], child, form); },
        [&](std::size_t j) { return PieceWriter::value(now[j], form); });
  }

  void rewrite_object(ValueRef before, ValueRef after, Id place, TextForm form) {
    const std::vector<MemberRef> old(before.members().begin(), before.members().end());
    const std::vector<MemberRef> now(after.members().begin(), after.members().end());
    KeyMatching matching;
    for (std::uint32_t i = 0; i < old.size(); ++i) matching.add_before(key_of(old[i].key), i);
    for (std::uint32_t j = 0; j < now.size(); ++j) matching.add_after(key_of(now[j].key), j);
    const auto same = [&](std::size_t i, std::size_t j) {
      return spells_same(old[i].value, now[j].value);
    };
    Matches matches =
        matching
            .run({old.size(), now.size(), same,
                  [&](std::size_t i, WordHashes& traits) { describe(traits, {}, old[i].value); },
                  [&](std::size_t j, WordHashes& traits) { describe(traits, {}, now[j].value); }})
            .in_order;
    if (keeps_order_) {
      const std::vector<bool> stays = Alignment::staying(matches);
      for (std::size_t j = 0; j < now.size(); ++j) {
        if (!stays[j]) matches[j] = unmatched;
      }
    }
    rewrite_children(
        place, matches, old.size(),
        [&](std::size_t i, std::size_t j, Id child) {
          rewrite_value(old[i].value, now[j].value, child, form);
        },
        [&](std::size_t j) { return PieceWriter::member(now[j], form); });
  }

  /// Returns a string that identifies a key by both its kind and its text.
  static std::string key_of(ValueRef key) {
    const std::string kind{static_cast<char>(key.tag()), key.is_verbatim() ? 'v' : '-',
                           key.is_template() ? 't' : '-'};
    return joined({kind, key.text()});
  }

  template <class Rewrite, class Write>
  void rewrite_children(Id place, const Matches& matches, std::size_t old_size,
                        const Rewrite& rewrite, const Write& write) {
    const std::vector<Id> children = children_of(place);
    const std::vector<bool> stays = Alignment::taken(old_size, matches);
    editor_.keep_empty(place);
    Id previous = none;
    for (std::size_t j = 0; j < matches.size(); ++j) {
      if (matches[j] == unmatched) {
        editor_.insert(place, previous, write(j));
        continue;
      }
      previous = children[matches[j]];
      rewrite(matches[j], j, previous);
    }
    for (std::size_t i = 0; i < old_size; ++i) {
      if (!stays[i]) editor_.remove(children[i]);
    }
  }

  const JsonLayout& layout_;
  JsonEditor& editor_;
  bool keeps_order_;
  std::map<Id, std::set<std::string, std::less<>>> names_{};
};

}  // namespace tfpp::detail
