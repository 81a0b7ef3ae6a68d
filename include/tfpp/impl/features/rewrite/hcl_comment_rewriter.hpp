// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>
#include <tfpp/impl/features/rewrite/block_comment.hpp>
#include <tfpp/impl/features/rewrite/hcl_editor.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/load/reload.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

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

  /// Makes two lines the same if they differ only in the spaces at their ends.
  void ignore_final_spaces() noexcept { ignores_final_spaces_ = true; }

  /// Appends the lines of a comment of the new document.
  void add_new(HclCommentLines& out, CommentRef comment, CommentPlace place) {
    CommentLines lines;
    lines.add_item(comment);
    for (const CommentLines::Line& line : lines.lines()) {
      writer_.enter({}, 0);
      writer_.write_comment_line(line);
      const std::string_view text = writer_.take();
      out.push_back(
          {std::string(ignores_final_spaces_ ? without_outer_space(text) : text), place, comment});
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
    split_comments(old, matches, offsets);
    std::vector<std::size_t> full_lines;
    for (const std::uint32_t i : kept)
      if (i != unmatched && !editor_.starts_line(old[i].span.begin))
        full_lines.push_back(editor_.line_begin(old[i].span.begin));
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (kept[j] != unmatched) continue;
      if (matches[j] != unmatched) {
        editor_.insert_lines(offsets[j], in_style_of(old, old[matches[j]], now[j]) + '\n',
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

  static bool has_same_comment(const HclCommentLine& old, const HclCommentLine& now) {
    return !old.comment.value() && !now.comment.value() && old.comment.text() == now.comment.text();
  }

  /// Returns whether no blank line or item separates two consecutive lines.
  static bool are_one_comment(const HclCommentLine& a, const HclCommentLine& b) {
    const bool stands_alone =
        a.comment.attachment() == Attachment::none || b.comment.attachment() == Attachment::none;
    return a.place == b.place && (!stands_alone || a.comment == b.comment);
  }

  /// Returns whether `line` can stand next to `neighbor`, which is the old line `match`.
  [[nodiscard]] bool can_join(const HclCommentLine& line, const HclCommentLine& neighbor,
                              const HclCommentLines& old, std::uint32_t match) const {
    return match != unmatched && are_one_comment(line, neighbor) &&
           editor_.starts_line(old[match].span.begin) && editor_.ends_line(old[match].span.end);
  }

  /// Puts the new lines that stand between two lines of one old comment there, whichever comment of
  /// the document they belong to.
  void split_comments(const HclCommentLines& old, Matches& matches,
                      std::vector<std::size_t>& offsets) const {
    for (std::size_t first = 1, end = 1; first < matches.size(); first = ++end) {
      while (end < matches.size() && matches[end] == unmatched) ++end;
      if (end == first || end == matches.size() || matches[first - 1] == unmatched) continue;
      const HclCommentLine& above = old[matches[first - 1]];
      const HclCommentLine& below = old[matches[end]];
      if (above.comment != below.comment || above.span.begin == below.span.begin ||
          above.comment.attachment() != Attachment::none || !editor_.starts_line(below.span.begin))
        continue;
      for (std::size_t j = first; j < end; ++j) {
        matches[j] = matches[end];
        offsets[j] = editor_.line_begin(below.span.begin);
      }
    }
  }

  /// Spells a line that joins `neighbor`. It gets `//` if the lines around it have that.
  [[nodiscard]] std::string in_style_of(const HclCommentLines& old, const HclCommentLine& neighbor,
                                        const HclCommentLine& line) const {
    const auto is_other = [&](std::ptrdiff_t step) {
      const std::ptrdiff_t at = &neighbor - old.data() + step;
      if (at < 0 || at >= std::ssize(old)) return false;
      const HclCommentLine& other = old[static_cast<std::size_t>(at)];
      return other.comment == neighbor.comment && !other.span.in(editor_.text()).starts_with("//");
    };
    if (is_other(-1) || is_other(1)) return line.text;
    return with_marker_of(neighbor.span.in(editor_.text()), line.text);
  }

  /// Headings share lines such as `####`, so a line that stands alone is the same only as a part of
  /// the same comment, or above the same item.
  static Matches match_lines(const HclCommentLines& old, const HclCommentLines& now) {
    const auto has_same_item = [&](std::size_t i, std::size_t j) {
      return old[i].next_item == now[j].next_item && is_same(old[i], now[j]);
    };
    const auto is_in_same_comment = [&](std::size_t i, std::size_t j) {
      return is_same(old[i], now[j]) && has_same_comment(old[i], now[j]);
    };
    Matches matches = Alignment::common(old.size(), now.size(), [&](std::size_t i, std::size_t j) {
      return has_same_item(i, j) && (old[i].next_item.empty() || is_in_same_comment(i, j));
    });
    Alignment::add_common(old.size(), matches, is_in_same_comment);
    Alignment::add_common(old.size(), matches, has_same_item);
    Alignment::pair_by_position(old.size(), matches, {});
    return matches;
  }

  /// Keeps, rewords or removes each old comment. Returns the old line of each new one.
  Matches keep_or_remove(const HclCommentLines& old, const HclCommentLines& now) {
    Matches matches = match_lines(old, now);
    Matches successors(old.size(), unmatched);
    for (std::uint32_t j = 0; j < now.size(); ++j)
      if (matches[j] != unmatched) successors[matches[j]] = j;
    // The lines of one `/* */` stay or go together.
    for (std::size_t first = 0, end = 0; first < old.size(); first = end) {
      const TextSpan span = old[first].span;
      std::uint32_t j = successors[first];
      // A pair by position may be of two comments far apart.
      bool stays = j != unmatched && (old[first].next_item == now[j].next_item ||
                                      has_same_comment(old[first], now[j]));
      for (; end < old.size() && old[end].span.begin == span.begin; ++end) {
        stays = stays && successors[end] == j + (end - first) &&
                is_same(old[end], now[successors[end]]);
        j = (std::min)(j, successors[end]);
      }
      if (stays) continue;
      const bool is_reworded = j != unmatched && has_same_place(old[first], now[j]) &&
                               old[first].next_item == now[j].next_item;
      if (is_reworded && reword_block_comment(old, {first, end}, now, j, matches)) continue;
      for (std::size_t i = first; i < end; ++i)
        if (successors[i] != unmatched) matches[successors[i]] = unmatched;
      if (is_reworded && editor_.is_last_on_line(span.end)) {
        editor_.replace(span, with_marker_of(span.in(editor_.text()), now[j].text));
        matches[j] = static_cast<std::uint32_t>(first);
      } else {
        editor_.remove(span);
      }
    }
    return matches;
  }

  /// Gives a `/* */` its new lines. Returns false for any other comment, or if it cannot hold them.
  /// @param lines the indices of its old lines
  /// @param first the index of the new line that replaces its first
  bool reword_block_comment(const HclCommentLines& old, TextSpan lines, const HclCommentLines& now,
                            std::size_t first, Matches& matches) {
    const TextSpan span = old[lines.begin].span;
    const std::string_view source = span.in(editor_.text());
    if (!source.starts_with("/*")) return false;
    std::size_t end = first + 1;
    for (std::size_t j = end; j < now.size() && now[j].place == now[first].place; ++j) {
      const bool is_added = matches[j] == unmatched;
      if (is_added ? !are_one_comment(now[j], now[j - 1]) : matches[j] >= lines.end) break;
      if (!is_added || has_line_break(source)) end = j + 1;
    }
    std::vector<std::string_view> texts;
    for (std::size_t j = first; j < end; ++j) {
      const std::string_view line = now[j].text;
      if (line.starts_with(value_comment_marker)) return false;
      texts.push_back(line.substr(line.starts_with("# ") ? 2 : 1));
    }
    const std::optional<std::string> reworded = with_block_comment_lines(source, texts);
    if (!reworded) return false;
    editor_.replace_verbatim(span, *reworded, /*realigns=*/false);
    for (std::size_t j = first; j < end; ++j) matches[j] = static_cast<std::uint32_t>(lines.begin);
    return true;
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
  bool ignores_final_spaces_ = false;
};

}  // namespace tfpp::detail
