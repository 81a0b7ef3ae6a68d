// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/document/expr/comment_code.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The comments on a value and on its parts. They are kept apart from the value, so no reader of
/// values meets them. Each names its item by the offset from the whole value, which callers pass as
/// `root`.
class ValueComments {
 public:
  using Visitor = FunctionRef<void(std::string_view, CommentOrigin)>;

  /// Is set for the comments of a `StoredValue`.
  const CommentCode* code = nullptr;  // NOLINT(misc-non-private-member-variables-in-classes)
  /// Is empty, or an object with the keys that were dropped from a YAML file because they hold
  /// anchors. A template may have a variable with such a name.
  Tape dropped_keys{};  // NOLINT(misc-non-private-member-variables-in-classes)

  [[nodiscard]] bool empty() const noexcept { return notes_.empty(); }

  /// Adds a comment on the node at the offset `node`. Calls must come in the order of `at`, which
  /// is that offset too, or for a closing comment the offset that the node had reached.
  void add_at(std::size_t node, std::size_t at, CommentPlace place, std::string_view text,
              CommentOrigin origin = {}) {
    notes_.push_back({at, node, texts_.size(), text.size(), place, origin});
    texts_ += text;
  }
  /// Adds a comment on `item`, in any order. Call `finish` after the last.
  void add(ValueRef root, ValueRef item, CommentPlace place, std::string_view text,
           CommentOrigin origin = {}) {
    const std::size_t node = TapeOrigin(root).offset_of(item);
    add_at(node, place == CommentPlace::closing ? node + item.byte_size() : node, place, text,
           origin);
  }
  void finish() {
    sort(notes_, [](const Note& a, const Note& b) { return a.at < b.at; });
  }
  /// Does what `finish` does if only the last comment is out of order. The writers use this,
  /// because it compiles to less code.
  void finish_last() noexcept {
    for (std::size_t i = notes_.size() - 1; i != 0 && notes_[i].at < notes_[i - 1].at; --i)
      swap_values(notes_[i], notes_[i - 1]);
  }

  /// Adds the comments of a new last part of the root, whose value is at the offset `value`. Those
  /// that closed the root now stand above that part.
  /// @param shift where the tape of `added` starts in the root
  void append_part(const ValueComments& added, std::size_t shift, std::size_t value) {
    for (std::size_t i = notes_.size(); i-- != 0 && closes_root(notes_[i]);) {
      notes_[i].at = notes_[i].node = value;
      notes_[i].place = CommentPlace::above;
    }
    for (const Note& note : added.notes_)
      add_at(note.node + shift, note.at + shift, note.place, added.text_of(note), note.origin);
  }

  /// Adds the comments of `older`, on the same root, except where this has one in the same place.
  void add_missing(const ValueComments& older) {
    ValueComments both = *this;
    for (const Note& note : older.notes_) {
      const bool has_any_side = note.origin.kind == CommentOrigin::json_line;
      bool is_replaced = false;
      for (const Note* own = first_from(note.node); own != notes_.end() && own->at <= note.at;
           ++own)
        is_replaced =
            is_replaced || (own->node == note.node && (has_any_side || own->place == note.place));
      if (!is_replaced)
        both.add_at(note.node, note.at, note.place, older.text_of(note), note.origin);
    }
    *this = both;
    finish();
  }

  /// Visits the comments in one place of `item`.
  void for_each(ValueRef root, ValueRef item, CommentPlace place, Visitor visit) const {
    const std::size_t node = TapeOrigin(root).offset_of(item);
    const std::size_t last = place == CommentPlace::closing ? node + item.byte_size() : node;
    for (const Note* note = first_from(node); note != notes_.end() && note->at <= last; ++note)
      if (note->node == node && note->place == place) visit(text_of(*note), note->origin);
  }

  /// Returns whether a comment stands between the brackets of `item`.
  [[nodiscard]] bool are_inside(ValueRef root, ValueRef item) const {
    const std::size_t node = TapeOrigin(root).offset_of(item);
    const std::size_t end = node + item.byte_size();
    for (const Note* note = first_from(node); note != notes_.end() && note->at <= end; ++note)
      if (note->node == node ? note->place >= CommentPlace::opening
                             : note->node > node && note->node < end)
        return true;
    return false;
  }

  /// Returns the comments on `before`, a part of `root`, for the value `after` that replaces it.
  [[nodiscard]] ValueComments moved_to(ValueRef root, ValueRef before, ValueRef after) const {
    ValueComments out;
    out.code = code;
    Move{*this, root, out, after}.follow(before, after);
    out.finish();
    return out;
  }

  /// Like `moved_to`, for a copy of `root` whose parts have kept their order. Only the part
  /// `replaced` has another value, and only `removed` is gone. Either may be null.
  [[nodiscard]] ValueComments kept_in(ValueRef root, ValueRef copy, ValueRef replaced = {},
                                      ValueRef removed = {}) const {
    ValueComments out;
    out.code = code;
    Move{*this, root, out, copy, /*keeps_order=*/true, replaced, removed}.follow(root, copy);
    out.finish();
    return out;
  }

 private:
  struct Note {
    std::size_t at;
    std::size_t node;
    /// The part of `texts_`.
    std::size_t begin;
    std::size_t size;
    CommentPlace place;
    CommentOrigin origin;
  };

  /// Finds the item of each comment in a new value. A member is found by its key. An element is
  /// found by its content, or by its index if the list has kept its length. If an item is gone, so
  /// are its comments.
  struct Move {
    const ValueComments& from;
    ValueRef from_root;
    ValueComments& to;
    ValueRef to_root;
    /// See `kept_in`.
    bool keeps_order = false;
    ValueRef replaced{};
    ValueRef removed{};

    void copy(ValueRef item, CommentPlace place, ValueRef target, CommentPlace new_place) const {
      from.for_each(from_root, item, place, [&](std::string_view text, CommentOrigin origin) {
        if (origin.kind == CommentOrigin::native_line && !item.is_copy_of(target))
          origin.kind = CommentOrigin::native;
        to.add(to_root, target, new_place, text, origin);
      });
    }

    void follow(ValueRef before, ValueRef after) const {
      if (before == replaced) return Move{from, from_root, to, to_root}.follow(before, after);
      for (const CommentPlace place : {CommentPlace::above, CommentPlace::after})
        copy(before, place, after, place);
      if (!from.are_inside(from_root, before)) return;
      // An expression may still contain the items, as a call of `merge` does.
      if (after.is_expression()) return gather(before, after);
      // One object has become a list of blocks.
      if (before.is_object() && !after.elements().empty()) after = after.elements().front();
      if (before.tag() != after.tag()) return;
      for (const CommentPlace place : {CommentPlace::opening, CommentPlace::closing})
        copy(before, place, after, place);
      keeps_order ? follow_in_order(before, after) : follow_by_content(before, after);
    }

    void gather(ValueRef compound, ValueRef target) const {
      copy(compound, CommentPlace::opening, target, CommentPlace::above);
      for (const ValueRef part : compound.parts()) {
        if (part == removed) continue;
        for (const CommentPlace place : {CommentPlace::above, CommentPlace::after})
          copy(part, place, target, CommentPlace::above);
        gather(part, target);
      }
      copy(compound, CommentPlace::closing, target, CommentPlace::above);
    }

    void follow_in_order(ValueRef before, ValueRef after) const {
      const PlainArray<ValueRef> now = values_in(after);
      const ValueRef* next = now.begin();
      for (const ValueRef value : values_in(before))
        if (value != removed && next != now.end()) follow(value, *next++);
    }

    void follow_by_content(ValueRef before, ValueRef after) const {
      StringArena strings;
      const PlainArray<ValueRef> old = values_in(before);
      const PlainArray<ValueRef> now = values_in(after);
      const PlainArray<std::size_t> pairs =
          predecessors(keys_in(before, strings), keys_in(after, strings), before.is_list());
      for (std::size_t j = 0; j < now.size(); ++j)
        if (pairs[j] != no_predecessor) follow(old[pairs[j]], now[j]);
    }
  };

  /// Returns the elements of a list, or the values of an object's members.
  static PlainArray<ValueRef> values_in(ValueRef compound) {
    PlainArray<ValueRef> values;
    for (const MemberRef member : compound.members()) values.push_back(member.value);
    for (const ValueRef element : compound.elements()) values.push_back(element);
    return values;
  }

  /// Returns what identifies each of `values_in(compound)`.
  static PlainArray<std::string_view> keys_in(ValueRef compound, StringArena& strings) {
    PlainArray<std::string_view> keys;
    for (const MemberRef member : compound.members()) keys.push_back(unmarked_text(member.key));
    for (const ValueRef element : compound.elements())
      keys.push_back(strings.keep(content_key(element)));
    return keys;
  }

  static bool closes_root(const Note& note) noexcept {
    return note.node == 0 && note.place == CommentPlace::closing;
  }

  [[nodiscard]] std::string_view text_of(const Note& note) const noexcept {
    return {texts_.data() + note.begin, note.size};
  }

  /// Returns the first note whose `at` is at least `offset`.
  [[nodiscard]] const Note* first_from(std::size_t offset) const noexcept {
    const Note* first = notes_.begin();
    for (const Note* end = notes_.end(); first != end;) {
      const Note* const middle = first + (end - first) / 2;
      if (middle->at < offset) {
        first = middle + 1;
      } else {
        end = middle;
      }
    }
    return first;
  }

  /// Sorted by `at`.
  PlainArray<Note> notes_{};
  std::string texts_{};
};

/// Returns the functions for the comments that `comments` holds, or null if it is empty.
inline const CommentCode* code_of(const Opaque& comments) noexcept {
  const auto* const own = comments.get<ValueComments>();
  return own == nullptr ? nullptr : own->code;
}

}  // namespace tfpp::detail
