// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>
#include <tfpp/impl/files/load/reload.hpp>
#include <tfpp/impl/files/rewrite/hcl_editor.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// One line of the comments on a block, an argument or a part of one.
struct HclCommentLine {
  /// The line as the writer spells it, so that `#x` and `// x` are equal.
  std::string text{};
  /// In a body, `closing` is the place of every comment that stands alone.
  CommentPlace place = CommentPlace::above;
  CommentRef comment{};
  /// For a comment that stands alone, identifies the item that follows it.
  std::string next_item{};
  /// For an old line, its `#`, `//` or `/* */` comment in the text.
  TextSpan span{};
};
using HclCommentLines = std::vector<HclCommentLine>;

/// Updates the comments of one item line by line.
class HclCommentRewriter {
 public:
  /// Where the new comments of an item go.
  struct Anchors {
    /// The item, with its comma.
    TextSpan item{};
    /// Its brackets, if it has any.
    TextSpan brackets{};
  };

  HclCommentRewriter(const Reloaded& before, HclEditor& editor, HclValueWriter& writer)
      : before_(before), editor_(editor), writer_(writer) {}

  /// Appends the lines of a comment of the new document.
  void add_new(HclCommentLines& out, CommentRef comment, CommentPlace place) {
    CommentLines lines;
    lines.add_item(comment);
    for (const CommentLines::Line& line : lines.lines()) {
      writer_.enter({}, 0);
      writer_.write_comment_line(line);
      out.push_back({std::string(writer_.take()), place, comment});
    }
  }

  /// Appends the lines of a comment of the text.
  void add_old(HclCommentLines& out, CommentRef comment, CommentPlace place) {
    std::size_t line = out.size();
    add_new(out, comment, place);
    std::string text;
    for (TextSpan rest = before_.places.of(before_.document, comment).whole; line < out.size();) {
      const TextSpan span = find_comment(editor_.text(), rest);
      read_comment_text(text, editor_.text(), span);
      const auto breaks = static_cast<std::size_t>(std::ranges::count(text, '\n'));
      for (const std::size_t last = span.end == rest.end ? out.size() - 1 : line + breaks;
           line <= last; ++line)
        out[line].span = span;
      rest.begin = span.end;
    }
  }

  static bool are_same(const HclCommentLines& old, const HclCommentLines& now) {
    return std::ranges::equal(old, now, is_same);
  }

  /// Turns the lines `old` into `now`, but does not insert new comments in the place `closing`.
  /// Returns, for each new line, the old one that it is or that it joins.
  Matches update(const HclCommentLines& old, const HclCommentLines& now, const Anchors& anchors) {
    Matches matches = keep_or_remove(old, now);
    const Matches kept = matches;
    std::vector<std::size_t> offsets(now.size());
    // A new line goes above the next line of its comment, or else below the previous one.
    for (std::size_t j = now.size(); j-- > 1;) {
      if (matches[j - 1] != unmatched || !can_join(now[j - 1], now[j], old, matches[j])) continue;
      offsets[j - 1] = editor_.line_begin(old[matches[j - 1] = matches[j]].span.begin);
    }
    for (std::size_t j = 1; j < now.size(); ++j) {
      if (matches[j] != unmatched || !can_join(now[j], now[j - 1], old, matches[j - 1])) continue;
      offsets[j] = editor_.next_line(old[matches[j] = matches[j - 1]].span.end);
    }
    std::vector<std::size_t> full_lines;
    for (const std::uint32_t i : kept)
      if (i != unmatched && !editor_.starts_line(old[i].span.begin))
        full_lines.push_back(editor_.line_begin(old[i].span.begin));
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (kept[j] != unmatched) continue;
      if (matches[j] != unmatched) {
        editor_.insert_lines(offsets[j], now[j].text + '\n',
                             editor_.indentation(old[matches[j]].span.begin));
      } else if (now[j].place != CommentPlace::closing) {
        insert(now[j], anchors, full_lines);
      }
    }
    return matches;
  }

 private:
  /// Returns whether the place of `old` is one for `now`.
  static bool has_same_place(const HclCommentLine& old, const HclCommentLine& now) {
    if (old.place == now.place || now.comment.origin().kind >= CommentOrigin::json) return true;
    // No call of the builder puts a comment in these places, so a program has it above the item.
    const bool has_no_call =
        (old.place == CommentPlace::opening && !old.comment.path().empty()) ||
        old.comment.origin().kind == CommentOrigin::native_line ||
        (old.place == CommentPlace::after && has_line_break(old.comment.text()));
    return has_no_call && now.place == CommentPlace::above &&
           now.comment.origin().kind == CommentOrigin::program;
  }
  static bool is_same(const HclCommentLine& old, const HclCommentLine& now) {
    return old.text == now.text && has_same_place(old, now);
  }

  /// Returns whether `line` can stand next to `neighbor`, which is the old line `match`.
  [[nodiscard]] bool can_join(const HclCommentLine& line, const HclCommentLine& neighbor,
                              const HclCommentLines& old, std::uint32_t match) const {
    if (match == unmatched || line.place != neighbor.place) return false;
    const bool stands_alone = line.comment.attachment() == Attachment::none ||
                              neighbor.comment.attachment() == Attachment::none;
    return (!stands_alone || line.comment == neighbor.comment) &&
           editor_.starts_line(old[match].span.begin) && editor_.ends_line(old[match].span.end);
  }

  /// Keeps, rewords or removes each old comment. Returns the old line of each new one.
  Matches keep_or_remove(const HclCommentLines& old, const HclCommentLines& now) {
    Matches matches = Alignment::align(old.size(), now.size(), [&](std::size_t i, std::size_t j) {
      return is_same(old[i], now[j]);
    });
    Matches successors(old.size(), unmatched);
    for (std::uint32_t j = 0; j < now.size(); ++j)
      if (matches[j] != unmatched) successors[matches[j]] = j;
    // The lines of one `/* */` stay or go together.
    for (std::size_t first = 0, end = 0; first < old.size(); first = end) {
      const TextSpan span = old[first].span;
      const std::uint32_t j = successors[first];
      bool stays = j != unmatched;
      for (; end < old.size() && old[end].span.begin == span.begin; ++end)
        stays = stays && successors[end] == j + (end - first) &&
                is_same(old[end], now[successors[end]]);
      if (stays) continue;
      const bool is_reworded = j != unmatched && has_same_place(old[first], now[j]) &&
                               old[first].next_item == now[j].next_item &&
                               editor_.is_last_on_line(span.end);
      is_reworded ? editor_.replace(span, now[j].text) : editor_.remove(span);
      for (std::size_t i = is_reworded ? first + 1 : first; i < end; ++i)
        if (successors[i] != unmatched) matches[successors[i]] = unmatched;
    }
    return matches;
  }

  /// Inserts a line in its place, or above the item if there is no room.
  /// @param full_lines the starts of the lines that end in a comment
  void insert(const HclCommentLine& line, const Anchors& anchors,
              std::vector<std::size_t>& full_lines) {
    const bool follows_bracket =
        line.place == CommentPlace::opening && editor_.ends_line(anchors.brackets.begin + 1);
    const std::size_t end = follows_bracket ? anchors.brackets.begin + 1 : anchors.item.end;
    const std::size_t start = editor_.line_begin(end);
    if (line.place == CommentPlace::above || std::ranges::count(full_lines, start) != 0 ||
        !editor_.ends_line(end)) {
      return editor_.insert_above(anchors.item.begin, line.text + '\n');
    }
    full_lines.push_back(start);
    editor_.replace({end, end}, ' ' + line.text, /*realigns=*/true);
  }

  const Reloaded& before_;
  HclEditor& editor_;
  HclValueWriter& writer_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
