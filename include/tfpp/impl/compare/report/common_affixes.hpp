// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/compare/report/text_replacement.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A removed block and an added one that may be the same. A higher score is better evidence.
struct ProposedRename {
  std::size_t old_index = 0;
  std::size_t new_index = 0;
  std::size_t score = 0;
  /// Whether so many names have changed alike that the contents need not agree.
  bool is_pattern = false;
};

/// Finds the blocks whose names have all exchanged one prefix or suffix for another, as those of a
/// renamed `Scope` have. Takes O(n log n) time.
class CommonAffixes {
 public:
  /// @param type Only blocks of one type are paired.
  /// @param content A hash of the block, without the words of its own name.
  void add(std::size_t index, bool is_added, std::string_view type, std::string_view name,
           std::uint64_t content) {
    std::vector<std::size_t> cuts{0};
    for (std::size_t at = 1; at < name.size(); ++at)
      if (starts_word(name, at)) cuts.push_back(at);
    const auto add_owner = [&](std::string_view side, std::string_view affix,
                               std::string_view rest) {
      const std::string key = joined({side, type, "\n", rest});
      const Owner owner{index, is_added, joined({side, affix})};
      by_rest_[key].push_back(owner);
      by_rest_and_content_[joined({key, "\n", std::to_string(content)})].push_back(owner);
    };
    for (std::size_t i = 0; i < cuts.size() && i < most_words; ++i) {
      add_owner("<", name.substr(0, cuts[i]), name.substr(cuts[i]));
      std::size_t end = i == 0 ? name.size() : cuts[cuts.size() - i];
      while (end != 0 && !is_letter_or_digit(name[end - 1])) --end;
      add_owner(">", name.substr(end), name.substr(0, end));
    }
  }

  /// Returns the pairs of each change that several blocks have. The score counts them, and those
  /// with equal contents count twice.
  [[nodiscard]] PlainArray<ProposedRename> proposals() const {
    constexpr std::size_t least_for_pattern = 5;
    LeanMap<std::string, Votes> by_change;
    vote(by_rest_, /*have_same_content=*/false, by_change);
    vote(by_rest_and_content_, /*have_same_content=*/true, by_change);
    PlainArray<ProposedRename> all;
    for (const auto& [change, votes] : by_change) {
      std::size_t equal = 0;
      for (const auto& [pair, has_same_content] : votes) equal += has_same_content ? 1U : 0U;
      const bool is_pattern = votes.size() >= least_for_pattern;
      if (!is_pattern && (votes.size() < 2 || equal == 0)) continue;
      for (const auto& [pair, has_same_content] : votes)
        all.push_back({pair.first, pair.second, votes.size() + equal, is_pattern});
    }
    return all;
  }

 private:
  static constexpr std::size_t most_words = 6;

  struct Owner {
    std::size_t index = 0;
    bool is_added = false;
    std::string affix{};
  };
  using Owners = LeanMap<std::string, LeanVector<Owner>>;
  /// For an old and a new index, whether the contents are equal.
  using Votes = LeanMap<std::pair<std::size_t, std::size_t>, bool>;

  /// Words also start at a number, and at a capital after a small letter.
  static bool starts_word(std::string_view name, std::size_t at) noexcept {
    const auto is_in = [](char c, char first, char last) { return c >= first && c <= last; };
    const char before = name[at - 1];
    return is_letter_or_digit(name[at]) &&
           (!is_letter_or_digit(before) || is_in(before, '0', '9') != is_in(name[at], '0', '9') ||
            (is_in(before, 'a', 'z') && is_in(name[at], 'A', 'Z')));
  }

  static void vote(const Owners& by_key, bool have_same_content,
                   LeanMap<std::string, Votes>& by_change) {
    for (const auto& [key, owners] : by_key) {
      if (owners.size() > AlikePairs::most_owners) continue;
      for (const Owner& old : owners) {
        for (const Owner& now : owners) {
          if (old.is_added || !now.is_added) continue;
          by_change[joined({old.affix, "\n", now.affix})][{old.index, now.index}] =
              have_same_content;
        }
      }
    }
  }

  Owners by_rest_{};
  Owners by_rest_and_content_{};
};

}  // namespace tfpp::detail
