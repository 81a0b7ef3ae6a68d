// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/rewrite/json_style.hpp>
#include <tfpp/impl/features/rewrite/text_changes.hpp>
#include <tfpp/impl/load/json/layout.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Edits individual values in JSON text and leaves the rest untouched. New JSON is passed in
/// compact form and formatted like its neighbors.
class JsonEditor {
 public:
  using Id = JsonLayout::Id;

  explicit JsonEditor(const JsonLayout& layout)
      : layout_(layout), styles_(layout), states_(layout.size()) {
    for (Id id = 0; id < layout.size(); ++id) states_[id].children = layout.children(id);
  }

  /// Replaces a value.
  void replace(Id value, std::string_view compact) {
    changes_.replace(layout_.begin(value), layout_.end(value),
                     JsonRestyler(styles_.instead_of(value, compact.size()), indentation(value))
                         .restyle(compact));
  }
  /// Renames a member. `name` includes the quotes.
  void rename(Id member, std::string_view name) {
    changes_.replace(layout_.name(member).begin, layout_.name(member).end, std::string(name));
  }
  /// Removes a member or element. A container that becomes empty is removed too, unless
  /// `keep_empty` was called for it.
  void remove(Id item) { removed_.push_back(item); }
  /// Inserts a member or element following `after`, or at the front if `after` is `none`.
  void insert(Id container, Id after, std::string compact) {
    changed_[container].emplace(after, std::move(compact));
  }
  /// Wraps a value in a list and adds another element before or after it.
  void pair_up(Id value, std::string compact, bool is_before = false) {
    pairings_[value].push_back({is_before, std::move(compact)});
  }

  /// Keeps a container even if it becomes empty.
  void keep_empty(Id container) { states_[container].stays_empty = true; }
  /// Lets a list drop objects that become empty despite `keep_empty`, as long as one remains.
  void keep_some(Id list) { states_[list].keeps_some = true; }

  /// Writes the edited text. The editor must not be used afterward.
  void write(Output& out) {
    apply_removals();
    for (const auto& [value, pairings] : pairings_) make_list(value, pairings);
    for (const auto& [container, insertions] : changed_)
      if (!is_gone(container)) change_items(container, insertions);
    changes_.write(layout_.text(), out);
  }

  /// Returns whether an item is the only child of its container in the original text.
  [[nodiscard]] bool is_alone(Id item) const noexcept {
    return layout_.children(layout_.parent(item)) == 1;
  }

 private:
  using Rank = TextChanges::Rank;
  static constexpr Id none = JsonLayout::none;

  struct State {
    /// The number of original children that remain.
    std::uint32_t children = 0;
    bool is_removed = false;
    bool stays_empty = false;
    bool keeps_some = false;
  };
  /// The new members or elements of a container, by the item that they follow.
  using Insertions = std::multimap<Id, std::string>;

  struct Pairing {
    bool is_before = false;
    std::string text{};
  };

  [[nodiscard]] std::string_view indentation(Id item) const {
    return layout_.indentation(layout_.item_begin(item));
  }

  // Removals.

  void apply_removals() {
    for (Id item : removed_) {
      while (drop(item)) item = layout_.parent(item);
    }
  }
  /// Marks an item as removed and returns whether its container must be removed too.
  bool drop(Id item) {
    if (std::exchange(states_[item].is_removed, true)) return false;
    const Id container = layout_.parent(item);
    State& state = states_[container];
    const Insertions& insertions = changed_[container];
    if (--state.children != 0 || !insertions.empty()) return false;
    const Id outer = layout_.parent(container);
    if (!state.stays_empty) return outer != none;
    return outer != none && states_[outer].keeps_some && states_[outer].children > 1;
  }

  [[nodiscard]] bool is_gone(Id id) const noexcept {
    for (; id != none; id = layout_.parent(id)) {
      if (states_[id].is_removed) return true;
    }
    return false;
  }

  // Values that become lists.

  void make_list(Id value, const std::vector<Pairing>& pairings) {
    const JsonStyle style = styles_.next_to(value, pairings.front().text.size());
    std::string before = "[";
    std::string trailing;
    before += style.is_tall ? std::string_view() : style.bracket_space;
    for (const Pairing& pairing : pairings) {
      std::string text = JsonRestyler(style, indentation(value)).restyle(pairing.text);
      if (pairing.is_before) {
        before.append(text).append(style.comma);
      } else {
        trailing.append(style.comma).append(text);
      }
    }
    trailing += style.is_tall ? std::string_view() : style.bracket_space;
    trailing += ']';
    changes_.insert(layout_.begin(value), std::move(before), Rank::opening);
    changes_.insert(layout_.end(value), std::move(trailing), Rank::closing);
  }

  // Turning insertions and removals into text changes.

  /// The removals and insertions between two surviving items.
  struct Gap {
    /// The surviving item before the gap.
    Id before = none;
    std::vector<Id> removed{};
    std::vector<const std::string*> inserted{};
  };

  void change_items(Id container, const Insertions& insertions) {
    Gap gap;
    const auto take = [&](Id after) {
      for (auto [next, end] = insertions.equal_range(after); next != end; ++next)
        gap.inserted.push_back(&next->second);
    };
    take(none);
    for (Id item = layout_.first(container); item != none; item = layout_.next(item)) {
      if (states_[item].is_removed) {
        gap.removed.push_back(item);
      } else {
        close_gap(container, gap, item);
        gap = Gap{item, {}, {}};
      }
      take(item);
    }
    close_gap(container, gap, none);
  }

  void close_gap(Id container, const Gap& gap, Id next) {
    std::size_t replaced = 0;
    Id before = gap.before;
    for (; replaced < gap.removed.size() && replaced < gap.inserted.size(); ++replaced) {
      before = gap.removed[replaced];
      changes_.replace(layout_.item_begin(before), layout_.end(before),
                       laid_out(before, *gap.inserted[replaced]));
    }
    if (replaced < gap.removed.size()) {
      remove_items(container, before, gap.removed[replaced], gap.removed.back(), next);
    } else if (replaced < gap.inserted.size()) {
      insert_items(container, before, gap, replaced, next);
    }
  }

  void remove_items(Id container, Id before, Id first, Id last, Id next) {
    if (before != none) {
      changes_.replace(layout_.end(before), layout_.end(last), {});
    } else if (next != none) {
      changes_.replace(layout_.item_begin(first), layout_.item_begin(next), {});
    } else {
      changes_.replace(layout_.inner_begin(container), layout_.inner_end(container), {});
    }
  }

  void insert_items(Id container, Id before, const Gap& gap, std::size_t from, Id next) {
    if (before == none && next == none) return fill(container, gap);
    const Id sibling = before == none ? next : before;
    const std::string comma = separator(sibling);
    std::string text;
    for (std::size_t i = from; i < gap.inserted.size(); ++i) {
      if (before != none) text += comma;
      text += laid_out(sibling, *gap.inserted[i]);
      if (before == none) text += comma;
    }
    changes_.insert(before == none ? layout_.item_begin(next) : layout_.end(before),
                    std::move(text));
  }

  /// Inserts items into an empty container.
  void fill(Id container, const Gap& gap) {
    JsonStyle style = styles_.usual();
    style.unit = styles_.unit_at(layout_.parent(container));
    const std::string_view outer = layout_.indentation(layout_.begin(container));
    const std::string line = std::string(style.line_end).append(outer);
    const std::string inner = std::string(outer).append(style.unit);
    std::string text;
    for (const std::string* item : gap.inserted) {
      if (!text.empty()) text += ',';
      if (style.is_tall) text.append(line).append(style.unit);
      text += JsonRestyler(style, style.is_tall ? inner : outer).restyle(*item);
    }
    if (style.is_tall) text += line;
    changes_.replace(layout_.inner_begin(container), layout_.inner_end(container), std::move(text));
  }

  [[nodiscard]] std::string laid_out(Id sibling, std::string_view compact) const {
    return JsonRestyler(styles_.next_to(sibling, compact.size()), indentation(sibling))
        .restyle(compact);
  }

  /// Returns the separator to use next to `sibling`. Prefers the shorter of its existing
  /// separators, to avoid adding blank lines.
  [[nodiscard]] std::string separator(Id sibling) const {
    const Id previous = layout_.previous(sibling);
    const Id next = layout_.next(sibling);
    std::string_view best;
    for (const auto& [a, b] : {std::pair(previous, sibling), std::pair(sibling, next)}) {
      if (a == none || b == none) continue;
      const std::string_view between = layout_.slice(layout_.end(a), layout_.item_begin(b));
      if (best.empty() || between.size() < best.size()) best = between;
    }
    if (!best.empty()) return std::string(best);
    const Id container = layout_.parent(sibling);
    if (!styles_.has_lines(container)) return std::string(styles_.usual().comma);
    std::string comma = ",";
    return comma.append(styles_.usual().line_end).append(indentation(sibling));
  }

  const JsonLayout& layout_;
  JsonStyleFinder styles_;
  std::vector<State> states_;
  std::vector<Id> removed_{};
  /// The containers that gain or lose children.
  std::map<Id, Insertions> changed_{};
  /// The further elements of each value that becomes a list.
  std::map<Id, std::vector<Pairing>> pairings_{};
  TextChanges changes_{};
};

}  // namespace tfpp::detail
