// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/lines.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail::text {

/// The lines from `begin` up to `end`, counted from 0.
struct LineRange {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Adjacent lines that differ. One of the ranges may be empty.
struct LineChange {
  LineRange removed{};
  LineRange added{};
};

/// The lines that differ between two texts. It refers to the texts.
///
/// Short texts get the fewest changes. Long ones are first cut at the lines that occur once in
/// each, which keeps the time near linear.
class LineDiff {
 public:
  LineDiff(std::string_view before, std::string_view after)
      : before_(lines_of(before)), after_(lines_of(after)) {
    if (!Alignment::is_exact(before_.size(), after_.size())) {
      const Matches unique = unique_matches();
      const std::vector<bool> in_order = Alignment::staying(unique);
      for (std::size_t at = 0; at < unique.size(); ++at) {
        if (!in_order[at]) continue;
        align_up_to(unique[at], at);
        keep(unique[at], at);
      }
    }
    align_up_to(before_.size(), after_.size());
    keep(before_.size(), after_.size());
  }

  [[nodiscard]] const Lines& before() const noexcept { return before_; }
  [[nodiscard]] const Lines& after() const noexcept { return after_; }
  /// Returns the changes in order. The first starts at the first line that differs.
  [[nodiscard]] const LeanVector<LineChange>& changes() const noexcept { return changes_; }

  /// Returns the hunks of the unified format, which `patch` reads, without the two file names.
  [[nodiscard]] std::string unified() const {
    std::string out;
    for (std::size_t first = 0, last = 0; first < changes_.size(); first = ++last) {
      while (last + 1 < changes_.size() &&
             changes_[last + 1].removed.begin - changes_[last].removed.end < 2 * context)
        ++last;
      append_hunk(out, first, last);
    }
    return out;
  }

 private:
  /// The number of equal lines that a hunk shows on each side of a change.
  static constexpr std::size_t context = 3;

  /// Matches the lines that occur exactly once in each text.
  [[nodiscard]] Matches unique_matches() const {
    struct Occurrences {
      std::size_t before = 0;
      std::size_t after = 0;
      std::uint32_t index = unmatched;
    };
    std::unordered_map<std::string_view, Occurrences> seen;
    for (std::uint32_t at = 0; at < before_.size(); ++at) {
      Occurrences& line = seen[before_[at]];
      ++line.before;
      line.index = at;
    }
    for (const std::string_view line : after_) ++seen[line].after;
    Matches matches;
    for (const std::string_view line : after_) {
      const Occurrences& found = seen[line];
      matches.push_back(found.before == 1 && found.after == 1 ? found.index : unmatched);
    }
    return matches;
  }

  /// Keeps what is common to the undecided lines before `old_end` and `new_end`.
  void align_up_to(std::size_t old_end, std::size_t new_end) {
    const std::size_t old_begin = next_old_;
    const std::size_t new_begin = next_new_;
    const auto same = [&](std::size_t i, std::size_t j) {
      return before_[old_begin + i] == after_[new_begin + j];
    };
    const Matches matches = Alignment::align(old_end - old_begin, new_end - new_begin, same);
    for (std::size_t at = 0; at < matches.size(); ++at) {
      if (matches[at] != unmatched && same(matches[at], at))
        keep(old_begin + matches[at], new_begin + at);
    }
  }

  /// Pairs two lines. The undecided lines before them are a change.
  void keep(std::size_t old_line, std::size_t new_line) {
    if (old_line != next_old_ || new_line != next_new_)
      changes_.push_back({{next_old_, old_line}, {next_new_, new_line}});
    next_old_ = old_line + 1;
    next_new_ = new_line + 1;
  }

  void append_hunk(std::string& out, std::size_t first, std::size_t last) const {
    const LineChange& head = changes_[first];
    const LineChange& tail = changes_[last];
    const std::size_t above = (std::min)(context, head.removed.begin);
    const std::size_t below = (std::min)(context, before_.size() - tail.removed.end);
    const LineRange shown{head.removed.begin - above, tail.removed.end + below};
    out += "@@ -" + range_text(shown) + " +" +
           range_text({head.added.begin - above, tail.added.end + below}) + " @@\n";
    std::size_t next = shown.begin;
    for (std::size_t at = first; at <= last; ++at) {
      const LineChange& change = changes_[at];
      append_marked(out, ' ', before_, {next, change.removed.begin});
      append_marked(out, '-', before_, change.removed);
      append_marked(out, '+', after_, change.added);
      next = change.removed.end;
    }
    append_marked(out, ' ', before_, {next, shown.end});
  }

  /// The format counts from 1, and names an empty range by the line before it.
  static std::string range_text(LineRange range) {
    const std::size_t count = range.end - range.begin;
    return std::to_string(range.begin + (count == 0 ? 0 : 1)) + ',' + std::to_string(count);
  }

  static void append_marked(std::string& out, char mark, const Lines& lines, LineRange range) {
    for (std::size_t at = range.begin; at < range.end; ++at) {
      (out += mark) += lines[at];
      if (!lines[at].ends_with('\n')) out += "\n\\ No newline at end of file\n";
    }
  }

  Lines before_;
  Lines after_;
  LeanVector<LineChange> changes_{};
  /// The first lines that are neither paired nor part of a change.
  std::size_t next_old_ = 0;
  std::size_t next_new_ = 0;
};

}  // namespace tfpp::detail::text
