// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/rewrite/text_changes.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Collects edits to a text in native syntax, in terms of its lines. New text follows the file's
/// indentation and line endings, and the lines around an edit are aligned again.
class HclEditor {
 public:
  explicit HclEditor(std::string_view text) : text_(text) {
    const std::size_t first = text.find('\n');
    style_.adds_carriage_returns = first != npos && text.substr(0, first).ends_with('\r');
    for (std::string_view rest = text; !rest.empty();) {
      const std::string_view line = take_line(rest);
      if (text::identifier_length(line) == 0 || !without_outer_space(line).ends_with('{')) continue;
      const std::string_view indent = rest.substr(0, rest.find_first_not_of(" \t"));
      if (indent.empty() || ends_line(text.size() - rest.size())) continue;
      style_.indent = indent;
      break;
    }
  }

  [[nodiscard]] std::string_view text() const noexcept { return text_; }

  [[nodiscard]] std::size_t line_begin(std::size_t at) const noexcept {
    const std::size_t before = text_.substr(0, at).rfind('\n');
    return before == npos ? text::byte_order_mark_length(text_) : before + 1;
  }
  [[nodiscard]] std::string_view indentation(std::size_t at) const noexcept {
    const std::string_view line = text_.substr(line_begin(at));
    return line.substr(0, line.find_first_not_of(" \t"));
  }
  /// Returns the indentation for the contents of a bracket on the line of `at`.
  [[nodiscard]] std::string inner_indentation(std::size_t at) const {
    return joined({indentation(at), style_.indent});
  }

  [[nodiscard]] bool starts_line(std::size_t at) const noexcept {
    const std::size_t begin = text_.substr(0, at).find_last_not_of(" \t") + 1;
    return begin <= text::byte_order_mark_length(text_) || text_[begin - 1] == '\n';
  }
  /// Returns the offset of the next token on the line, or of the line's end. Skips block comments.
  [[nodiscard]] std::size_t next_on_line(std::size_t at) const noexcept {
    while (true) {
      at = (std::min)(text_.find_first_not_of(" \t\r", at), text_.size());
      if (text_.substr(at, 2) != "/*") return at;
      at = find_comment(text_, {at, text_.size()}).end;
    }
  }
  /// Returns whether only comments follow `at` on its line.
  [[nodiscard]] bool ends_line(std::size_t at) const noexcept {
    const std::string_view rest = text_.substr(next_on_line(at));
    return rest.empty() || rest[0] == '\n' || rest[0] == '#' || rest.starts_with("//");
  }
  /// Returns whether not even a comment follows `at` on its line.
  [[nodiscard]] bool is_last_on_line(std::size_t at) const noexcept {
    const std::size_t next = text_.find_first_not_of(" \t\r", at);
    return next == npos || text_[next] == '\n';
  }
  /// Returns the start of the next line. `ends_line(at)` must be true.
  [[nodiscard]] std::size_t next_line(std::size_t at) const noexcept {
    return (std::min)(text_.find('\n', next_on_line(at)), text_.size() - 1) + 1;
  }

  /// Formats whole lines with the file's indentation and line endings.
  std::string styled(std::string_view piece, std::string_view margin) {
    LineStyle style = style_;
    style.margin = margin;
    std::string out;
    spacing_.format(piece, out, style);
    return out;
  }

  /// Replaces part of a line with formatted text.
  /// @param realigns whether to align the neighbors even in a file that is not formatted
  void replace(TextSpan span, std::string_view piece, bool realigns = false) {
    std::string text(piece);
    if (has_line_break(piece))
      text = styled(piece, indentation(span.begin)).substr(indentation(span.begin).size());
    replace_verbatim(span, std::move(text), realigns);
  }
  void replace_verbatim(TextSpan span, std::string text, bool realigns) {
    changes_.replace(span.begin, span.end, std::move(text), realigns ? Rank::item : Rank::in_place);
  }
  /// Inserts a comma before any lines that are inserted at the same offset.
  void insert_comma(std::size_t at) { changes_.insert(at, ",", Rank::closing); }

  /// Inserts whole lines at the start of a line.
  void insert_lines(std::size_t at, std::string_view lines, std::string_view margin) {
    const bool lacks_line_break =
        at == text_.size() && !starts_line(at) && !std::exchange(has_final_line_break_, true);
    changes_.insert(at, styled(joined({lacks_line_break ? "\n" : "", lines}), margin));
  }

  /// Inserts whole lines directly above the line of `at`, below any others that are inserted there.
  void insert_above(std::size_t at, std::string_view lines) {
    changes_.insert(line_begin(at), styled(lines, indentation(at)), Rank::opening);
  }

  /// Removes a span, and its lines if nothing else is on them.
  void remove(TextSpan span) {
    const std::size_t next = (std::min)(text_.find_first_not_of(" \t\r", span.end), text_.size());
    if (!starts_line(span.begin))
      return changes_.replace(text_.find_last_not_of(" \t", span.begin - 1) + 1, span.end, {});
    if (next != text_.size() && text_[next] != '\n') return changes_.replace(span.begin, next, {});
    remove_lines(span);
  }
  /// Removes the lines of a span, including a comment at their end.
  void remove_lines(TextSpan span) {
    removed_.push_back(
        {starts_line(span.begin) ? line_begin(span.begin) : span.begin, next_line(span.end)});
  }

  /// Removes an element of a list or object, which may share its lines with others.
  void remove_element(TextSpan span) {
    if (starts_line(span.begin) && ends_line(span.end)) return remove_lines(span);
    changes_.replace(span.begin, text_.find_first_not_of(" \t", span.end), {});
  }

  void write(Output& out) {
    apply_removals();
    if (changes_.empty()) return changes_.write(text_, out);
    StringOutput edited(text_.size());
    PlainArray<std::size_t> touched;
    changes_.write(text_, edited, &touched);
    std::string aligned;
    spacing_.format(text_, aligned);
    // A formatted file stays formatted. In any other, only the lines around the edits may change.
    if (std::exchange(aligned, {}) == text_) {
      spacing_.format(edited.view(), aligned);
    } else {
      spacing_.realign(edited.view(), aligned, touched);
    }
    out.append(aligned);
  }

 private:
  using Rank = TextChanges::Rank;
  static constexpr std::size_t npos = std::string_view::npos;

  /// Removes each run of lines, together with the blank lines that would no longer separate
  /// anything.
  void apply_removals() {
    constexpr std::string_view space = " \t\r\n";
    sort(removed_, [](const TextSpan& a, const TextSpan& b) { return a.begin < b.begin; });
    for (std::size_t i = 0; i < removed_.size();) {
      TextSpan run = removed_[i];
      for (; i < removed_.size() && removed_[i].begin <= text_.find_first_not_of(space, run.end);
           ++i)
        run.end = (std::max)(run.end, removed_[i].end);
      const std::size_t before = text_.substr(0, run.begin).find_last_not_of(space);
      const std::size_t after = text_.find_first_not_of(space, run.end);
      const std::size_t first =
          before == npos ? 0 : (std::min)(run.begin - 1, text_.find('\n', before)) + 1;
      const std::size_t last = after == npos ? text_.size() : line_begin(after);
      if (before == npos || text_[before] == '{') {
        run.end = last;
      } else if (after == npos || text_[after] == '}' || last != run.end) {
        run.begin = first;
      }
      changes_.replace(run.begin, run.end, {});
    }
  }

  std::string_view text_;
  LineStyle style_{};
  Spacing spacing_{};
  TextChanges changes_{};
  PlainArray<TextSpan> removed_{};

  bool has_final_line_break_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
