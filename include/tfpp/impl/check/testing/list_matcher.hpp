// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/testing/match_record.hpp>
#include <tfpp/testing/matcher.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Matches a list or nested blocks by their elements.
class ListRule final : public MatcherRule {
 public:
  enum class Kind : std::uint8_t {
    exact,     ///< Exactly these elements, in order.
    in_order,  ///< These elements in order; others may appear between them.
    any_order  ///< These elements, in any position.
  };

  ListRule(Kind kind, std::vector<testing::Matcher> elements)
      : kind_(kind), expected_(std::move(elements)) {}

  void match(const Place& place, MatchRecord& record) const override {
    if (!place.has_elements()) {
      if (!is_the_element(place, record)) return record.reject(description(), place);
      return record.doubt(description(), place.text() + " (it is not a list; omit contains)");
    }
    const std::vector<Place> found = place.elements();
    if (kind_ == Kind::exact && !place.doubt().empty()) return record.reject(description(), place);
    if (kind_ == Kind::exact) return match_exactly(found, record);
    if (kind_ == Kind::in_order && is_undecided_in_order(found, record))
      return record.doubt(description(), place.text());
    std::size_t start = 0;
    for (const testing::Matcher& expected : expected_) {
      const std::size_t at = find(expected, found, start, place, record);
      if (kind_ != Kind::in_order) continue;
      if (at == found.size()) return;
      start = at + 1;
    }
  }

  [[nodiscard]] std::string description() const override {
    constexpr std::string_view names[] = {"a list of ", "a list containing the subsequence ",
                                          "a list containing "};
    std::string out(names[static_cast<std::size_t>(kind_)]);
    for (std::size_t i = 0; i < expected_.size(); ++i)
      out.append(i == 0 ? "" : ", ").append(expected_[i].description());
    return shortened(std::move(out));
  }

 private:
  /// Returns whether `place` is the one element that `contains` looks for, as `"Action": "*"` is.
  [[nodiscard]] bool is_the_element(const Place& place, const MatchRecord& record) const {
    if (kind_ != Kind::any_order || expected_.size() != 1 || place.is_unknown()) return false;
    MatchRecord attempt = record.attempt();
    expected_.front().match(place, attempt);
    return attempt.matches();
  }

  void match_exactly(const std::vector<Place>& found, MatchRecord& record) const {
    for (std::size_t i = 0; i < expected_.size() || i < found.size(); ++i) {
      record.in(i, [&] {
        if (i >= expected_.size()) return record.fail("nothing", found[i].text());
        expected_[i].match(i < found.size() ? found[i] : Place(), record);
      });
    }
  }

  /// Returns whether the subsequence is there only if unknown elements turn out to match.
  [[nodiscard]] bool is_undecided_in_order(const std::vector<Place>& found,
                                           const MatchRecord& record) const {
    const auto has_subsequence = [&](bool is_hopeful) {
      std::size_t next = 0;
      for (std::size_t i = 0; i < found.size() && next < expected_.size(); ++i) {
        MatchRecord attempt = record.attempt();
        expected_[next].match(found[i], attempt);
        if (is_hopeful ? !attempt.differs() : attempt.matches()) ++next;
      }
      return next == expected_.size();
    };
    return has_subsequence(true) && !has_subsequence(false);
  }

  /// Returns the index of the first matching element at or after `start`. If no element matches,
  /// records a mismatch and returns `found.size()`.
  std::size_t find(const testing::Matcher& expected, const std::vector<Place>& found,
                   std::size_t start, const Place& whole, MatchRecord& record) const {
    std::size_t nearest = found.size();
    MatchRecord closest;
    std::optional<MatchRecord> undecided;
    for (std::size_t i = start; i < found.size(); ++i) {
      MatchRecord attempt = record.attempt();
      attempt.in(i, [&] { expected.match(found[i], attempt); });
      if (attempt.matches()) {
        record.take(std::move(attempt));
        return i;
      }
      if (!undecided && !attempt.differs()) undecided = attempt;
      // Only a partial match is worth showing as the closest element.
      std::string own = record.path();
      own.append("[").append(std::to_string(i)) += ']';
      const bool differs_as_a_whole = attempt.mismatches().front().path == own;
      const bool is_nearer =
          nearest == found.size() || attempt.mismatches().size() < closest.mismatches().size();
      if (differs_as_a_whole || !is_nearer) continue;
      nearest = i;
      closest = std::move(attempt);
    }
    if (undecided && kind_ != Kind::in_order) {
      record.take(std::move(*undecided));
      return found.size();
    }
    record.fail(joined({start == 0 ? "an element " : "a later element ", expected.description()}),
                whole.text());
    if (nearest != found.size()) record.take(std::move(closest));
    return found.size();
  }

  Kind kind_;
  std::vector<testing::Matcher> expected_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
