// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

/// Chooses the name that a "did you mean" message suggests.
namespace tfpp::detail {

/// Returns the number of bytes that must be inserted, removed or replaced to turn `a` into `b`.
/// Returns `limit + 1` if that number exceeds `limit` or if a string is longer than 63 bytes.
[[nodiscard]] constexpr std::size_t edit_distance(std::string_view a, std::string_view b,
                                                  std::size_t limit) {
  constexpr std::size_t longest = 63;
  if (a.size() > longest || b.size() > longest) return limit + 1;
  if (a.size() > b.size() + limit || b.size() > a.size() + limit) return limit + 1;
  // The distances from the current prefix of `a` to each prefix of `b`.
  std::size_t row[longest + 1] = {};
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    std::size_t least = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      std::size_t distance = a[i - 1] == b[j - 1] ? diagonal : diagonal + 1;
      if (row[j] + 1 < distance) distance = row[j] + 1;
      if (row[j - 1] + 1 < distance) distance = row[j - 1] + 1;
      diagonal = row[j];
      row[j] = distance;
      if (distance < least) least = distance;
    }
    if (least > limit) return limit + 1;
  }
  return row[b.size()] <= limit ? row[b.size()] : limit + 1;
}

/// Finds the candidate that is most similar to a misspelled name.
///
/// Two names are similar if they are at most two edits apart and those edits change no more than
/// half of the longer name. The earlier candidate wins a tie.
///
///     SimilarNames similar("imagee");
///     for (const std::string_view name : {"size", "image"}) similar.consider(name);
///     similar.best();  // "image"
class SimilarNames {
 public:
  constexpr explicit SimilarNames(std::string_view name) noexcept : name_(name) {}

  /// Offers a candidate and returns whether it is the best so far.
  constexpr bool consider(std::string_view candidate) {
    if (best_distance_ == 0) return false;
    const std::size_t distance = edit_distance(candidate, name_, best_distance_ - 1);
    if (distance >= best_distance_) return false;
    if (2 * distance > candidate.size() && 2 * distance > name_.size()) return false;
    best_ = candidate;
    best_distance_ = distance;
    return true;
  }

  /// Returns a view of the best candidate, or an empty view if no candidate is similar. If the
  /// candidates are temporaries, copy each one that `consider` accepts instead.
  [[nodiscard]] constexpr std::string_view best() const noexcept { return best_; }

  /// Returns ` Did you mean "image"?`, or an empty string if no candidate is similar.
  [[nodiscard]] std::string suggestion() const {
    if (best_.empty()) return {};
    return std::string(" Did you mean \"").append(best_).append("\"?");
  }

 private:
  static constexpr std::size_t max_edits = 2;

  std::string_view name_;
  std::string_view best_{};
  std::size_t best_distance_ = max_edits + 1;
};

}  // namespace tfpp::detail
