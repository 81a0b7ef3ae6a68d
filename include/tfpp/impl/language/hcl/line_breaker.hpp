// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/hcl/outline.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Where an expression stands, in columns.
struct LinePlace {
  /// The column that lines should not pass.
  std::size_t limit = 0;
  std::size_t indentation = 0;
  /// What precedes the expression on its line, with the indentation.
  std::size_t before = 0;
  /// What follows it.
  std::size_t after = 0;
};

/// Returns whether brackets of this width stay on one line even if that line is too long.
constexpr bool is_short_part(std::size_t width, std::size_t limit) noexcept {
  return width <= limit / 4 && width <= 30;
}

/// Breaks the tuples, objects and `for` expressions of a long expression over lines, and the calls
/// that contain them. Takes linear time. `Spacing` indents and aligns the result.
///
/// Every new line break is directly inside the brackets of one of these. There it is either ignored
/// or, in an object, takes the place of a comma.
class LineBreaker {
 public:
  /// @param text a valid expression without line breaks or comments, as `Spacing` formats it
  LineBreaker(std::string_view text, const LinePlace& place)
      : text_(text), words_(text), place_(place) {}

  [[nodiscard]] std::string take() && {
    lay_out(0, words_.size(), place_.after);
    return std::move(out_.append(text_.substr(done_)));
  }

 private:
  using Group = Outline::Group;

  /// Lays out the words [first, last), which `trailing` columns follow on their last line.
  void lay_out(std::size_t first, std::size_t last, std::size_t trailing) {
    if (depth_ == deepest || place_.indentation >= place_.limit) return;
    ++depth_;
    for (std::size_t open = next_breakable(first, last); open != last;) {
      const std::size_t close = words_[open].close;
      const std::size_t next = next_breakable(close + 1, last);
      const std::size_t rest =
          next == last ? words_[last - 1].right + trailing : words_[next].right;
      if (!fits(close, rest - words_[close].right)) break_group(open, rest - words_[close].right);
      open = next;
    }
    --depth_;
  }

  [[nodiscard]] std::size_t next_breakable(std::size_t at, std::size_t last) const noexcept {
    while (at != last && (!words_[at].has_collection ||
                          is_short_part(words_.width(at, words_.after(at)), place_.limit)))
      at = words_.after(at);
    return at;
  }

  /// Returns whether the current line can hold the word `at`, and `trailing` more columns.
  [[nodiscard]] bool fits(std::size_t at, std::size_t trailing = 0) const noexcept {
    return place_.before + words_.width(line_, at + 1) + trailing <= place_.limit;
  }

  void break_group(std::size_t open, std::size_t trailing) {
    const std::size_t close = words_[open].close;
    if (shares_lines(open)) return lay_out(open + 1, close, trailing + 1);
    place_.indentation += 2;
    std::size_t end = close;
    if (words_[open].group == Group::loop) {
      break_loop(open);
    } else if (words_[open].group == Group::object) {
      end = break_members(open + 1, close);
    } else {
      break_elements(open + 1, close, words_[open].group == Group::tuple);
    }
    place_.indentation -= 2;
    new_line(end, close);
  }

  /// Returns whether the brackets stay on the lines of a group inside, as in `merge(var.tags, {`
  /// and `[{`.
  [[nodiscard]] bool shares_lines(std::size_t open) const noexcept {
    const std::size_t close = words_[open].close;
    if (words_[open].group == Group::tuple)
      return words_[open + 1].group == Group::object && words_.after(open + 1) == close &&
             next_breakable(open + 1, close) != close;
    if (words_[open].group != Group::parentheses) return false;
    const std::size_t inner = next_breakable(open + 1, close);
    if (inner == close) return false;
    for (std::size_t at = open + 1; at != close; at = words_.after(at))
      if (at != inner && words_[at].has_collection) return false;
    // Nothing is gained by moving a bracket or the name of a function to a line of its own.
    return (inner <= open + 2 || fits(inner)) &&
           place_.indentation + words_.width(words_[inner].close, close + 1) <= place_.limit;
  }

  void break_elements(std::size_t first, std::size_t last, bool ends_with_comma) {
    while (first < last) {
      const std::size_t comma = words_.find(TokenType::comma, first, last);
      new_line(first, first);
      lay_out(first, comma, comma != last || ends_with_comma ? 1 : 0);
      first = comma + 1;
    }
    if (!ends_with_comma || first == last) return;
    copy_words_before(last);
    out_ += ',';
  }

  struct Member {
    std::size_t first = 0;
    std::size_t value = 0;
    std::size_t last = 0;
  };

  [[nodiscard]] Member member_at(std::size_t first, std::size_t close) const noexcept {
    const std::size_t last = words_.find(TokenType::comma, first, close);
    const std::size_t equals = words_.find(TokenType::equals, first, last);
    return {first, equals == last ? first : equals + 1, last};
  }

  /// Returns whether a member takes several lines even without the spaces that would align it.
  [[nodiscard]] bool is_tall(const Member& member) const noexcept {
    return place_.indentation + words_.width(member.first, member.last) > place_.limit &&
           next_breakable(member.value, member.last) != member.last;
  }

  /// Returns the word after the last member.
  std::size_t break_members(std::size_t first, std::size_t close) {
    std::size_t end = first;
    for (std::size_t aligned = first, widest = 0; first < close; first = end + 1) {
      if (first >= aligned) {
        for (widest = 0, aligned = first; aligned < close;) {
          const Member next = member_at(aligned, close);
          if (is_tall(next)) break;
          if (const std::size_t own = words_.width(next.first, next.value); widest < own)
            widest = own;
          aligned = next.last + 1;
        }
      }
      const Member member = member_at(first, close);
      new_line(end, first);
      if (first < aligned) place_.before += widest - words_.width(first, member.value);
      lay_out(member.value, member.last, 0);
      end = member.last;
    }
    return end;
  }

  void break_loop(std::size_t open) {
    const std::size_t close = words_[open].close;
    new_line(open + 1, open + 1);
    const std::size_t colon = words_.loop_colon(open);
    if (fits(close - 1) || colon == close) return;
    lay_out(open + 1, colon, 2);
    const std::size_t condition = words_.loop_condition(colon + 1, close);
    if (needs_own_line(colon + 1, condition)) new_line(colon + 1, colon + 1);
    lay_out(colon + 1, condition, 0);
    if (condition == close) return;
    new_line(condition, condition);
    lay_out(condition, close, 0);
  }

  /// Returns whether the result of a `for` expression starts on the line after the colon.
  [[nodiscard]] bool needs_own_line(std::size_t first, std::size_t last) const noexcept {
    if (fits(last - 1)) return false;
    const std::size_t inner = next_breakable(first, last);
    if (inner == last || !fits(inner)) return true;
    // Brackets that end the result are broken in place. Others stay whole if they can.
    return words_.after(inner) != last &&
           place_.indentation + words_.width(first, last) <= place_.limit;
  }

  /// Ends the line before the word `end`, and starts the next with the word `next`.
  void new_line(std::size_t end, std::size_t next) {
    copy_words_before(end);
    out_ += '\n';
    done_ = words_[next].span.begin;
    line_ = next;
    place_.before = place_.indentation;
  }

  void copy_words_before(std::size_t end) {
    out_ += TextSpan{done_, words_[end - 1].span.end}.in(text_);
    done_ = words_[end - 1].span.end;
  }

  /// Deeper groups stay on one line, which bounds the recursion and the indentation.
  static constexpr std::size_t deepest = 48;
  std::string_view text_;
  Outline words_;
  /// Describes the current line, which starts with the word `line_`.
  LinePlace place_;
  std::size_t line_ = 0;
  std::size_t depth_ = 0;
  std::string out_{};
  /// The offset past the text that is in `out_`.
  std::size_t done_ = 0;
};

}  // namespace tfpp::detail
