// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <vector>

/// Matches the elements of a changed sequence with those of the original.
namespace tfpp::detail {

/// For each element of the changed sequence, its index in the original or `unmatched`.
using Matches = std::vector<std::uint32_t>;
inline constexpr std::uint32_t unmatched = UINT32_MAX;

/// Aligns two sequences. It matches their common prefix and suffix, then the longest common
/// subsequence of the middle if that is short enough, and finally pairs the rest by position.
class Alignment {
 public:
  /// Aligns sequences of lengths `before` and `after`. `same(i, j)` compares their elements.
  template <class Same>
  static Matches align(std::size_t before, std::size_t after, const Same& same) {
    Matches matches = common(before, after, same);
    pair_by_position(before, matches, {});
    return matches;
  }

  /// Like `align`, but matches only elements that are the same.
  template <class Same>
  static Matches common(std::size_t before, std::size_t after, const Same& same) {
    Matches matches(after, unmatched);
    std::size_t first = 0;
    while (first < before && first < after && same(first, first)) {
      matches[first] = static_cast<std::uint32_t>(first);
      ++first;
    }
    while (before > first && after > first && same(before - 1, after - 1)) {
      --before;
      --after;
      matches[after] = static_cast<std::uint32_t>(before);
    }
    const std::size_t rows = before - first;
    const std::size_t columns = after - first;
    if ((rows > 1 || columns > 1) && is_exact(rows, columns))
      match_longest(matches, first, rows, columns, same);
    return matches;
  }

  /// Adds what `common` finds between the existing matches.
  template <class Same>
  static void add_common(std::size_t before, Matches& matches, const Same& same) {
    std::size_t next = 0;
    for (std::size_t first = 0, end = 0; first < matches.size(); first = ++end) {
      while (end < matches.size() && matches[end] == unmatched) ++end;
      const std::size_t limit = end == matches.size() ? before : matches[end];
      const Matches found = common(limit - next, end - first, [&](std::size_t i, std::size_t j) {
        return same(next + i, first + j);
      });
      for (std::size_t j = 0; j < found.size(); ++j)
        if (found[j] != unmatched) matches[first + j] = static_cast<std::uint32_t>(next + found[j]);
      next = limit + 1;
    }
  }

  /// Pairs the elements between two matches one by one.
  /// @param others further matches, whose elements are left out. It may be empty.
  static void pair_by_position(std::size_t before, Matches& matches, const Matches& others) {
    const std::vector<bool> is_other = taken(before, others);
    std::size_t next = 0;
    for (std::size_t at = 0; at < matches.size(); ++at) {
      std::size_t end = at;
      while (end < matches.size() && matches[end] == unmatched) ++end;
      const std::size_t limit = end == matches.size() ? before : matches[end];
      for (; at < end; ++at) {
        while (next < limit && is_other[next]) ++next;
        if (next < limit && (others.empty() || others[at] == unmatched))
          matches[at] = static_cast<std::uint32_t>(next++);
      }
      next = limit + 1;
    }
  }

  /// Marks those of the `before` elements of the original that have a match.
  static std::vector<bool> taken(std::size_t before, const Matches& matches) {
    std::vector<bool> is_taken(before);
    for (const std::uint32_t match : matches)
      if (match != unmatched) is_taken[match] = true;
    return is_taken;
  }

  /// Returns whether `align` is sure to find the longest common subsequence at these lengths.
  static constexpr bool is_exact(std::size_t before, std::size_t after) noexcept {
    return std::uint64_t{before} * after <= max_comparisons;
  }

  /// Marks the largest set of matched elements that are still in their original order.
  static std::vector<bool> staying(const Matches& matches) {
    // Longest increasing subsequence: `tails[n]` ends the best subsequence of length n + 1 so far.
    std::vector<std::size_t> tails;
    std::vector<std::size_t> before(matches.size(), matches.size());
    for (std::size_t at = 0; at < matches.size(); ++at) {
      if (matches[at] == unmatched) continue;
      std::size_t from = 0;
      std::size_t to = tails.size();
      while (from != to) {
        const std::size_t middle = from + (to - from) / 2;
        if (matches[tails[middle]] < matches[at]) {
          from = middle + 1;
        } else {
          to = middle;
        }
      }
      if (from != 0) before[at] = tails[from - 1];
      if (from == tails.size()) {
        tails.push_back(at);
      } else {
        tails[from] = at;
      }
    }
    std::vector<bool> stays(matches.size(), false);
    if (tails.empty()) return stays;
    for (std::size_t at = tails.back(); at != matches.size(); at = before[at]) stays[at] = true;
    return stays;
  }

 private:
  /// The limit on the size of the quadratic table in `match_longest`.
  static constexpr std::size_t max_comparisons = std::size_t{1} << 14U;

  template <class Same>
  static void match_longest(Matches& matches, std::size_t first, std::size_t rows,
                            std::size_t columns, const Same& same) {
    const std::size_t width = columns + 1;
    PlainArray<std::uint16_t> longest((rows + 1) * width, 0);
    std::vector<bool> equal(rows * columns, false);
    for (std::size_t i = rows; i-- != 0;) {
      for (std::size_t j = columns; j-- != 0;) {
        const bool is_equal = same(first + i, first + j);
        equal[i * columns + j] = is_equal;
        const std::uint16_t below = longest[(i + 1) * width + j];
        const std::uint16_t right = longest[i * width + j + 1];
        longest[i * width + j] =
            is_equal ? static_cast<std::uint16_t>(longest[(i + 1) * width + j + 1] + 1)
                     : (below < right ? right : below);
      }
    }
    for (std::size_t i = 0, j = 0; i != rows && j != columns;) {
      if (equal[i * columns + j]) {
        matches[first + j++] = static_cast<std::uint32_t>(first + i++);
      } else if (longest[(i + 1) * width + j] >= longest[i * width + j + 1]) {
        ++i;
      } else {
        ++j;
      }
    }
  }
};

}  // namespace tfpp::detail
