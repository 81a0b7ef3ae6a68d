// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/testing/match_record.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Matches a list, a set or nested blocks by their elements.
class ListRule final : public MatcherRule {
 public:
  enum class Kind : std::uint8_t {
    exact,      ///< Exactly these elements, in order.
    equal,      ///< The same, but a set may have them in any order.
    in_order,   ///< These elements in order; others may appear between them.
    any_order,  ///< These elements, in any position.
  };

  ListRule(Kind kind, std::vector<testing::Matcher> elements)
      : kind_(kind), expected_(std::move(elements)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::list; }

  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.form() == Found::unset) return match_unset(place, record);
    const std::vector<TestedValue> found = place.elements();
    if (kind_ == Kind::any_order) return match_each(found, place, record);
    if (!place.doubt().empty() && kind_ != Kind::in_order)
      return record.reject(description(), place);
    MatchRecord attempt = record.attempt();
    match_together(found, place, attempt);
    if (attempt.differs() && has_only_more_elements(found, place, record))
      return record.doubt(description(), place,
                          "it has more elements; use contains, elements or exactly");
    record.take(std::move(attempt));
  }

  [[nodiscard]] std::string description() const override {
    if (kind_ == Kind::equal) return shortened(joined({"[", descriptions_of(expected_, ","), "]"}));
    const std::string_view start = kind_ == Kind::exact      ? "a list of "
                                   : kind_ == Kind::in_order ? "a list containing the subsequence "
                                                             : "a list containing ";
    return shortened(joined({start, descriptions_of(expected_, ", ")}));
  }

  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    const Shape element = shape.element();
    for (const testing::Matcher& expected : expected_)
      if (Unfit problem = Access::misfit(expected, element)) return problem;
    return {};
  }

  [[nodiscard]] bool differs_from_list_of(const TestedValue& element,
                                          const MatchRecord& record) const override {
    const auto differs = [&](const testing::Matcher& expected) {
      return attempted(expected, element, record).differs() &&
             !is_part_of_text(expected, element) &&
             !has_only_more_members(expected, element, record);
    };
    return std::ranges::any_of(expected_, differs);
  }

 private:
  /// On the string `"public-read"`, `contains("public")` may be meant as `substring`.
  static bool is_part_of_text(const testing::Matcher& expected, const TestedValue& place) {
    std::vector<EvaluatedValue> named;
    return place.form() == Found::text && Access::wanted(expected) == Wanted::string &&
           name_values_of({expected}, named) &&
           place.primitive().as_string().contains(named[0].as_string());
  }

  void match_together(const std::vector<TestedValue>& found, const TestedValue& place,
                      MatchRecord& record) const {
    if (kind_ == Kind::equal && place.type().kind() == SchemaType::Kind::set)
      return match_set(found, place, record);
    if (!place.has_known_order()) return match_in_any_order(found, place, record);
    if (kind_ == Kind::in_order) return match_subsequence(found, place, record);
    match_exactly(found, record);
  }

  /// A plain list in a guard may be meant as `contains`.
  [[nodiscard]] bool has_only_more_elements(const std::vector<TestedValue>& found,
                                            const TestedValue& place,
                                            const MatchRecord& record) const {
    if (kind_ != Kind::equal || record.is_exact || expected_.empty() ||
        found.size() <= expected_.size())
      return false;
    MatchRecord attempt = record.attempt();
    match_each(found, place, attempt);
    return !attempt.differs();
  }

  void match_unset(const TestedValue& place, MatchRecord& record) const {
    const bool has_no_blocks = place.blank() == TestedValue::Blank::no_blocks;
    if (expected_.empty() && has_no_blocks) return;
    if (expected_.empty() && place.blank() == TestedValue::Blank::open)
      return record.doubt(description(), place,
                          "to test that it is not set, use without or absent");
    // Providers supply single blocks of defaults, but do not invent rules or disks.
    if (has_no_blocks && place.is_repeatable()) return record.fail(description(), place.wording());
    record.reject(description(), place);
  }

  void match_exactly(const std::vector<TestedValue>& found, MatchRecord& record) const {
    for (std::size_t i = 0; i < expected_.size() || i < found.size(); ++i) {
      record.in(i, [&] {
        if (i >= expected_.size()) return record.fail(Wording::nothing(), found[i].wording());
        // A matcher such as `not_("a")` would accept an element that does not exist.
        if (i >= found.size()) return record.fail(expected_[i].description(), Wording::nothing());
        Access::match(expected_[i], found[i], record);
      });
    }
  }

  void match_each(const std::vector<TestedValue>& found, const TestedValue& place,
                  MatchRecord& record) const {
    for (const testing::Matcher& expected : expected_) find(expected, found, 0, place, record);
  }

  /// Each expected element must be there, and each element must be expected.
  void match_set(const std::vector<TestedValue>& found, const TestedValue& place,
                 MatchRecord& record) const {
    std::vector<bool> is_expected(found.size());
    std::size_t next = 0;
    for (const testing::Matcher& expected : expected_) {
      // Both sides are often in the same order.
      const bool is_next =
          next < found.size() && attempted(expected, found[next], record).matches();
      const std::size_t at = is_next ? next : find(expected, found, 0, place, record);
      if (record.differs()) return;
      if (at != found.size()) is_expected[at] = true;
      next = at + 1;
    }
    for (std::size_t i = 0; i < found.size() && !record.differs(); ++i) {
      bool may_be_expected = false;
      for (std::size_t j = 0; j < expected_.size() && !is_expected[i]; ++j) {
        const MatchRecord attempt = attempted(expected_[j], found[i], record);
        is_expected[i] = attempt.matches();
        may_be_expected = may_be_expected || !attempt.differs();
      }
      if (is_expected[i]) continue;
      record.in(i, [&] {
        may_be_expected ? record.doubt(Wording::nothing(), found[i].wording())
                        : record.fail(Wording::nothing(), found[i].wording());
      });
    }
  }

  /// Decides only what holds in every order of the elements.
  void match_in_any_order(const std::vector<TestedValue>& found, const TestedValue& place,
                          MatchRecord& record) const {
    const bool is_whole = kind_ != Kind::in_order;
    if (is_whole && found.size() != expected_.size())
      return record.fail(description(), place.wording());
    match_each(found, place, record);
    if (!record.matches() || (!is_whole && expected_.size() == 1)) return;
    bool is_certain = !record.has_captures() && found.size() >= expected_.size();
    for (const testing::Matcher& expected : expected_) {
      for (std::size_t i = 0; i < found.size() && is_certain; ++i)
        is_certain = attempted(expected, found[i], record).matches();
    }
    if (!is_certain)
      record.doubt(description(), place, "only Terraform knows the order; use contains");
  }

  void match_subsequence(const std::vector<TestedValue>& found, const TestedValue& place,
                         MatchRecord& record) const {
    const auto has_subsequence = [&](bool is_hopeful) {
      std::size_t next = 0;
      for (std::size_t i = 0; i < found.size() && next < expected_.size(); ++i) {
        const MatchRecord attempt = attempted(expected_[next], found[i], record);
        if (is_hopeful ? !attempt.differs() : attempt.matches()) ++next;
      }
      return next == expected_.size();
    };
    if (!has_subsequence(false) && (has_subsequence(true) || !place.doubt().empty()))
      return record.doubt(description(), place.wording());
    std::size_t start = 0;
    for (const testing::Matcher& expected : expected_) {
      start = find(expected, found, start, place, record) + 1;
      if (start > found.size()) return;
    }
  }

  /// A search for an element by some of its members would never find it.
  [[nodiscard]] bool has_only_more_members(const testing::Matcher& expected,
                                           const TestedValue& element,
                                           const MatchRecord& record) const {
    if (kind_ != Kind::any_order || record.allows_more ||
        Access::wanted(expected) != Wanted::object)
      return false;
    MatchRecord lenient = record.attempt();
    lenient.allows_more = true;
    Access::match(expected, element, lenient);
    return !lenient.differs();
  }

  /// Returns the index of the first matching element at or after `start`. If no element matches,
  /// records a mismatch and returns `found.size()`.
  std::size_t find(const testing::Matcher& expected, const std::vector<TestedValue>& found,
                   std::size_t start, const TestedValue& whole, MatchRecord& record) const {
    std::optional<MatchRecord> closest;
    std::optional<MatchRecord> undecided;
    for (std::size_t i = start; i < found.size(); ++i) {
      MatchRecord attempt = record.attempt();
      attempt.in(i, [&] { Access::match(expected, found[i], attempt); });
      if (attempt.matches()) {
        record.take(std::move(attempt));
        return i;
      }
      if (!undecided && !attempt.differs()) undecided = attempt;
      if (!undecided && has_only_more_members(expected, found[i], record)) {
        undecided = record.attempt();
        undecided->in(i, [&] {
          undecided->doubt(expected.description(), found[i],
                           "it has more members; use superset, or exactly");
        });
      }
      // Only a partial match is worth showing as the closest element.
      const std::string own = joined({record.path(), "[", std::to_string(i), "]"});
      if (attempt.mismatches().front().path != own &&
          (!closest || attempt.mismatches().size() < closest->mismatches().size()))
        closest = std::move(attempt);
    }
    std::string missing =
        joined({start == 0 ? "an element " : "a later element ", expected.description()});
    if (undecided && (kind_ != Kind::in_order || !whole.has_known_order())) {
      record.take(std::move(*undecided));
    } else if (!whole.doubt().empty()) {
      record.reject(std::move(missing), whole);
    } else {
      record.fail(std::move(missing), whole.wording());
      if (closest) record.take(std::move(*closest));
    }
    return found.size();
  }

  Kind kind_;
  std::vector<testing::Matcher> expected_;
};

/// Implements `is_or_contains`.
class OneOrManyRule final : public MatcherRule {
 public:
  OneOrManyRule(testing::Matcher one, testing::Matcher many)
      : one_(std::move(one)), many_(std::move(many)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.form() == Found::unset) return Access::match(many_, place, record);
    if (place.form() != Found::list) return Access::match(one_, place, record);
    if (Access::wanted(one_) != Wanted::list) return Access::match(many_, place, record);
    // The value itself is a list.
    const std::vector<TestedValue> found = place.elements();
    Access::match((!found.empty() && found.front().resolved().form() == Found::list ? many_ : one_),
                  place, record);
  }
  [[nodiscard]] std::string description() const override {
    return shortened(one_.description() + ", or a list containing it");
  }
  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    if (shape.form(Wanted::anything) != Found::list) return Access::misfit(one_, shape);
    return Access::wanted(one_) == Wanted::list && !Access::misfit(one_, shape)
               ? Unfit()
               : Access::misfit(many_, shape);
  }

 private:
  testing::Matcher one_;
  testing::Matcher many_;
};

}  // namespace tfpp::detail
