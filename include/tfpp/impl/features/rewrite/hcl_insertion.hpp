// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/features/rewrite/block_spacing.hpp>
#include <tfpp/impl/features/rewrite/hcl_editor.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Places the new items of one body in native syntax. The caller passes all items in the order of
/// the document, after it has removed the old ones that are gone.
///
/// A new argument goes below all the arguments that precede it in the document. A new block or
/// comment goes below all the items that precede it.
class HclInsertion {
 public:
  struct OldItem {
    Tag tag = Tag::argument;
    /// With the comments above it.
    TextSpan span{};
    bool is_kept = false;
  };

  /// @param start where a first item goes
  HclInsertion(HclEditor& editor, std::vector<OldItem> old, std::size_t start, bool is_file,
               const BlockSpacing& spacing)
      : editor_(editor),
        old_(std::move(old)),
        is_file_(is_file),
        spacing_(spacing),
        any_{start},
        argument_{start} {}

  /// Passes the old item `index`, which stays.
  void pass(std::size_t index) {
    const OldItem& item = old_[index];
    const Cursor below{editor_.next_line(item.span.end), item.tag, index + 1};
    if (below.at > any_.at && editor_.ends_line(item.span.end))
      any_ = after_final_blank_line(below);
    if (item.tag == Tag::argument && below.at > argument_.at) argument_ = below;
    if (item.tag == Tag::comment && is_file_) argument_ = any_;
  }

  /// @param lines the text of `item`, in the file's style
  /// @param limit the offset that it must not pass
  void add(ItemRef item, std::string lines, std::size_t limit) {
    Cursor cursor = cursor_for(item);
    if (limit < cursor.at) cursor = {limit};
    added_.push_back({cursor, item.tag(), std::move(lines)});
  }

  /// Inserts the items, and the blank lines around them.
  void finish() {
    std::ranges::stable_sort(
        added_, [](const NewItem& a, const NewItem& b) { return a.cursor.at < b.cursor.at; });
    for (auto item = added_.begin(); item != added_.end();) {
      const std::string blank_line = editor_.styled("\n", {});
      const std::size_t at = item->cursor.at;
      Tag previous = item->cursor.previous;
      std::string lines;
      for (; item != added_.end() && item->cursor.at == at; ++item) {
        if (previous != Tag::null && spacing_.separates(previous, item->tag)) lines += blank_line;
        lines += item->lines;
        previous = item->tag;
      }
      const std::string_view next = editor_.line_kept_from(at);
      const Tag below = opens_block(next) ? Tag::block : Tag::argument;
      if (!next.empty() && next[0] != '}' && spacing_.separates(previous, below))
        lines += blank_line;
      editor_.insert_verbatim(at, std::move(lines));
    }
  }

 private:
  /// The line before which the next new item goes.
  struct Cursor {
    std::size_t at = 0;
    /// The kind of item above it, or null if no blank line is needed after that.
    Tag previous = Tag::null;
    /// The index of the old item below it.
    std::size_t next = 0;
  };

  struct NewItem {
    Cursor cursor{};
    Tag tag = Tag::argument;
    std::string lines{};
  };

  Cursor cursor_for(ItemRef item) {
    const Tag tag = item.tag();
    if (tag == Tag::comment || replace_removed(any_, tag)) return any_;
    if (tag == Tag::block) return beside_touching_blocks(any_);
    if (replace_removed(argument_, tag)) return argument_;
    const std::size_t at = editor_.quietest_place(argument_.at, item.name().size());
    if (at != argument_.at) argument_ = {at, Tag::null, argument_.next};
    return argument_;
  }

  /// A new item takes the place of a removed one of its kind, and so keeps the blank lines above
  /// that. Returns whether there is one at `cursor`.
  bool replace_removed(Cursor& cursor, Tag tag) const {
    if (cursor.next >= old_.size() || old_[cursor.next].is_kept || old_[cursor.next].tag != tag)
      return false;
    const std::size_t at = editor_.line_begin(old_[cursor.next].span.begin);
    if (at > cursor.at) cursor = {at, Tag::null, cursor.next};
    return true;
  }

  /// If blocks touch, a new first one goes below the blank line that follows the arguments.
  [[nodiscard]] Cursor beside_touching_blocks(const Cursor& cursor) const {
    if (cursor.previous != Tag::argument || cursor.next >= old_.size() ||
        spacing_.separates(Tag::block, Tag::block))
      return cursor;
    const OldItem& next = old_[cursor.next];
    if (next.tag != Tag::block || !next.is_kept) return cursor;
    return {editor_.line_begin(next.span.begin), Tag::null, cursor.next};
  }

  /// If the file ends with a blank line, a new last item goes below that line.
  [[nodiscard]] Cursor after_final_blank_line(const Cursor& cursor) const {
    const std::string_view rest = editor_.text().substr(cursor.at);
    if (cursor.previous != Tag::block || (rest != "\n" && rest != "\r\n")) return cursor;
    return {editor_.text().size(), Tag::null, cursor.next};
  }

  HclEditor& editor_;
  std::vector<OldItem> old_;
  bool is_file_;
  BlockSpacing spacing_;
  Cursor any_;
  Cursor argument_;
  std::vector<NewItem> added_{};
};

}  // namespace tfpp::detail
