// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/testing/match_record.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The matchers that ask whether something is set, or combine others by three-valued logic.
namespace tfpp::detail {

/// Implements `anything` and `absent`.
class PresenceRule final : public MatcherRule {
 public:
  explicit PresenceRule(bool expects_value) noexcept : expects_value_(expects_value) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    const std::optional<bool> is_set = place.is_set();
    if (is_set == expects_value_) return;
    const Wording wanted(description(), Wording::Kind::own);
    if (!is_set && !place.value()) return record.doubt(wanted, place.wording());
    if (!is_set) return record.doubt(wanted, place, why_unsure(place));
    record.fail(wanted, expects_value_ && place.value() ? Wording(place.text() + " (it is not set)")
                                                        : place.wording());
  }

  [[nodiscard]] std::string description() const override {
    return expects_value_ ? "any value" : "nothing";
  }
  bool name_values(std::vector<EvaluatedValue>& /*out*/) const override { return true; }

 private:
  static bool is_off(const TestedValue& place) {
    return place.form() == Found::null ||
           (place.form() == Found::boolean && !place.primitive().as_bool());
  }
  static std::string_view why_unsure(const TestedValue& place) {
    if (place.form() == Found::unset) return place.doubt();
    return is_off(place) ? "that may be a default; compare it with true or false"
                         : "it may turn out not to be set";
  }

  bool expects_value_;
};

/// Implements `not_`.
class NotRule final : public MatcherRule {
 public:
  explicit NotRule(testing::Matcher matcher) : matcher_(std::move(matcher)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    MatchRecord attempt = record.attempt();
    // Advice about an unset argument applies to its whole matcher, which includes this one.
    if (place.form() != Found::unset) attempt.is_forbidden = !record.is_forbidden;
    Access::match(matcher_, place, attempt);
    if (attempt.matches())
      return record.fail(description(), place.form() == Found::unset
                                            ? place.wording()
                                            : Wording(place.text_with_pieces()));
    if (attempt.differs()) return;
    if (place.form() == Found::list && is_for_one_element())
      return record.doubt(description(), place, for_lists);
    for (const Mismatch& mismatch : attempt.mismatches())
      record.doubt(description(),
                   mismatch.path == record.path() ? mismatch.found : Wording(mismatch.text()));
  }
  [[nodiscard]] std::string description() const override {
    return shortened("not " + matcher_.description());
  }
  bool name_values(std::vector<EvaluatedValue>& out) const override {
    return name_values_of({matcher_}, out);
  }
  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    if (!shape.problem && shape.form(Wanted::anything) == Found::list && is_for_one_element())
      return {joined({shape.name(), ": ", for_lists})};
    return Access::misfit(matcher_, shape);
  }

 private:
  static constexpr std::string_view for_lists =
      "it is a list; to forbid an element, write not_(is_or_contains(...))";

  [[nodiscard]] bool is_for_one_element() const {
    return Access::wanted(matcher_) != Wanted::object &&
           outcome_of(Access::wanted(matcher_), Found::list) == Outcome::misfit;
  }

  testing::Matcher matcher_;
};

/// Implements `all_of`.
class EveryRule final : public MatcherRule {
 public:
  explicit EveryRule(std::vector<testing::Matcher> parts) : parts_(std::move(parts)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    for (const testing::Matcher& part : parts_) Access::match(part, place, record);
  }
  [[nodiscard]] std::string description() const override {
    return shortened(joined({"(", descriptions_of(parts_, " and "), ")"}));
  }
  bool name_values(std::vector<EvaluatedValue>& out) const override {
    return name_values_of(parts_, out);
  }
  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    for (const testing::Matcher& part : parts_)
      if (Unfit problem = Access::misfit(part, shape)) return problem;
    return {};
  }

 private:
  std::vector<testing::Matcher> parts_;
};

/// Implements `one_of`.
class AnyRule final : public MatcherRule {
 public:
  explicit AnyRule(std::vector<testing::Matcher> alternatives)
      : alternatives_(std::move(alternatives)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    std::optional<MatchRecord> undecided;
    for (const testing::Matcher& alternative : alternatives_) {
      if (is_for_another_form(alternative, place, record)) continue;
      MatchRecord attempt = attempted(alternative, place, record);
      if (attempt.matches()) return record.take(std::move(attempt));
      if (!undecided && !attempt.differs()) undecided = std::move(attempt);
    }
    undecided ? record.take(std::move(*undecided)) : record.fail(description(), place.wording());
  }
  [[nodiscard]] std::string description() const override {
    return shortened(joined({"(", descriptions_of(alternatives_, " or "), ")"}));
  }
  bool name_values(std::vector<EvaluatedValue>& out) const override {
    return name_values_of(alternatives_, out);
  }
  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    Unfit first;
    Unfit nowhere;
    bool fits = false;
    for (const testing::Matcher& alternative : alternatives_) {
      const Unfit problem = Access::misfit(alternative, shape);
      fits = fits || !problem;
      if (!first) first = problem;
      if (shape.fitting != nullptr && !problem) shape.fitting->insert(&alternative);
      if (!nowhere && (shape.fitting == nullptr || !shape.fitting->contains(&alternative)))
        nowhere = problem;
    }
    return fits || nowhere ? nowhere : first;
  }

 private:
  /// A policy has a string in one place and an object in the next. An alternative for another kind
  /// of value is no mistake if one is for this kind, unless it may confuse a list with its element.
  [[nodiscard]] bool is_for_another_form(const testing::Matcher& alternative,
                                         const TestedValue& place,
                                         const MatchRecord& record) const {
    const auto outcome = [&](const testing::Matcher& one) {
      return outcome_of(Access::wanted(one), place.form(Access::wanted(one)));
    };
    const auto is_for_it = [&](const testing::Matcher& one) {
      return Access::wanted(one) != Wanted::anything && outcome(one) == Outcome::ask;
    };
    const auto differs = [&](const TestedValue& element) {
      return attempted(alternative, element, record).differs();
    };
    // Terraform may convert one primitive to another.
    if (place.primitive().has_content() && Access::wanted(alternative) != Wanted::object)
      return false;
    return Access::wanted(alternative) != Wanted::list && outcome(alternative) == Outcome::misfit &&
           std::ranges::any_of(alternatives_, is_for_it) &&
           (place.form() != Found::list || std::ranges::all_of(place.elements(), differs));
  }

  std::vector<testing::Matcher> alternatives_;
};

}  // namespace tfpp::detail
