// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Prints the changed words of a long line. Each change is shown twice, with the text around it:
///
///     - ...--workers=16 --queue=orders --timeout=30s --log-format=json...
///     + ...--workers=16 --queue=orders --timeout=80s --log-format=json...
class WordChanges {
 public:
  WordChanges(std::string_view before, std::string_view after)
      : before_(text::printable(before)), after_(text::printable(after)) {
    if (before_.size() <= longest_whole && after_.size() <= longest_whole) {
      stretches_.push_back({0, before_.size(), 0, after_.size()});
      return;
    }
    // Comparing words takes much memory for each, so the equal ends are left out first.
    const Stretch middle = differing_words();
    const std::string old_words = one_word_a_line(
        std::string_view(before_).substr(middle.old_begin, middle.old_end - middle.old_begin));
    const std::string new_words = one_word_a_line(
        std::string_view(after_).substr(middle.new_begin, middle.new_end - middle.new_begin));
    const text::LineDiff words(old_words, new_words);
    const auto old_offset = [&](std::size_t index) {
      return offset_of(words.before(), index, middle.old_begin, middle.old_end);
    };
    const auto new_offset = [&](std::size_t index) {
      return offset_of(words.after(), index, middle.new_begin, middle.new_end);
    };
    for (const auto& [removed, added] : words.changes()) {
      add({old_offset(removed.begin), old_offset(removed.end), new_offset(added.begin),
           new_offset(added.end)});
    }
    // Escaping may make different texts look alike.
    if (stretches_.empty()) stretches_.push_back({0, before_.size(), 0, after_.size()});
  }

  void print(ReportText& out, const LineStart& removed, const LineStart& added) const {
    for (const Stretch& stretch : stretches_) {
      out.add(removed, with_context(before_, stretch.old_begin, stretch.old_end));
      out.add(added, with_context(after_, stretch.new_begin, stretch.new_end));
    }
  }

 private:
  static constexpr std::size_t longest_whole = 84;
  /// The bytes to show on each side of a change.
  static constexpr std::size_t context = 28;
  /// Leaving out fewer bytes saves nothing.
  static constexpr std::size_t least_left_out = 12;

  /// The bytes that differ in both texts.
  struct Stretch {
    std::size_t old_begin;
    std::size_t old_end;
    std::size_t new_begin;
    std::size_t new_end;
  };

  /// Any character that is not in a word counts as one.
  static std::string one_word_a_line(std::string_view line) {
    std::string out;
    for (std::size_t at = 0; at < line.size(); ++at) {
      out += line[at];
      if (at + 1 == line.size() || !is_word_byte(line[at]) || !is_word_byte(line[at + 1]))
        out += '\n';
    }
    return out;
  }

  static bool is_inside_word(std::string_view line, std::size_t at) noexcept {
    return at != 0 && at != line.size() && is_word_byte(line[at - 1]) && is_word_byte(line[at]);
  }

  /// Returns the stretch from the first word that differs to the last.
  [[nodiscard]] Stretch differing_words() const noexcept {
    std::size_t begin = 0;
    while (begin < before_.size() && begin < after_.size() && before_[begin] == after_[begin])
      ++begin;
    while (is_inside_word(before_, begin) || is_inside_word(after_, begin)) --begin;
    std::size_t old_end = before_.size();
    std::size_t new_end = after_.size();
    for (; old_end > begin && new_end > begin && before_[old_end - 1] == after_[new_end - 1];
         --old_end)
      --new_end;
    for (; is_inside_word(before_, old_end) || is_inside_word(after_, new_end); ++old_end)
      ++new_end;
    return {begin, old_end, begin, new_end};
  }

  /// @param begin, end the range of the text that `words` was made from
  static std::size_t offset_of(const text::Lines& words, std::size_t index, std::size_t begin,
                               std::size_t end) noexcept {
    if (index == words.size()) return end;
    return begin + static_cast<std::size_t>(words[index].data() - words[0].data()) - index;
  }

  void add(Stretch next) {
    // One character of a long word, such as a key, may have changed.
    for (; next.old_begin < next.old_end && next.new_begin < next.new_end &&
           before_[next.old_begin] == after_[next.new_begin];
         ++next.old_begin)
      ++next.new_begin;
    for (; next.old_begin < next.old_end && next.new_begin < next.new_end &&
           before_[next.old_end - 1] == after_[next.new_end - 1];
         --next.old_end)
      --next.new_end;
    if (stretches_.empty() ||
        next.old_begin - stretches_.back().old_end > 2 * context + least_left_out)
      return stretches_.push_back(next);
    stretches_.back().old_end = next.old_end;
    stretches_.back().new_end = next.new_end;
  }

  /// Returns a range with the text around it, which ends between words if it can.
  static std::string with_context(std::string_view line, std::size_t begin, std::size_t end) {
    begin = begin > context + least_left_out ? begin - context : 0;
    end = line.size() - end > context + least_left_out ? end + context : line.size();
    for (std::size_t more = 0; is_inside_word(line, begin); ++more, --begin)
      if (more >= context && !continues_character(line[begin])) break;
    for (std::size_t more = 0; is_inside_word(line, end); ++more, ++end)
      if (more >= context && !continues_character(line[end])) break;
    return joined({begin == 0 ? "" : "...", line.substr(begin, end - begin),
                   end == line.size() ? "" : "..."});
  }

  std::string before_;
  std::string after_;
  PlainArray<Stretch> stretches_{};
};

inline std::string_view text_of_lines(const text::Lines& lines, text::LineRange range) noexcept {
  if (range.begin == range.end) return {};
  const std::string_view last = lines[range.end - 1];
  return {lines[range.begin].data(), last.data() + last.size()};
}

/// Prints the lines that differ between two texts. If long lines correspond, it prints only their
/// changed words.
/// @param path What precedes the number of each line. If null, the lines have no numbers, and
///   continue the current item.
inline void print_line_changes(ReportText& out, std::size_t indentation, const std::string* path,
                               std::string_view before, std::string_view after) {
  constexpr std::size_t longest_whole_line = 100;
  const text::LineDiff lines(before, after);
  const auto start = [&](std::string_view sign, std::size_t at) -> LineStart {
    if (path == nullptr) return {indentation, std::string(sign)};
    return {indentation, joined({sign, " ", *path, path->empty() ? "" : " ", "line ",
                                 std::to_string(at + 1), ":"})};
  };
  const auto content = [&](std::string_view line) {
    const bool lacks_end = !line.ends_with('\n') && before.ends_with('\n') != after.ends_with('\n');
    return joined({text::without_newline(line), lacks_end ? " (no newline)" : ""});
  };
  for (const auto& [removed, added] : lines.changes()) {
    std::size_t i = removed.begin;
    std::size_t j = added.begin;
    if (path != nullptr) {
      out.begin_change(*path);
      out.set_texts(text_of_lines(lines.before(), removed), text_of_lines(lines.after(), added));
    }
    bool has_long_line = false;
    for (std::size_t at = i; at < removed.end; ++at)
      has_long_line = has_long_line || lines.before()[at].size() > longest_whole_line;
    for (; has_long_line && i < removed.end && j < added.end; ++i, ++j) {
      WordChanges(content(lines.before()[i]), content(lines.after()[j]))
          .print(out, start("-", i), start("+", j));
    }
    for (; i < removed.end; ++i) out.add(start("-", i), content(lines.before()[i]));
    for (; j < added.end; ++j) out.add(start("+", j), content(lines.after()[j]));
  }
}

}  // namespace tfpp::detail
