// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Breaks C++ code into lines.
namespace tfpp::detail::cpp {

/// Marks in a piece of code. String literals escape all control characters but tabs and newlines.
enum Mark : char {
  open_group = 1,  ///< The breaks of a group are taken together, and only if it does not fit.
  open_text,       ///< A group whose lines align with its first, if that starts a line.
  close_group,
  space_or_break,
  break_point,
  closing_break,    ///< A space, or a break that returns to the indentation of the group's start.
  hang,             ///< The rest of the group may start on this line and break by itself.
  split_text = 14,  ///< A string literal may end here, and continue on the next line.
  split_raw_text,
  comment_start,  ///< Lets a translator count the comments that it has placed.
  object_start,  ///< With `object_end`, this encloses the number of an object that has no name yet.
  object_end,
};

inline constexpr std::size_t line_width = 100;

/// Turns marks into spaces and line breaks, in linear time.
class LineBreaker {
 public:
  /// Returns the lines of a statement, each indented by at least `indentation`.
  static std::string lines_of(std::string_view code, std::size_t indentation) {
    LineBreaker breaker(code, indentation);
    for (std::size_t at = 0; at < code.size(); ++at) breaker.write(at);
    return std::move(breaker.out_);
  }

 private:
  /// Deeper code is not indented further, so that it has room and its size stays linear.
  static constexpr std::size_t deepest_indentation = 34;

  /// Which breaks a group takes. With `inner`, only the groups inside it break any further.
  enum class Breaks : char { none, inner, first, all };
  struct Group {
    std::size_t start;
    std::size_t indentation;
    Breaks breaks;
  };

  LineBreaker(std::string_view code, std::size_t indentation)
      : code_(code),
        out_(indentation, ' '),
        indentation_(indentation),
        groups_{{indentation, indentation, Breaks::all}} {}

  static bool is_opening(char c) { return c == open_group || c == open_text; }
  static bool is_break(char c) { return c == '\n' || (c >= space_or_break && c <= closing_break); }
  static bool is_split(char c) { return c == split_text || c == split_raw_text; }
  static std::size_t width_of(char c) {
    const bool is_mark = c >= open_group && c <= object_end && c != '\t';
    return !is_mark || c == space_or_break || c == closing_break ? 1 : 0;
  }

  [[nodiscard]] std::size_t column() const { return out_.size() - line_start_; }

  /// Returns whether the group that opens at `at` fits from `used` on, up to the next break after
  /// it. If it `hangs`, it only has to fit up to the first break in its last part.
  [[nodiscard]] bool fits(std::size_t at, std::size_t used, bool hangs) const {
    bool may_end = false;
    for (int depth = 0; at < code_.size() && used <= line_width; used += width_of(code_[at++])) {
      const char c = code_[at];
      if (may_end && is_break(c)) return true;
      if (c == '\n') return false;
      depth += is_opening(c) ? 1 : c == close_group ? -1 : 0;
      if (hangs && depth == 0) return false;
      may_end = may_end || (hangs ? c == hang && depth == 1 : depth == 0);
    }
    return used <= line_width;
  }

  [[nodiscard]] Group group_at(std::size_t at) const {
    const bool aligns = code_[at] == open_text && column() == indentation_;
    const std::size_t inner = (std::min)(indentation_ + (aligns ? 0 : 2), deepest_indentation);
    const auto with = [&](Breaks breaks) { return Group{indentation_, inner, breaks}; };
    if (groups_.back().breaks == Breaks::none || fits(at, column(), /*hangs=*/false))
      return with(Breaks::none);
    if (is_break(code_[at + 1]) && fits(at, inner, /*hangs=*/false)) return with(Breaks::first);
    return with(fits(at, column(), /*hangs=*/true) ? Breaks::inner : Breaks::all);
  }

  void start_line(std::size_t indentation) {
    out_ += '\n';
    line_start_ = out_.size();
    out_.append(indentation_ = indentation, ' ');
  }

  /// Continues a literal on the next line, unless its next word fits.
  void split(std::size_t at) {
    constexpr std::string_view parts[][2] = {{"\"", "\""}, {")\"", "R\"("}};
    const auto& [end, start] = parts[code_[at] - split_text];
    std::size_t used = column();
    for (++at; at < code_.size() && !is_break(code_[at]) && !is_split(code_[at]); ++at)
      used += width_of(code_[at]);
    if (at < code_.size() && is_split(code_[at])) used += end.size();
    if (used <= line_width) return;
    out_ += end;
    start_line(groups_.back().indentation);
    out_ += start;
  }

  void write(std::size_t at) {
    const char c = code_[at];
    Group& group = groups_.back();
    if (is_opening(c)) {
      groups_.push_back(group_at(at));
    } else if (c == close_group) {
      groups_.pop_back();
    } else if (is_split(c)) {
      if (group.breaks != Breaks::none) split(at);
    } else if (c == '\n' || (is_break(c) && group.breaks >= Breaks::first) ||
               (c == closing_break && group.breaks == Breaks::inner)) {
      start_line(c == closing_break ? group.start : group.indentation);
      if (group.breaks == Breaks::first) group.breaks = Breaks::inner;
    } else if (width_of(c) != 0) {
      out_ += is_break(c) ? ' ' : c;
    }
  }

  std::string_view code_;
  std::string out_;
  std::size_t line_start_ = 0;
  /// The indentation of the current line.
  std::size_t indentation_;
  std::vector<Group> groups_;
};

}  // namespace tfpp::detail::cpp
