// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/features/rewrite/text_changes.hpp>
#include <tfpp/impl/language/hcl/outline.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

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

  /// Returns whether the line of `span` fits `width`, but would not with `piece` in its place.
  /// Of what follows, only commas and closing brackets count. A width of 0 is no limit.
  [[nodiscard]] bool outgrows(TextSpan span, std::string_view piece, std::size_t width) const {
    // A longer line did not fit, so this need not find its start.
    const std::size_t reach = 4 * width;
    const std::string_view before =
        TextSpan{span.begin - (std::min)(span.begin, reach), span.begin}.in(text_);
    const std::size_t start = column_count(before.substr(before.rfind('\n') + 1));
    const std::string_view after = text_.substr(span.end, reach);
    const std::size_t around = start + (std::min)(after.find_first_not_of(",)]}"), after.size());
    const std::string_view old = span.in(text_);
    return !has_line_break(old) && around + column_count(old) <= width &&
           around + column_count(piece) > width;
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
    insert_verbatim(at, styled(lines, margin));
  }
  /// Like `insert_lines`, for lines that have the file's style already.
  void insert_verbatim(std::size_t at, std::string lines) {
    if (at == text_.size() && !starts_line(at) && !std::exchange(has_final_line_break_, true))
      lines.insert(0, styled("\n", {}));
    insertions_.insert(at);
    changes_.insert(at, std::move(lines));
  }

  /// Returns the offset for a new argument or member that belongs at the line start `at`. Between
  /// two groups, it joins the second if only that spares their lines a new alignment.
  [[nodiscard]] std::size_t quietest_place(std::size_t at, std::size_t name_width) const {
    const std::size_t next = text_.find_first_not_of(space, at);
    if (at == 0 || next == npos || line_begin(next) == at || removed_.contains(line_begin(next)))
      return at;
    const std::size_t above = aligned_width_at(line_begin(at - 1));
    const std::size_t below = aligned_width_at(line_begin(next));
    return above != 0 && name_width > above && name_width <= below ? line_begin(next) : at;
  }

  /// Returns the line that will follow those inserted at `at`, once the removed ones are gone.
  [[nodiscard]] std::string_view line_kept_from(std::size_t at) const {
    if (auto next = removed_.upper_bound(at); next != removed_.begin())
      at = (std::max)(at, take_joined_runs(--next).end);
    std::string_view rest = text_.substr(at);
    return without_outer_space(take_line(rest));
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
    std::size_t& end = removed_[starts_line(span.begin) ? line_begin(span.begin) : span.begin];
    end = (std::max)(end, next_line(span.end));
  }

  /// Removes the lines of a span, and returns them with the changes that `edit` makes to them.
  std::string cut_lines(TextSpan span, FunctionRef<void()> edit) {
    const std::size_t first = changes_.size();
    Runs removed = std::exchange(removed_, {});
    std::set<std::size_t> insertions = std::exchange(insertions_, {});
    edit();
    apply_removals();
    removed_ = std::move(removed);
    insertions_ = std::move(insertions);
    std::string lines = changes_.take(first, text_, {line_begin(span.begin), next_line(span.end)});
    if (!lines.ends_with('\n')) lines += styled("\n", {});
    remove_lines(span);
    return lines;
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

  /// The end of each run of lines, by its start.
  using Runs = std::map<std::size_t, std::size_t>;
  static constexpr std::string_view space = " \t\r\n";

  /// Returns the room for the name in a line `name = value`, or 0 for any other line. It has no
  /// limit if the line opens a bracket, because such a line is not aligned.
  [[nodiscard]] std::size_t aligned_width_at(std::size_t begin) const noexcept {
    std::string_view rest = text_.substr(begin);
    const std::string_view line = without_outer_space(take_line(rest));
    const std::size_t name = text::identifier_length(line);
    const std::size_t equals = line.find_first_not_of(' ', name);
    if (name == 0 || equals == npos || line[equals] != '=') return 0;
    return std::string_view("{[(").find(line.back()) == npos ? equals - 1 : npos;
  }

  /// Joins the run at `next` with the later ones that only blank lines separate from it, and moves
  /// `next` past them.
  TextSpan take_joined_runs(Runs::const_iterator& next) const {
    TextSpan run{next->first, next->second};
    for (; next != removed_.end() && next->first <= text_.find_first_not_of(space, run.end); ++next)
      run.end = (std::max)(run.end, next->second);
    return run;
  }

  void apply_removals() {
    for (auto next = removed_.cbegin(); next != removed_.cend();) {
      const TextSpan run = with_spare_blank_lines(take_joined_runs(next));
      changes_.replace(run.begin, run.end, {});
    }
  }

  /// Extends a removed run over the blank lines that would no longer separate anything.
  [[nodiscard]] TextSpan with_spare_blank_lines(TextSpan run) const {
    const std::size_t start = text::byte_order_mark_length(text_);
    std::size_t before = text_.substr(0, run.begin).find_last_not_of(space);
    if (before < start) before = npos;
    const std::size_t after = text_.find_first_not_of(space, run.end);
    const std::size_t first =
        before == npos ? start : (std::min)(run.begin - 1, text_.find('\n', before)) + 1;
    const std::size_t last = after == npos ? text_.size() : line_begin(after);
    const auto has_insertion = [this](std::size_t from, std::size_t to) {
      const auto found = insertions_.lower_bound(from);
      return found != insertions_.end() && *found < to;
    };
    // New lines take the place of the run.
    if (has_insertion(run.begin, run.end)) return run;
    const bool is_first = before == npos || std::string_view("{[(").find(text_[before]) != npos;
    const bool is_last = after == npos || std::string_view("}])").find(text_[after]) != npos;
    if (is_first && !has_insertion(first, run.begin)) return {run.begin, last};
    if (is_last || last != run.end) return {first, run.end};
    return run;
  }

  std::string_view text_;
  LineStyle style_{};
  Spacing spacing_{};
  TextChanges changes_{};
  Runs removed_{};
  /// The offsets at which lines are inserted.
  std::set<std::size_t> insertions_{};
  bool has_final_line_break_ = false;
};

}  // namespace tfpp::detail
