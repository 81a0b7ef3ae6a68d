// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/meaning/compare/report/report_text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
    const std::string old_words = one_word_a_line(before_);
    const std::string new_words = one_word_a_line(after_);
    const text::LineDiff words(old_words, new_words);
    for (const auto& [removed, added] : words.changes()) {
      add({offset_of(words.before(), removed.begin, before_),
           offset_of(words.before(), removed.end, before_),
           offset_of(words.after(), added.begin, after_),
           offset_of(words.after(), added.end, after_)});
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

  static std::size_t offset_of(const text::Lines& words, std::size_t index,
                               std::string_view line) noexcept {
    if (index == words.size()) return line.size();
    return static_cast<std::size_t>(words[index].data() - words[0].data()) - index;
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
    const auto is_inside_word = [&](std::size_t at) {
      return is_word_byte(line[at - 1]) && is_word_byte(line[at]);
    };
    begin = begin > context + least_left_out ? begin - context : 0;
    end = line.size() - end > context + least_left_out ? end + context : line.size();
    for (std::size_t more = 0; begin != 0 && is_inside_word(begin); ++more, --begin)
      if (more >= context && !continues_character(line[begin])) break;
    for (std::size_t more = 0; end != line.size() && is_inside_word(end); ++more, ++end)
      if (more >= context && !continues_character(line[end])) break;
    return joined({begin == 0 ? "" : "...", line.substr(begin, end - begin),
                   end == line.size() ? "" : "..."});
  }

  std::string before_;
  std::string after_;
  PlainArray<Stretch> stretches_{};
};

/// Prints the lines that differ between two texts. If long lines correspond, it prints only their
/// changed words.
/// @param path What precedes the number of each line. If null, the lines have no numbers.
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
